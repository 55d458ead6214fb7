package capture

import (
	"time"

	"github.com/kgen-go/kgen/internal/inspect/layout"
)

// Live finds calls in the traffic that a proxy forwards. A Live and its
// connections are not safe for concurrent use.
type Live struct{ out *output }

// NewLive returns a Live that passes its results to h. Its memory is limited
// like that of [Read].
func NewLive(catalog *layout.Catalog, h Handler) *Live {
	const missing = "not shown, because they arrived too fast"
	return &Live{&output{budget: newBudget(maxHeld), catalog: catalog, handler: h, missing: missing}}
}

// Err returns the first error of the handler. After an error, no more calls are
// found.
func (l *Live) Err() error { return l.out.err }

// Connection is an open connection that a [Live] follows from its start.
type Connection struct{ *conversation }

// Connect starts a connection between two addresses.
func (l *Live) Connect(client, server string) *Connection {
	c := newConversation(l.out, client, server)
	c.client = &c.sides[0]
	for i := range c.sides {
		c.sides[i].synced, c.sides[i].fromStart = true, true
	}
	return &Connection{c}
}

// Sent adds the next bytes that the client or the server has sent. The caller
// must not change data afterwards.
func (c *Connection) Sent(byClient bool, data []byte, at time.Time) {
	c.receive(c.side(byClient), data, at)
	c.out.enforceLimit()
}

// Lost records that the next n bytes of the client or the server are missing.
func (c *Connection) Lost(byClient bool, n int, at time.Time) { c.lose(c.side(byClient), n, at) }

// Close ends the connection. It reports the unanswered calls.
func (c *Connection) Close() { c.finish() }

func (c *Connection) side(byClient bool) *side {
	if byClient {
		return &c.sides[0]
	}
	return &c.sides[1]
}
