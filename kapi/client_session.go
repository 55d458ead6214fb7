package kapi

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

// A session holds a cluster's connections until the next Close. Each call stays with
// the session in which it started, so Close ends running calls but not later ones.
type session struct {
	cluster *Cluster
	closed  atomic.Bool     // set under mu
	life    context.Context // canceled by close
	end     context.CancelFunc

	mu      sync.Mutex
	pools   map[string]*pool // by address
	conns   map[*Conn]bool   // all open connections, idle or not
	sweeper *time.Timer      // nil unless a sweep is scheduled
}

func newSession(c *Cluster) *session {
	s := &session{cluster: c, pools: map[string]*pool{}, conns: map[*Conn]bool{}}
	s.life, s.end = context.WithCancel(context.Background())
	return s
}

func (s *session) close() error {
	defer s.end() // last, so that waiting calls return after the connections are closed
	s.mu.Lock()
	s.closed.Store(true)
	for _, p := range s.pools {
		p.idle, p.shared = nil, nil
	}
	conns := s.conns
	s.conns = nil
	if s.sweeper != nil {
		s.sweeper.Stop()
	}
	s.mu.Unlock()
	var errs []error
	for conn := range conns {
		if err := conn.Close(); !errors.Is(err, net.ErrClosed) {
			errs = append(errs, err)
		}
	}
	return errors.Join(errs...)
}

// interrupted returns an error if ctx is canceled or the session is closed.
func (s *session) interrupted(ctx context.Context) error {
	if s.closed.Load() {
		return errClusterClosed
	}
	return ctx.Err()
}

// sleep waits for d, unless the call is interrupted.
func (s *session) sleep(ctx context.Context, d time.Duration) error {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
	case <-ctx.Done():
	case <-s.life.Done():
	}
	return s.interrupted(ctx)
}

// maxResends limits the immediate resends after a broker hangs up. It is low because a
// broker that rejects a request this way will do so every time.
const maxResends = 3

// withConn calls f with exclusive use of a pooled connection to addr. If the broker
// disconnects and it is safe to resend requests like req, it calls f again.
func (s *session) withConn(ctx context.Context, addr string, req kwire.Message, f func(*Conn) error) error {
	a, key := apiOf(req), kafka.Key(req.Info().APIKey)
	for resends := 0; ; resends++ {
		conn, err := s.acquireAt(ctx, addr, key, a.lane)
		if err != nil {
			return withCause(s.interrupted(ctx), err)
		}
		err = s.use(ctx, conn, a.lane, f)
		if err == nil {
			return nil
		}
		if cause := s.interrupted(ctx); cause != nil {
			return withCause(cause, err)
		}
		safe := a.readOnly || errors.Is(err, errNotSent)
		if !safe || !isDisconnect(err) || resends == maxResends || s.cluster.Patience < 0 {
			return err
		}
	}
}

// use calls f and releases conn. Canceling ctx closes conn, which interrupts f.
func (s *session) use(ctx context.Context, conn *Conn, l lane, f func(*Conn) error) error {
	defer s.release(conn, l)
	stop := func() bool { return true }
	if ctx.Done() != nil {
		stop = context.AfterFunc(ctx, func() { conn.Close() })
	}
	err := f(conn)
	if conn.broken {
		s.suspect(ctx, conn.addr, isDisconnect(err))
	}
	if !stop() {
		conn.broken = true
	}
	return err
}

// suspect steers later calls away from a broker whose connection failed. Cancellation
// says nothing about the broker, but a missed deadline may be the only sign that it hangs.
// An alias keeps its place after a disconnect, because it may be the only reachable address.
func (s *session) suspect(ctx context.Context, addr string, disconnected bool) {
	switch s.interrupted(ctx) {
	case nil:
		s.pool(addr).peer.failures.Add(1)
		s.cluster.routes.forget(addr)
		if !disconnected || !s.cluster.brokers.isAlias(addr) {
			s.cluster.brokers.demote(addr)
		}
		s.closeIdle(func(conn *Conn) bool { return conn.addr == addr })
	case context.DeadlineExceeded:
		s.cluster.demote(addr)
	}
}

// acquireAt is like acquire but also accepts anyAddr. A particular broker that is down
// yields errUnreachable, because another one may take over. If all are down, there is
// nothing to wait for.
func (s *session) acquireAt(ctx context.Context, addr string, key kafka.Key, l lane) (*Conn, error) {
	if addr == anyAddr {
		return s.acquireAny(ctx, key, l)
	}
	conn, err := s.acquire(ctx, endpoint{addr: addr}, l)
	if err == nil || s.interrupted(ctx) != nil {
		return conn, err
	}
	if errors.Is(err, errDial) || isDisconnect(err) || isTimeout(err) {
		return nil, mark(fmt.Errorf("broker %s is unreachable: %w", addr, err), errUnreachable)
	}
	return nil, err
}

// open opens a connection that the session closes when it ends.
func (s *session) open(ctx context.Context, p *pool, to endpoint) (*Conn, error) {
	conn, err := s.dial(ctx, p, to)
	if errors.Is(err, errMisrouted) {
		s.rebootstrap()
		return nil, fmt.Errorf("%s now leads to a different broker: %w", to.addr, err)
	}
	if err != nil {
		// The open connections stay, because the broker may only be refusing more.
		if !isAny(s.interrupted(ctx), context.Canceled, errClusterClosed) {
			s.cluster.demote(to.addr)
		}
		return nil, withCause(s.interrupted(ctx), err)
	}
	s.cluster.configure(conn)
	if !s.track(conn) {
		conn.Close()
		return nil, errClusterClosed
	}
	return conn, nil
}

// slowDial is the time after which a failed dial counts as an outage even without a
// timeout. A dead host on the local network is reported as unreachable after a few seconds.
const slowDial = time.Second

// dial connects to a broker and updates p.outage.
func (s *session) dial(ctx context.Context, p *pool, to endpoint) (*Conn, error) {
	c := s.cluster
	k := c.connector
	k.limits, k.timeout, k.life = c.Limits, cmp.Or(c.Timeout, defaultTimeout), s.life
	k.peer, k.want = &p.peer, c.brokers.identityAt(to.addr)

	start, allowed := time.Now(), k.timeout
	switch deadline, limited := ctx.Deadline(); {
	case limited && to.hasFallback:
		allowed = min(allowed, deadline.Sub(start)/2)
	case limited:
		allowed = min(allowed, deadline.Sub(start))
	}
	dialCtx, cancel := context.WithTimeout(ctx, allowed)
	defer cancel()
	defer context.AfterFunc(s.life, cancel)()
	conn, err := k.open(dialCtx, to.addr)
	if err == nil {
		p.outage.Store(nil)
		return conn, nil
	}

	elapsed := time.Since(start)
	slow := isTimeout(err) || (errors.Is(err, errDial) && elapsed >= slowDial)
	callerGaveUp := ctx.Err() != nil || (allowed < k.timeout && elapsed >= allowed)
	if slow && !callerGaveUp {
		p.outage.Store(&err)
	}
	return nil, err
}

// track registers conn. It reports false if the session is closed.
func (s *session) track(conn *Conn) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed.Load() {
		return false
	}
	s.conns[conn] = true
	return true
}

// findConn returns an open connection that matches, or nil. The connection may be in use.
func (s *session) findConn(match func(*Conn) bool) *Conn {
	s.mu.Lock()
	defer s.mu.Unlock()
	for conn := range s.conns {
		if match(conn) {
			return conn
		}
	}
	return nil
}

// discard closes and forgets conn.
func (s *session) discard(conn *Conn) {
	conn.Close()
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.conns, conn)
}
