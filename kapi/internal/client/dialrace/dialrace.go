// Package dialrace gets a connection from one of several addresses, without waiting for a dead host
// to time out. It decides only when each address starts: its caller connects.
//
// Each address starts when the previous one has failed or has used up its head start. For example,
// with a head start of 500 ms:
//
//	  0 ms  A starts, and hangs
//	500 ms  B starts, because A's head start is over
//	510 ms  B fails, so C starts at once
//	530 ms  C connects and wins, which cancels the wait for A
package dialrace

import (
	"cmp"
	"context"
	"errors"
	"time"
)

// A Race says how to get and to discard connections of type *C.
type Race[C any] struct {
	// Connect returns a connection to addr, idle or new. It gives up when ctx is canceled.
	Connect func(ctx context.Context, addr string) (*C, error)
	// Release gets the connections that lose.
	Release func(*C)
	// Order returns the addresses that have yet to start, best first.
	Order func(addrs []string) []string
	// IsFinal reports whether other addresses are pointless after one has failed with err.
	IsFinal func(ctx context.Context, err error) bool
	// Stagger is the head start of each address; see [StaggerFor].
	Stagger time.Duration
}

// ErrOver is the cause with which a race cancels its losers, although the call goes on.
var ErrOver = errors.New("the race for a connection is over")

// maxStagger is the longest head start.
const maxStagger = 500 * time.Millisecond

// StaggerFor returns a head start that lets each of n addresses start before the deadline of ctx.
func StaggerFor(ctx context.Context, n int) time.Duration {
	if deadline, limited := ctx.Deadline(); limited {
		return min(maxStagger, time.Until(deadline)/time.Duration(n))
	}
	return maxStagger
}

// Run returns the winner among addrs, which must not be empty. Without a winner, the error joins those
// of the addresses that were tried. Run returns only after all its calls of Connect have.
func (r Race[C]) Run(ctx context.Context, addrs []string) (*C, error) {
	conn, errs := r.run(ctx, addrs)
	return conn, errors.Join(errs...)
}

// run races the first of addrs against the rest, which hold their own race by recursion. A
// connection may come with []error{nil}.
func (r Race[C]) run(ctx context.Context, addrs []string) (*C, []error) {
	if len(addrs) == 1 {
		conn, err := r.Connect(ctx, addrs[0])
		return conn, []error{err}
	}

	ctx, cancel := context.WithCancelCause(ctx)
	endRace := func() { cancel(ErrOver) }
	defer endRace()

	// runRest is called at most once: on the timer's goroutine, or below if the timer is
	// stopped in time. Until it closes restDone, it owns restConn and restErrs.
	var restConn *C
	var restErrs []error
	restDone := make(chan struct{})
	runRest := func() {
		defer close(restDone)
		restConn, restErrs = r.run(ctx, r.Order(addrs[1:]))
		if restConn != nil {
			endRace()
		}
	}
	headStart := time.AfterFunc(r.Stagger, runRest)

	firstConn, firstErr := r.Connect(ctx, addrs[0])
	decided := firstErr == nil || r.IsFinal(ctx, firstErr)
	if decided {
		endRace()
	}

	if restStarted := !headStart.Stop(); restStarted {
		<-restDone
	} else if !decided {
		runRest()
	}

	// Now runRest has either finished or will never run.
	if firstConn != nil && restConn != nil {
		r.Release(restConn)
	}
	if winner := cmp.Or(firstConn, restConn); winner != nil {
		return winner, nil
	}
	return nil, append([]error{firstErr}, restErrs...)
}
