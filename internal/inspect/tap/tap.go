// Package tap is a Kafka proxy that reports the traffic it forwards. It
// rewrites only the broker addresses in responses, so that clients reach every
// broker through it.
package tap

import (
	"errors"
	"fmt"
	"net"
	"strconv"
	"sync"
	"time"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/text/printable"
)

// maxBrokers limits the number of listeners. A response may name any number of
// brokers, and must not use up all ports and file descriptors.
const maxBrokers = 500

// Watcher receives the data that a tap forwards. Its methods are called one at a
// time. For each connection, the calls have the order of the events. The methods
// may be slow, because forwarding does not wait for them.
type Watcher interface {
	// Connect is called when a connection is opened. The number identifies it in
	// all other calls.
	Connect(connection int, client, server net.Addr)
	// Close is called when the connection has ended.
	Close(connection int)
	// Sent receives data as it was sent, before addresses are replaced.
	Sent(connection int, byClient bool, data []byte, at time.Time)
	// Lost is called if n bytes were forwarded but not passed to Sent, because too
	// much data was waiting for the Watcher.
	Lost(connection int, byClient bool, n int, at time.Time)
}

// Tap has a listener for each broker that it knows.
type Tap struct {
	catalog *layout.Catalog
	watch   *queue
	log     func(text string)
	host    string // address to listen on, or empty for all

	warned    sync.Map // of request; see warnNotRewritten
	warnedTLS sync.Once

	mu        sync.Mutex
	ports     map[string]int // port of the listener for each broker
	listeners []net.Listener
	conns     map[net.Conn]bool
	next      int // number of the next connection
	closed    bool
	running   sync.WaitGroup
}

// Start listens on an address and forwards connections to a broker.
//
// The tap buffers up to 256 MiB for the Watcher, and 1 MiB per connection. It
// decodes responses of up to 64 MiB that may contain addresses, which typically
// takes 10 times their size in memory, and 75 times at worst.
//
// log receives errors, warnings and newly opened ports. It must be safe for
// concurrent use.
func Start(catalog *layout.Catalog, listen, broker string, w Watcher, log func(text string)) (*Tap, error) {
	host, _, err := net.SplitHostPort(listen)
	if err != nil {
		return nil, err
	}
	if _, _, err := net.SplitHostPort(broker); err != nil {
		return nil, err
	}

	t := &Tap{
		catalog: catalog,
		watch:   newQueue(w),
		log:     func(text string) { log(printable.Line(text)) }, // host names come from the network
		host:    host,
		ports:   map[string]int{},
		conns:   map[net.Conn]bool{},
	}

	t.mu.Lock()
	defer t.mu.Unlock()
	if _, err := t.listen(listen, broker); err != nil {
		t.watch.close()
		return nil, err
	}
	return t, nil
}

// Addr returns the address of the listener for the first broker.
func (t *Tap) Addr() net.Addr {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.listeners[0].Addr()
}

// Close ends all connections. It returns when the watcher has received all
// events.
func (t *Tap) Close() {
	t.mu.Lock()
	t.closed = true
	for _, l := range t.listeners {
		l.Close()
	}
	for c := range t.conns {
		c.Close()
	}
	t.mu.Unlock()
	t.running.Wait()
	t.watch.close()
}

// listen starts a listener for a broker. The caller must hold t.mu.
func (t *Tap) listen(address, broker string) (port int, err error) {
	l, err := net.Listen("tcp", address)
	if err != nil {
		return 0, err
	}
	port = l.Addr().(*net.TCPAddr).Port
	t.ports[broker] = port
	t.listeners = append(t.listeners, l)
	t.log(fmt.Sprintf("%s leads to broker %s", l.Addr(), broker))

	t.running.Go(func() {
		t.accept(l, broker)
	})
	return port, nil
}

// portFor returns the port of the listener for a broker, and starts one if
// necessary. It prefers the ports after the one of the first broker.
func (t *Tap) portFor(broker string) (int, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if port := t.ports[broker]; port != 0 {
		return port, nil
	}
	if t.closed {
		return 0, net.ErrClosed
	}
	if len(t.listeners) >= maxBrokers {
		return 0, fmt.Errorf("too many brokers (limit %d)", maxBrokers)
	}

	wanted := t.listeners[0].Addr().(*net.TCPAddr).Port + len(t.listeners)
	port, err := t.listen(net.JoinHostPort(t.host, strconv.Itoa(wanted)), broker)
	if err != nil {
		port, err = t.listen(net.JoinHostPort(t.host, "0"), broker)
	}
	return port, err
}

func (t *Tap) accept(l net.Listener, broker string) {
	for {
		client, err := l.Accept()
		switch {
		case errors.Is(err, net.ErrClosed):
			return
		case err != nil:
			t.log(err.Error())
			time.Sleep(time.Second) // most likely there are too many open files
			continue
		}

		t.running.Go(func() {
			t.serve(client, broker)
		})
	}
}

// serve forwards a connection until one end closes it.
func (t *Tap) serve(client net.Conn, broker string) {
	defer t.closeConn(client)
	if !t.track(client) {
		return
	}

	server, err := net.DialTimeout("tcp", broker, 10*time.Second)
	if err != nil {
		t.log(fmt.Sprintf("%v: cannot connect to the broker: %v", client.RemoteAddr(), err))
		return
	}
	defer t.closeConn(server)
	if !t.track(server) {
		return
	}

	t.mu.Lock()
	number := t.next
	t.next++
	t.mu.Unlock()
	t.watch.connect(number, client.RemoteAddr(), server.RemoteAddr())

	f := newForwarder(t, number, client, server)
	var both sync.WaitGroup
	for _, forward := range []func(){f.requests, f.responses} {
		both.Go(func() {
			forward()
		})
	}
	both.Wait()

	t.watch.closeConnection(number)
}

// track makes Close end the connection. It returns false if the tap is closed
// already.
func (t *Tap) track(c net.Conn) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.conns[c] = true
	return !t.closed
}

func (t *Tap) closeConn(c net.Conn) {
	c.Close()
	t.mu.Lock()
	delete(t.conns, c)
	t.mu.Unlock()
}
