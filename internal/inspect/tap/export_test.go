package tap

import (
	"bytes"
	"io"
	"net"
	"time"

	"github.com/kgen-go/kgen/internal/inspect/layout"
)

// StartWithLimit is [Start] with another limit for the data that waits for the
// watcher.
func StartWithLimit(
	catalog *layout.Catalog, listen, broker string, w Watcher, log func(text string), limit int,
) (*Tap, error) {
	t, err := Start(catalog, listen, broker, w, log)
	if err == nil {
		t.watch.mu.Lock()
		t.watch.limit = limit
		t.watch.mu.Unlock()
	}
	return t, err
}

// memoryConn is a connection whose incoming data is already in memory.
type memoryConn struct {
	net.Conn // nil, because its other methods are not called
	io.Reader
	bytes.Buffer
}

func (c *memoryConn) Read(b []byte) (int, error)  { return c.Reader.Read(b) }
func (c *memoryConn) Write(b []byte) (int, error) { return c.Buffer.Write(b) }
func (c *memoryConn) Close() error                { return nil }
func (c *memoryConn) LocalAddr() net.Addr         { return &net.TCPAddr{IP: net.IPv4(10, 0, 0, 9), Port: 9} }
func (c *memoryConn) RemoteAddr() net.Addr        { return &net.TCPAddr{IP: net.IPv4(10, 0, 0, 8), Port: 8} }

// Forward forwards the data of a client and of a server. The tap knows the
// broker b:1, for which it has port 7, and cannot open other ports. Forward
// returns the data that the server and the client receive.
func Forward(catalog *layout.Catalog, requests, responses []byte) (toServer, toClient []byte) {
	return ForwardAndLog(catalog, requests, responses, func(string) {})
}

// ForwardAndLog is [Forward] with a log.
func ForwardAndLog(catalog *layout.Catalog, requests, responses []byte, log func(string)) (toServer, toClient []byte) {
	t := &Tap{
		catalog: catalog,
		watch:   newQueue(All{}),
		log:     log,
		ports:   map[string]int{"b:1": 7},
		closed:  true,
	}
	client, server := &memoryConn{Reader: bytes.NewReader(requests)}, &memoryConn{Reader: bytes.NewReader(responses)}
	f := newForwarder(t, 1, client, server)
	f.requests()

	f.responses()
	t.watch.close()
	return server.Bytes(), client.Bytes()
}

// Flood queues n pieces of data for a watcher that is blocked until release is
// called. It returns the memory in use before that.
func Flood(w Watcher, limit, n int, data []byte, release func(), inUse func() int) int {
	q := newQueue(w)
	q.mu.Lock()
	q.limit = limit
	q.mu.Unlock()

	before := inUse()
	q.connect(1, &net.TCPAddr{}, &net.TCPAddr{})
	for range n {
		q.sent(1, true, data, time.Now())
	}
	used := inUse() - before

	release()
	q.closeConnection(1)
	q.close()
	return used
}
