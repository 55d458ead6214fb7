package kapi

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/kgen-go/kgen/kapi/internal/fault"
)

// A race gets a connection from one of several addresses, without waiting for a dead host to
// time out. Each address starts when the previous one has failed or has used up its head start.
// For example, with a head start of 500 ms:
//
//	  0 ms  A starts, and hangs
//	500 ms  B starts, because A's head start is over
//	510 ms  B fails, so C starts at once
//	530 ms  C connects and wins, which cancels the wait for A
type race struct {
	session *session
	connect connectFunc
	release func(*Conn)   // gets the connections that lose
	stagger time.Duration // the head start of each address
}

// A connectFunc returns a connection to addr, idle or new. It gives up when ctx is canceled.
type connectFunc = func(ctx context.Context, addr string) (*Conn, error)

// errRaceOver is the cause with which a race cancels its losers, although the call goes on.
var errRaceOver = errors.New("the race for a connection is over")

// maxStagger is the longest head start. Tests change it.
var maxStagger = 500 * time.Millisecond

// staggerFor returns a head start that lets each of n addresses start before the deadline of ctx.
func staggerFor(ctx context.Context, n int) time.Duration {
	if deadline, limited := ctx.Deadline(); limited {
		return min(maxStagger, time.Until(deadline)/time.Duration(n))
	}
	return maxStagger
}

// run races the first of addrs against the rest, which hold their own race by recursion. It
// returns only after all its calls of connect have.
//
// The result is a connection, or the error of each address that was tried. A connection may
// come with []error{nil}, so pass the errors to [errors.Join] instead of counting them.
func (r race) run(ctx context.Context, addrs []string) (*Conn, []error) {
	if len(addrs) == 1 {
		conn, err := r.connect(ctx, addrs[0])
		return conn, []error{err}
	}

	ctx, cancel := context.WithCancelCause(ctx)
	endRace := func() { cancel(errRaceOver) }
	defer endRace()

	// runRest is called at most once: on the timer's goroutine, or below if the timer is
	// stopped in time. Until it closes restDone, it owns restConn and restErrs.
	var restConn *Conn
	var restErrs []error
	restDone := make(chan struct{})
	runRest := func() {
		defer close(restDone)
		restConn, restErrs = r.run(ctx, r.session.connectedFirst(addrs[1:]))
		if restConn != nil {
			endRace()
		}
	}
	headStart := time.AfterFunc(r.stagger, runRest)

	firstConn, firstErr := r.connect(ctx, addrs[0])
	decided := r.isDecided(ctx, firstErr)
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
		r.release(restConn)
	}
	if winner := cmp.Or(firstConn, restConn); winner != nil {
		return winner, nil
	}
	return nil, append([]error{firstErr}, restErrs...)
}

// isDecided reports whether other addresses are pointless after one has returned err: it has
// won, it has shown that the addresses are out of date, or nobody waits for the result.
func (r race) isDecided(ctx context.Context, err error) bool {
	return err == nil || errors.Is(err, fault.ErrMisrouted) || r.session.interrupted(ctx) != nil
}

// connectedFirst returns addrs, starting with one that has an idle connection if possible.
func (s *session) connectedFirst(addrs []string) []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	i := slices.IndexFunc(addrs, func(addr string) bool { return s.pools[addr] != nil && s.pools[addr].newestIdle() != nil })
	if i <= 0 {
		return addrs
	}
	return withFirst(addrs, addrs[i])
}
