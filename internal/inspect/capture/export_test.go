package capture

import "math"

// MaxConnections is the number of connections at which idle ones are closed.
const MaxConnections = maxConnections

// ReadWithLimit is [Read] with another memory limit, in bytes.
var ReadWithLimit = read

// Held returns the memory in use, in bytes.
func (l *Live) Held() int { return l.out.held }

// Limit changes the memory limit, in bytes.
func (l *Live) Limit(n int) { l.out.limit = n }

// Searched returns the number of offsets that were judged as the start of a response.
func (l *Live) Searched() int { return l.out.searched }

// UseIndex sets whether the search for a response gets an index at the next request. Without
// one, it starts over.
func (c *Connection) UseIndex(use bool) {
	c.server().restarts = math.MinInt
	if use {
		c.server().restarts = maxRestarts
	}
}
