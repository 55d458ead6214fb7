package tap

import (
	"net"
	"time"

	"github.com/kgen-go/kgen/internal/inspect/capture"
	"github.com/kgen-go/kgen/internal/inspect/layout"
)

// Calls is a [Watcher] that finds the calls in the data.
type Calls struct {
	live        *capture.Live
	connections map[int]*capture.Connection
}

// NewCalls returns a Watcher that passes calls to h.
func NewCalls(catalog *layout.Catalog, h capture.Handler) *Calls {
	return &Calls{capture.NewLive(catalog, h), map[int]*capture.Connection{}}
}

// Err returns the first error of the handler. After an error, the handler is
// not called again.
func (c *Calls) Err() error { return c.live.Err() }

// Connect implements [Watcher].
func (c *Calls) Connect(connection int, client, server net.Addr) {
	c.connections[connection] = c.live.Connect(client.String(), server.String())
}

// Close implements [Watcher].
func (c *Calls) Close(connection int) {
	c.connections[connection].Close()
	delete(c.connections, connection)
}

// Sent implements [Watcher].
func (c *Calls) Sent(connection int, byClient bool, data []byte, at time.Time) {
	c.connections[connection].Sent(byClient, data, at)
}

// Lost implements [Watcher].
func (c *Calls) Lost(connection int, byClient bool, n int, at time.Time) {
	c.connections[connection].Lost(byClient, n, at)
}

// All is a [Watcher] that calls several others.
type All []Watcher

// Connect implements [Watcher].
func (a All) Connect(connection int, client, server net.Addr) {
	for _, w := range a {
		w.Connect(connection, client, server)
	}
}

// Close implements [Watcher].
func (a All) Close(connection int) {
	for _, w := range a {
		w.Close(connection)
	}
}

// Sent implements [Watcher].
func (a All) Sent(connection int, byClient bool, data []byte, at time.Time) {
	for _, w := range a {
		w.Sent(connection, byClient, data, at)
	}
}

// Lost implements [Watcher].
func (a All) Lost(connection int, byClient bool, n int, at time.Time) {
	for _, w := range a {
		w.Lost(connection, byClient, n, at)
	}
}
