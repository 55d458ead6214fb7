package connstate

import (
	"io"
	"time"

	"github.com/kgen-go/kgen/kapi/internal/server/budget"
	"github.com/kgen-go/kgen/kapi/internal/server/stall"
)

// This file disconnects clients that take too long. An idle timeout uses the connection's deadlines.
// Without one, stall timers apply, so that the server replaces no deadline of the program. They never end a
// connection between two requests, because a producer with Acks 0 may not notice, and lose its next write.
// TCP's keep-alive finds dead peers.

// StartIdleTimeout gives the client the whole idle timeout, if there is one.
func (c *Conn) StartIdleTimeout() {
	if c.idleTimeout > 0 {
		c.conn.SetDeadline(time.Now().Add(c.idleTimeout))
	}
}

// RestartIdleTimeout excuses the client for the time until from, in which it has waited for the server.
// It reports whether it has moved the deadline.
func (c *Conn) RestartIdleTimeout(from time.Time) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.idleTimeout > 0 && !from.IsZero() && !c.draining && !c.isQuiet && c.conn.SetDeadline(from.Add(c.idleTimeout)) == nil
}

// StartRead limits the wait for the first request, or for the rest of one that has started to arrive.
func (c *Conn) StartRead() {
	if c.idleTimeout == 0 {
		c.readStall.Start(stall.DefaultLimit)
	}
}

// EndRead removes the limits of StartRead and Reading.
func (c *Conn) EndRead() { c.readStall.Stop() }

// StartWrite limits the time in which the client must read a response. overlaps means that another
// goroutine reads the connection.
func (c *Conn) StartWrite(overlaps bool) {
	if c.idleTimeout == 0 {
		c.writeStall.Start(stall.DefaultLimit)
	}
	if c.idleTimeout <= 0 {
		return
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	if deadline := time.Now().Add(c.idleTimeout); c.draining || overlaps { // the read deadline is not ours
		c.conn.SetWriteDeadline(deadline)
	} else {
		c.conn.SetDeadline(deadline)
	}
}

// EndWrite removes the limits of StartWrite and Writing.
func (c *Conn) EndWrite() {
	c.writeStall.Stop()
	c.respondedAt = c.writeStall.Now()
}

// EndWhenQuiet interrupts the connection once no request has arrived or run for a second or two. No write may follow.
func (c *Conn) EndWhenQuiet() {
	var wasIdle bool // at the previous check
	var started int64
	c.writeStall.StartUnless(time.Second, func() (isExcused bool) {
		c.mu.Lock()
		defer c.mu.Unlock()
		isIdle := !c.receiving.Load() && !c.active && !c.isOverlapping()
		c.isQuiet = wasIdle && isIdle && started == c.started
		wasIdle, started = isIdle, c.started
		return !c.isQuiet
	})
}

// Reading returns the transfer of a large request from r, which reads the connection.
func (c *Conn) Reading(r io.Reader) budget.Transfer {
	fill := func(part []byte) (int, error) { return io.ReadFull(r, part) }
	return budget.Transfer{Move: fill, Timer: c.readStall, Limit: c.stallLimit()}
}

// Writing returns the transfer of a response whose call holds a share of the budget.
func (c *Conn) Writing(overlaps bool) budget.Transfer {
	return budget.Transfer{Move: c.conn.Write, Timer: c.writeStall, Limit: c.stallLimit(), Overlaps: overlaps}
}

func (c *Conn) stallLimit() time.Duration {
	if c.idleTimeout != 0 {
		return 0
	}
	return stall.DefaultLimit
}

// ReleaseTimers lets the collector have the connection. No read or write may follow.
func (c *Conn) ReleaseTimers() {
	c.readStall.Release()
	c.writeStall.Release()
}
