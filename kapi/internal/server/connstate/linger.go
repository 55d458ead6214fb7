package connstate

import (
	"io"
	"net"
	"time"
)

// lingerTime is how long a shutdown waits for a client to close its side.
const lingerTime = 500 * time.Millisecond

// discardTime is how long a shutdown reads from a busy connection that has no CloseWrite.
const discardTime = 5 * time.Millisecond

// Linger protects the last response before a shutdown. Closing a socket that has unread
// requests would reset the connection and discard the data in transit.
//
// Without CloseWrite, nothing tells the client to close its side, so a wait would delay every
// shutdown by lingerTime. So Linger only discards the requests that a busy client has already
// sent. A later request can still reset the connection.
func (c *Conn) Linger(lastWasAcks0 bool) {
	c.mu.Lock()
	draining, wasBusy := c.draining, c.cutShort || c.active
	c.mu.Unlock()
	if !draining {
		return
	}

	if isHalfClosed := c.CloseWrite(); isHalfClosed {
		if wait := c.timeToLinger(lastWasAcks0); wait > 0 {
			c.discardInput(wait)
		}
	} else if wasBusy && hasTCPAddr(c.conn) {
		// A wrapper may ignore the deadline, or replace it for each read.
		timer := time.AfterFunc(2*discardTime, c.Close)
		defer timer.Stop()
		c.discardInput(discardTime)
	}
}

// CloseWrite tells the client that no response follows, and reports whether the connection has a way to do so.
func (c *Conn) CloseWrite() bool {
	conn, canHalfClose := c.conn.(interface{ CloseWrite() error })
	if canHalfClose {
		conn.CloseWrite()
	}
	return canHalfClose
}

// timeToLinger shortens the wait for a producer with Acks 0, which may not read, and then keeps
// writing records that Linger would discard. An earlier response still gets lingerTime in all.
func (c *Conn) timeToLinger(lastWasAcks0 bool) time.Duration {
	if !lastWasAcks0 {
		return lingerTime
	}
	return lingerTime - time.Since(c.respondedAt)
}

func hasTCPAddr(conn net.Conn) bool {
	_, isTCP := conn.RemoteAddr().(*net.TCPAddr)
	return isTCP
}

func (c *Conn) discardInput(limit time.Duration) {
	if err := c.conn.SetReadDeadline(time.Now().Add(limit)); err == nil {
		io.Copy(io.Discard, c.conn)
	}
}
