package clients

import (
	"io"
	"net"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

// A relay is a TCP port that leads to a broker. Clients that use it see a broker
// with the fault that the test has chosen.
type relay struct {
	addr, broker string
	stopped      atomic.Bool // hang up on new clients: the broker is giving up its port

	mu    sync.Mutex
	fault fault
	other string                         // the broker for the next connection, if it is not empty
	sent  map[string]map[kafka.Key]int16 // the highest version of each request, by client id
}

// A fault is called for each request. If it returns true, the relay does not send
// the request to the broker.
type fault func(client *net.TCPConn, h *kafka.RequestHeader) bool

// silent is the fault of a broker that accepts requests but does not answer them.
func silent(*net.TCPConn, *kafka.RequestHeader) bool { return true }

// newRelay starts a relay to a broker.
func newRelay(t *testing.T, broker string) *relay {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })

	r := &relay{addr: l.Addr().String(), broker: broker, sent: map[string]map[kafka.Key]int16{}}
	go func() {
		for {
			client, err := l.Accept()
			if err != nil {
				return
			}
			go r.serve(client.(*net.TCPConn))
		}
	}()
	return r
}

// with runs f while the relay has a fault.
func (r *relay) with(f fault, run func()) {
	set := func(f fault) {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.fault = f
	}
	set(f)
	defer set(nil)
	run()
}

// misroute makes the next connection lead to another broker.
func (r *relay) misroute(broker string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.other = broker
}

// target returns the broker for a new connection.
func (r *relay) target() string {
	r.mu.Lock()
	defer r.mu.Unlock()
	if other := r.other; other != "" {
		r.other = ""
		return other
	}
	return r.broker
}

// serve connects a client to a broker, until one of them closes the connection.
func (r *relay) serve(client *net.TCPConn) {
	defer client.Close()
	if r.stopped.Load() {
		return
	}

	broker, err := net.Dial("tcp", r.target())
	if err != nil {
		return
	}
	defer broker.Close()

	go func() {
		io.Copy(client, broker)
		client.Close()
	}()
	for {
		request, err := kwire.ReadFrame(client, nil, 1<<30)
		if err != nil {
			return
		}
		if !r.fails(client, request) && kwire.WriteFrame(broker, request) != nil {
			return
		}
	}
}

// fails records the version of a request and calls the fault.
func (r *relay) fails(client *net.TCPConn, request []byte) bool {
	h, _, err := kafka.DecodeRequestHeader(request)
	if err != nil {
		return true
	}

	r.mu.Lock()
	versions := r.sent[h.ClientId.Value]
	if versions == nil {
		versions = map[kafka.Key]int16{}
		r.sent[h.ClientId.Value] = versions
	}
	key := kafka.Key(h.RequestApiKey)
	versions[key] = max(versions[key], h.RequestApiVersion)
	fault := r.fault
	r.mu.Unlock()

	return fault != nil && fault(client, h)
}

// highest adds the highest version of each request from a client to versions.
func (r *relay) highest(clientID string, versions map[kafka.Key]int16) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for key, version := range r.sent[clientID] {
		versions[key] = max(versions[key], version)
	}
}
