package tap

import (
	"bytes"
	"net"
	"sync"
	"time"
)

const (
	// maxQueued limits the data that waits for the watcher, in bytes. More data is
	// dropped.
	maxQueued = 256 << 20
	// eventCost is the memory that an event needs besides its data.
	eventCost = 256
)

// event is a call of a watcher's method.
type event struct {
	call  func(Watcher)
	bytes int // size of its data
}

// lossKey identifies one direction of a connection.
type lossKey struct {
	connection int
	byClient   bool
}

// queue calls a watcher in the background, so that its callers never wait for
// the watcher.
type queue struct {
	mu     sync.Mutex
	more   sync.Cond
	events []event
	bytes  int
	limit  int
	// lost counts the dropped bytes that are not reported yet.
	lost   map[lossKey]int
	closed bool
	done   chan struct{}
}

func newQueue(w Watcher) *queue {
	q := &queue{limit: maxQueued, lost: map[lossKey]int{}, done: make(chan struct{})}
	q.more.L = &q.mu
	go q.run(w)
	return q
}

// run calls the watcher until the queue is closed and empty.
func (q *queue) run(w Watcher) {
	defer close(q.done)
	for {
		q.mu.Lock()
		for len(q.events) == 0 && !q.closed {
			q.more.Wait()
		}
		events := q.events
		q.events = nil
		q.mu.Unlock()
		if len(events) == 0 {
			return
		}

		for i, e := range events {
			e.call(w)
			events[i] = event{} // frees its data
			q.mu.Lock()
			q.bytes -= e.bytes
			q.mu.Unlock()
		}
	}
}

// close waits until the watcher has received all events.
func (q *queue) close() {
	q.mu.Lock()
	q.closed = true
	q.mu.Unlock()
	q.more.Signal()
	<-q.done
}

// add appends an event. The caller must hold q.mu.
func (q *queue) add(e event) {
	e.bytes += eventCost
	q.bytes += e.bytes
	q.events = append(q.events, e)
	q.more.Signal()
}

func (q *queue) connect(number int, client, server net.Addr) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.add(event{call: func(w Watcher) { w.Connect(number, client, server) }})
}

func (q *queue) closeConnection(number int) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for _, byClient := range []bool{true, false} {
		q.reportLost(lossKey{number, byClient}, time.Now())
	}
	q.add(event{call: func(w Watcher) { w.Close(number) }})
}

// sent queues a copy of the data. If the queue is full, it only counts the
// bytes.
func (q *queue) sent(number int, byClient bool, data []byte, at time.Time) {
	key := lossKey{number, byClient}
	q.mu.Lock()
	if q.bytes+len(data)+eventCost > q.limit {
		q.lost[key] += len(data)
		q.mu.Unlock()
		return
	}
	q.bytes += len(data) // reserves the memory, since copying happens without the lock
	q.mu.Unlock()

	kept := bytes.Clone(data)
	q.mu.Lock()
	defer q.mu.Unlock()
	q.bytes -= len(data)
	q.reportLost(key, at)
	q.add(event{func(w Watcher) { w.Sent(number, byClient, kept, at) }, len(kept)})
}

// reportLost queues a call of Lost if bytes were dropped. The caller must hold
// q.mu.
func (q *queue) reportLost(key lossKey, at time.Time) {
	n := q.lost[key]
	if n == 0 {
		return
	}
	delete(q.lost, key)
	q.add(event{call: func(w Watcher) { w.Lost(key.connection, key.byClient, n, at) }})
}
