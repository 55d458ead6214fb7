package tap_test

import (
	"context"
	"encoding/binary"
	"fmt"
	"net"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
)

// A recorder stores the data that is sent through connections.
type recorder struct {
	mu          sync.Mutex
	connections []*connection
	next        int          // the number of the next connection
	open        int          // the number of open connections
	packets     packetWriter // may be nil
}

// A packetWriter writes the data of connections as packets. It is not called
// concurrently.
type packetWriter interface {
	Connect(connection int, client, server net.Addr)
	Sent(connection int, byClient bool, data []byte, at time.Time)
	Close(connection int)
}

// A connection has the data that both ends have sent.
type connection struct {
	number              int
	server              string
	requests, responses []byte
}

func (r *recorder) connect(client, server net.Addr) *connection {
	r.mu.Lock()
	defer r.mu.Unlock()

	c := &connection{number: r.next, server: server.String()}
	r.next++
	r.open++
	r.connections = append(r.connections, c)
	if r.packets != nil {
		r.packets.Connect(c.number, client, server)
	}
	return c
}

// segment is the usual number of bytes that an Ethernet packet carries over TCP.
const segment = 1448

func (r *recorder) sent(c *connection, byClient bool, data []byte) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if byClient {
		c.requests = append(c.requests, data...)
	} else {
		c.responses = append(c.responses, data...)
	}

	if r.packets != nil {
		for part := range slices.Chunk(data, segment) {
			r.packets.Sent(c.number, byClient, part, time.Now())
		}
	}
}

// unsent takes back the last n bytes of the requests.
func (r *recorder) unsent(c *connection, n int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	c.requests = c.requests[:len(c.requests)-n]
}

func (r *recorder) closed(c *connection) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.open--
	if r.packets != nil {
		r.packets.Close(c.number)
	}
}

// idle waits until all connections are closed.
func (r *recorder) idle(t *testing.T) {
	t.Helper()
	err := cluster.Within(func() error {
		r.mu.Lock()
		defer r.mu.Unlock()
		if r.open > 0 {
			return fmt.Errorf("%d connections are open", r.open)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

// write also passes all data from now on to w, until write(nil).
func (r *recorder) write(w packetWriter) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.packets = w
}

// reset discards the stored data.
func (r *recorder) reset() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.connections = nil
}

// dial connects to an address and records the data in both directions.
func (r *recorder) dial(ctx context.Context, network, address string) (net.Conn, error) {
	var d net.Dialer
	c, err := d.DialContext(ctx, network, address)
	if err != nil {
		return nil, err
	}
	return &recordedConn{c, r, r.connect(c.LocalAddr(), c.RemoteAddr())}, nil
}

// A recordedConn is the client's end of a connection.
type recordedConn struct {
	net.Conn
	r    *recorder
	data *connection
}

func (c *recordedConn) Write(b []byte) (int, error) {
	// Record it first, because the response may arrive before Write returns.
	c.r.sent(c.data, true, b)
	n, err := c.Conn.Write(b)
	c.r.unsent(c.data, len(b)-n)
	return n, err
}

func (c *recordedConn) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	c.r.sent(c.data, false, b[:n])
	return n, err
}

func (c *recordedConn) Close() error {
	c.r.closed(c.data)
	return c.Conn.Close()
}

// A watching recorder is a [tap.Watcher] that records the data that a tap reads.
type watching struct {
	*recorder
	byNumber map[int]*connection
}

func (w watching) Connect(number int, client, server net.Addr) {
	w.byNumber[number] = w.connect(client, server)
}

func (w watching) Sent(number int, byClient bool, data []byte, _ time.Time) {
	w.sent(w.byNumber[number], byClient, data)
}

func (w watching) Lost(int, bool, int, time.Time) {}
func (w watching) Close(number int)               { w.closed(w.byNumber[number]) }

// proxy starts a TCP proxy for a server and returns its address. The proxy
// forwards the data unchanged.
func (r *recorder) proxy(server string) (address string, err error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", err
	}

	go func() {
		for {
			client, err := l.Accept()
			if err != nil {
				return
			}
			go r.forward(client, server)
		}
	}()
	return l.Addr().String(), nil
}

func (r *recorder) forward(client net.Conn, address string) {
	defer client.Close()
	server, err := r.dial(context.Background(), "tcp", address)
	if err != nil {
		return // closes the client's connection, as a broker would do
	}
	defer server.Close()

	go func() {
		pass(client, server)
		server.(*recordedConn).Conn.(*net.TCPConn).CloseWrite()
	}()
	pass(server, client)
}

// pass copies all data from one connection to the other. io.Copy would call
// methods of net.TCPConn directly, so the recorder would not see the data.
func pass(from, to net.Conn) {
	buffer := make([]byte, 64<<10)
	for {
		n, err := from.Read(buffer)
		if n > 0 {
			if _, err := to.Write(buffer[:n]); err != nil {
				return
			}
		}
		if err != nil {
			return
		}
	}
}

// frames splits a stream into frames. It ignores an incomplete frame at the end.
func frames(stream []byte) [][]byte {
	var list [][]byte
	for len(stream) >= 4 {
		size := 4 + int(binary.BigEndian.Uint32(stream))
		if size > len(stream) {
			break
		}
		list = append(list, stream[:size])
		stream = stream[size:]
	}
	return list
}

// used returns the connections with at least one request.
func (r *recorder) used() []connection {
	r.mu.Lock()
	defer r.mu.Unlock()
	var list []connection
	for _, c := range r.connections {
		if len(c.requests) > 0 {
			list = append(list, *c)
		}
	}
	return list
}

// requestBytes returns the total size of the recorded requests.
func (r *recorder) requestBytes() int {
	n := 0
	for _, c := range r.used() {
		n += len(c.requests)
	}
	return n
}
