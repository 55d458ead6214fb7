// Package stall interrupts the I/O of a connection that makes no progress.
//
// It touches nothing but the connection's deadline, and that only once the time is up. So until then,
// it replaces no deadline that the program has set.
package stall

import (
	"sync"
	"time"
)

// DefaultLimit is how long a peer may stall if the program sets no limit.
const DefaultLimit = 10 * time.Minute

// recheck is how often a timer asks whether its peer is still excused.
const recheck = time.Second

// LongAgo is a deadline that interrupts a read or a write.
var LongAgo = time.Unix(1, 0)

// Conn is the part of a [net.Conn] that a Timer needs.
type Conn interface{ SetDeadline(time.Time) error }

// A Timer interrupts the I/O of a connection unless it is stopped in time. It is safe for concurrent use.
//
// It is started and stopped for each request, so it leaves its runtime timer running, and checks the
// deadline when that fires.
type Timer struct {
	created time.Time

	mu        sync.Mutex
	conn      Conn          // nil once released
	deadline  time.Duration // since created, like firesAt; zero if stopped
	isExcused func() bool   // or nil
	timer     *time.Timer
	firesAt   time.Duration // zero unless timer is running
}

// New returns a stopped timer for conn.
func New(conn Conn) *Timer { return &Timer{conn: conn, created: time.Now()} }

// Now tells the time by the monotonic clock alone, which costs half as much as [time.Now].
func (t *Timer) Now() time.Time { return t.created.Add(time.Since(t.created)) }

// Start replaces any earlier limit.
func (t *Timer) Start(limit time.Duration) { t.StartUnless(limit, nil) }

// StartUnless is like Start, but extends the limit for as long as isExcused reports true.
func (t *Timer) StartUnless(limit time.Duration, isExcused func() bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.deadline, t.isExcused = max(time.Since(t.created)+limit, 1), isExcused
	if t.firesAt != 0 && t.firesAt <= t.deadline {
		return
	}

	t.firesAt = t.deadline
	if t.timer == nil {
		t.timer = time.AfterFunc(limit, t.fire)
	} else {
		t.timer.Reset(limit)
	}
}

// Stop removes the limit until the next Start.
func (t *Timer) Stop() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.deadline = 0
}

// Release stops t for good. It lets go of the connection, because the runtime can keep a stopped timer for long.
func (t *Timer) Release() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.conn, t.isExcused = nil, nil
	if t.timer != nil {
		t.timer.Stop()
	}
}

func (t *Timer) fire() {
	t.mu.Lock()
	defer t.mu.Unlock()

	t.firesAt = t.deadline
	switch left := t.deadline - time.Since(t.created); {
	case t.deadline == 0 || t.conn == nil:
	case left > 0:
		t.timer.Reset(left)
	case t.isExcused != nil && t.isExcused():
		t.timer.Reset(recheck)
	default:
		t.firesAt = 0
		t.conn.SetDeadline(LongAgo)
	}
}
