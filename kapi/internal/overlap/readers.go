package overlap

import (
	"sync"
	"time"
)

// spareTime is the longest that a goroutine waits for another turn, so that an idle connection soon has none to spare.
const spareTime = time.Second

// Readers are the goroutines that take turns at reading a connection. One whose request has ended waits for
// another turn, because growing the stack of a new one takes longer than serving a small request.
type Readers struct {
	turn  func()
	turns sync.WaitGroup

	mu        sync.Mutex
	spare     int         // the goroutines that will receive from wake
	wake      chan bool   // true for another turn, and false to exit
	timer     *time.Timer // dismisses the spare goroutines
	isTicking bool
	hasEnded  bool
}

// Run calls turn, and returns once that and all turns from Next have ended. Call it only once.
func (r *Readers) Run(turn func()) {
	r.turn = turn
	defer r.end()
	r.turns.Add(1)
	r.takeTurn()
	r.turns.Wait()
}

// Next starts a turn on another goroutine. Only a running turn may call it.
func (r *Readers) Next() {
	r.turns.Add(1)
	r.mu.Lock()
	hasSpare := r.spare > 0
	if hasSpare {
		r.spare--
	}
	r.mu.Unlock()

	if hasSpare {
		r.wake <- true
	} else {
		go r.work()
	}
}

func (r *Readers) work() {
	for r.takeTurn(); r.addSpare() && <-r.wake; {
		r.takeTurn()
	}
}

func (r *Readers) takeTurn() {
	defer r.turns.Done()
	r.turn()
}

// addSpare reports whether the caller must wait for wake.
func (r *Readers) addSpare() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	switch {
	case r.hasEnded:
		return false
	case r.timer == nil:
		r.wake, r.timer = make(chan bool), time.AfterFunc(spareTime, r.dismiss)
	case !r.isTicking:
		r.timer.Reset(spareTime)
	}
	r.spare, r.isTicking = r.spare+1, true
	return true
}

// dismiss makes the spare goroutines exit.
func (r *Readers) dismiss() {
	r.mu.Lock()
	defer r.mu.Unlock()
	for r.isTicking = false; r.spare > 0; r.spare-- {
		r.wake <- false // its receiver needs no lock on the way
	}
}

func (r *Readers) end() {
	r.mu.Lock()
	if r.hasEnded = true; r.timer != nil {
		r.timer.Stop()
	}
	r.mu.Unlock()
	r.dismiss()
}
