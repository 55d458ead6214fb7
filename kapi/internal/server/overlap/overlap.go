// Package overlap keeps the queue of a connection's overlapping requests: those that have left the reading of
// the connection to another goroutine. Each waits for the one before it, so they finish and write their
// responses one at a time. The package also runs those goroutines. It sees no message and no connection.
package overlap

import (
	"slices"
	"sync/atomic"
	"time"
)

const maxRequests = 16

// A Request is a request in a queue.
type Request struct {
	size    int
	isAcks0 bool
	done    chan struct{}
	endedAt time.Time // set before done is closed
}

// Done returns a channel that is closed once the response is written, or never will be.
func (r *Request) Done() <-chan struct{} { return r.done }

// IsDone reports whether that has happened.
func (r *Request) IsDone() bool {
	select {
	case <-r.done:
		return true
	default:
		return false
	}
}

// A Queue has the overlapping requests of a connection. The zero value is empty. Any goroutine may call End,
// IsBusy and HasAcks0. The other methods are for the one that currently reads the connection.
type Queue struct {
	requests []*Request   // oldest first, and perhaps done
	running  atomic.Int32 // the number of requests that have not ended
	acks0    atomic.Int32 // those of them that expect no response
}

// Add appends a request of the given size in bytes.
func (q *Queue) Add(size int, isAcks0 bool) *Request {
	r := &Request{size: size, isAcks0: isAcks0, done: make(chan struct{})}
	q.requests = append(q.requests, r)
	q.running.Add(1)
	if isAcks0 {
		q.acks0.Add(1)
	}
	return r
}

// End lets the request behind r finish.
func (q *Queue) End(r *Request) {
	q.running.Add(-1)
	if r.isAcks0 {
		q.acks0.Add(-1)
	}
	r.endedAt = time.Now()
	close(r.done)
}

// IsBusy reports whether a request has yet to end.
func (q *Queue) IsBusy() bool { return q.running.Load() > 0 }

// HasAcks0 reports whether such a request expects no response.
func (q *Queue) HasAcks0() bool { return q.acks0.Load() > 0 }

// Last returns the newest request, which may be done, or nil.
func (q *Queue) Last() *Request {
	if len(q.requests) == 0 {
		return nil
	}
	return q.requests[len(q.requests)-1]
}

// MakeRoom returns once a request of the given size can join, so that all have at most maxBytes, or it is
// alone. It calls await for each request that must end first.
func (q *Queue) MakeRoom(size, maxBytes int, await func(*Request)) {
	total := int64(size)
	for _, r := range q.requests {
		total += int64(r.size)
	}

	for len(q.requests) > 0 {
		oldest := q.requests[0]
		if !oldest.IsDone() {
			if hasRoom := len(q.requests) < maxRequests && total <= int64(maxBytes); hasRoom {
				return
			}
			await(oldest)
		}
		q.requests, total = slices.Delete(q.requests, 0, 1), total-int64(oldest.size)
	}
}

// Wait returns once the queue is empty. The result is when the last request ended, or the zero
// time if there was none.
func (q *Queue) Wait() (endedAt time.Time) {
	last := q.Last()
	if last == nil {
		return time.Time{}
	}
	<-last.done
	q.requests = nil
	return last.endedAt
}
