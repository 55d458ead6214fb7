package kapi

import (
	"bufio"
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"time"
)

// A lane is a class of requests with its own share of a broker's connections.
type lane uint8

const (
	defaultLane   lane = iota
	fetchLane          // the broker may hold a request for a bounded time
	rebalanceLane      // requests wait for each other, so any limit could deadlock
)

// A pool holds the connections to one broker. A call takes a slot in its lane, and dials
// only if no connection is idle, so the slots bound the number of connections.
type pool struct {
	peer    peer
	slots   [rebalanceLane + 1]semaphore
	outage  atomic.Pointer[error] // from the last slow dial, unless the broker has responded since
	sharing semaphore             // serializes sharedConn

	// session.mu guards these.
	idle   []*Conn // most recently used last
	shared []*Conn // handed out by Broker and Any
}

// A semaphore admits waiters in order of arrival. A nil semaphore admits everyone.
type semaphore chan struct{}

// enter waits for a slot in sem, unless the call is interrupted. If the caller is impatient,
// it returns errBusy after maxStall.
func (s *session) enter(ctx context.Context, sem semaphore, impatient bool) error {
	if err := s.interrupted(ctx); err != nil || sem == nil {
		return err
	}
	select {
	case sem <- struct{}{}:
		return nil
	default:
	}
	var stalled <-chan time.Time
	if impatient {
		stalled = time.After(maxStall)
	}
	select {
	case sem <- struct{}{}:
		return nil
	case <-stalled:
		return errBusy
	case <-ctx.Done():
		return ctx.Err()
	case <-s.life.Done():
		return errClusterClosed
	}
}

func (sem semaphore) leave() {
	if sem != nil {
		<-sem
	}
}

func (s *session) pool(addr string) *pool {
	s.mu.Lock()
	defer s.mu.Unlock()
	p := s.pools[addr]
	if p == nil {
		p = &pool{sharing: make(semaphore, 1)}
		p.slots[defaultLane] = make(semaphore, s.cluster.maxConns)
		p.slots[fetchLane] = make(semaphore, s.cluster.maxConns)
		s.pools[addr] = p
	}
	return p
}

// acquire returns a connection for exclusive use. The caller must release it.
func (s *session) acquire(ctx context.Context, to endpoint, l lane) (conn *Conn, err error) {
	p := s.pool(to.addr)
	knownOutage := p.outage.Load()
	if to.impatient && p.peer.throttle.remaining() > maxStall {
		return nil, errBusy
	}
	if err := s.enter(ctx, p.slots[l], to.impatient); err != nil {
		return nil, err
	}
	defer func() {
		if conn == nil {
			p.slots[l].leave()
		}
	}()
	if wait := p.peer.throttle.remaining(); wait > 0 {
		if err := s.sleep(ctx, wait); err != nil {
			return nil, err
		}
	}
	for conn := s.popIdle(p); conn != nil; conn = s.popIdle(p) {
		if conn.reusable() {
			s.cluster.configure(conn)
			return conn, nil
		}
		s.discard(conn)
	}
	conn, err = s.openAfterWait(ctx, p, to, knownOutage)
	if err != nil {
		return nil, err
	}
	conn.buffered = bufio.NewReader(conn.Conn)
	return conn, nil
}

// openAfterWait is like open, but fails at once if a slow dial has failed since the caller
// read knownOutage. Otherwise the calls queued for a dead host would time out in turn.
func (s *session) openAfterWait(ctx context.Context, p *pool, to endpoint, knownOutage *error) (*Conn, error) {
	if err := s.interrupted(ctx); err != nil {
		return nil, err
	}
	if outage := p.outage.Load(); outage != nil && outage != knownOutage {
		return nil, fmt.Errorf("connecting to %s: %w", to.addr, *outage)
	}
	return s.open(ctx, p, to)
}

// release returns a connection from acquire to its pool.
func (s *session) release(conn *Conn, l lane) {
	p := s.pool(conn.addr)
	defer p.slots[l].leave()
	if !conn.broken && p.outage.Load() != nil {
		p.outage.Store(nil)
	}
	if !conn.broken && s.pushIdle(p, conn) {
		return
	}
	s.discard(conn)
}

func (s *session) popIdle(p *pool) *Conn {
	s.mu.Lock()
	defer s.mu.Unlock()
	n := len(p.idle)
	if n == 0 {
		return nil
	}
	conn := p.idle[n-1]
	p.idle = slices.Delete(p.idle, n-1, n)
	return conn
}

// pushIdle keeps conn for reuse. It reports false if there is no room.
func (s *session) pushIdle(p *pool, conn *Conn) bool {
	const limitedLanes = 2
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed.Load() || len(p.idle)/limitedLanes >= s.cluster.maxConns {
		return false
	}
	p.idle = append(p.idle, conn)
	if s.sweeper == nil {
		s.sweeper = time.AfterFunc(sweepInterval, s.sweep)
	}
	return true
}

const sweepInterval = 30 * time.Second

// sweep closes expired connections, and reschedules itself while others are idle.
func (s *session) sweep() {
	s.closeIdle((*Conn).expired)
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, p := range s.pools {
		if len(p.idle) > 0 && !s.closed.Load() {
			s.sweeper.Reset(sweepInterval)
			return
		}
	}
	s.sweeper = nil
}

// closeIdle closes the idle connections that match. It holds s.mu throughout, so that no
// replacement is dialed before they are closed.
func (s *session) closeIdle(match func(*Conn) bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, p := range s.pools {
		p.idle = slices.DeleteFunc(p.idle, func(conn *Conn) bool { return s.closeIf(conn, match) })
	}
}

// closeIf closes conn if it matches, and reports whether it did. The caller holds s.mu.
func (s *session) closeIf(conn *Conn, match func(*Conn) bool) bool {
	if !match(conn) {
		return false
	}
	conn.Close()
	delete(s.conns, conn)
	return true
}
