package overlap

import (
	"sync"
	"time"
)

// spareTime is the longest that a goroutine waits for another turn, so that an idle connection soon has none to spare.
const spareTime = time.Second

// Readers are the goroutines that take turns at reading a connection. One whose request has ended waits for
// another turn, because growing the stack of a new one takes longer than serving a small request. A turn goes
// to whichever is free first, so a goroutine that has not had to wait can continue without a switch.
type Readers struct {
	turn  func()
	turns sync.WaitGroup

	mu         sync.Mutex
	changed    sync.Cond   // tells of a rise in offered or dismissals
	offered    int         // the turns that nobody has taken
	spare      int         // the goroutines that are not in a turn; at least as many as offered
	timer      *time.Timer // dismisses the spare goroutines
	dismissals int
	isTicking  bool
	hasEnded   bool
}

// Run calls turn, and returns once that and all turns from Next have ended. Call it only once.
func (r *Readers) Run(turn func()) {
	r.turn, r.changed.L = turn, &r.mu
	defer r.end()
	r.turns.Add(1)
	r.takeTurn()
	r.turns.Wait()
}

// Next offers a turn, which need not wait for that of the caller to end. Only a running turn may call it.
func (r *Readers) Next() {
	r.turns.Add(1)
	r.mu.Lock()
	defer r.mu.Unlock()

	if r.offered++; r.offered <= r.spare {
		r.changed.Signal()
		return
	}
	r.spare++
	go r.work()
}

func (r *Readers) work() {
	for isSpare := true; r.awaitTurn(isSpare); isSpare = false {
		r.takeTurn()
	}
}

func (r *Readers) takeTurn() {
	defer r.turns.Done()
	r.turn()
}

// awaitTurn reports whether the caller has got a turn, or else must exit. isSpare means that it already counts as spare.
func (r *Readers) awaitTurn(isSpare bool) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !isSpare {
		r.spare++
	}

	for dismissals := r.dismissals; r.offered == 0 && r.dismissals == dismissals && !r.hasEnded; {
		r.keepTicking()
		r.changed.Wait()
	}

	r.spare--
	if r.offered == 0 {
		return false
	}
	r.offered--
	return true
}

// keepTicking makes dismiss run within spareTime. The caller holds r.mu.
func (r *Readers) keepTicking() {
	if r.timer == nil {
		r.timer = time.AfterFunc(spareTime, r.dismiss)
	} else if !r.isTicking {
		r.timer.Reset(spareTime)
	}
	r.isTicking = true
}

// dismiss makes the goroutines that wait exit, unless they find a turn.
func (r *Readers) dismiss() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.isTicking = false
	r.dismissals++
	r.changed.Broadcast()
}

func (r *Readers) end() {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.hasEnded = true; r.timer != nil {
		r.timer.Stop()
	}
	r.changed.Broadcast()
}
