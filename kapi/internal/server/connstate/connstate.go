// Package connstate decides when a server's connection ends: it times out clients that take too long, drains
// the connection for a shutdown, and lingers so that the last response arrives.
//
// It sets the connection's deadlines and closes it. It reads only what it discards, and writes nothing.
//
//	state      from                 a shutdown
//	new        New                  closes the connection
//	active     SetActive            lets the request finish, and then lingers
//	idle       SetIdle              interrupts the read, and lingers
package connstate

import (
	"crypto/tls"
	"errors"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/kgen-go/kgen/kapi/internal/server/stall"
)

// A Conn is the state of a connection. It is safe for concurrent use.
type Conn struct {
	conn          net.Conn
	idleTimeout   time.Duration
	isOverlapping func() bool
	closeOnce     sync.Once

	readStall, writeStall *stall.Timer
	respondedAt           time.Time // when the last response was written; writes never overlap

	receiving atomic.Bool // a request has begun to arrive, and is not yet active

	mu       sync.Mutex // is also held to set a deadline, so that none undoes that of Drain or Abort
	active   bool       // a request is being handled
	started  int64      // the requests that have been handled
	draining bool       // no further request may start
	cutShort bool       // draining began during a request
	isQuiet  bool       // EndWhenQuiet has interrupted the connection, which no new deadline may undo
}

// New returns the state of a new connection of a server with the given IdleTimeout. isOverlapping reports
// whether a request is still running although the connection waits for the next.
func New(conn net.Conn, idleTimeout time.Duration, isOverlapping func() bool) *Conn {
	return &Conn{
		conn:          conn,
		idleTimeout:   idleTimeout,
		isOverlapping: isOverlapping,
		readStall:     stall.New(conn),
		writeStall:    stall.New(conn),
	}
}

// SetIdle starts the wait for the next request, and reports whether to go on.
func (c *Conn) SetIdle() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.active = false
	c.StartIdleTimeout()
	return !c.draining
}

// SetReceiving records that a request has begun to arrive. The server may make it wait before it reads the rest.
func (c *Conn) SetReceiving() { c.receiving.Store(true) }

// SetActive records that a request is being handled, and reports whether to go on.
func (c *Conn) SetActive() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.active, c.started = true, c.started+1
	c.receiving.Store(false)
	return !c.draining
}

// IsActive reports whether SetActive has followed the last SetIdle.
func (c *Conn) IsActive() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.active
}

// Drain ends the connection as soon as no request is being handled.
func (c *Conn) Drain() {
	c.mu.Lock()
	defer c.mu.Unlock()

	wasIdle := !c.active && !c.draining
	c.draining, c.cutShort = true, c.cutShort || c.active || c.isOverlapping()
	if !wasIdle {
		return
	}

	// A response may still be in transit, so interrupt the read and leave the rest to Linger.
	if c.started == 0 || c.conn.SetReadDeadline(stall.LongAgo) != nil {
		c.conn.Close()
	}
}

// Abort interrupts any read or write, and lets no further request start.
func (c *Conn) Abort() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.draining = true
	c.conn.SetDeadline(stall.LongAgo)
}

// Close closes the connection, but only once, because a wrapper may count the calls.
func (c *Conn) Close() { c.closeOnce.Do(func() { c.conn.Close() }) }

// IsRejected reports whether the program has closed the connection before its first request. A read cannot
// tell, because TLS and other wrappers still return the requests that they have buffered. But they pass a
// deadline on to the socket. It is the one for writes, so that the program keeps its own for reads.
//
// A later Close is no rejection: a program may close the connection because the client has
// disconnected, and that client's requests with Acks 0 must still be served.
func (c *Conn) IsRejected() bool {
	if c.started > 0 { // only the caller's goroutine sets it
		return false
	}

	if secure, isTLS := c.conn.(*tls.Conn); isTLS && secure.ConnectionState().HandshakeComplete {
		_, err := secure.Write(nil) // does no I/O, and also works above a pipe
		if errors.Is(err, net.ErrClosed) {
			return true
		}
	}
	return errors.Is(c.conn.SetWriteDeadline(time.Time{}), net.ErrClosed)
}
