package kapi_test

import (
	"context"
	"errors"
	"fmt"
	"net"
	"sync"
	"testing"

	"github.com/kgen-go/kgen/kapi"
)

// closedPorts has each closedPort of a server that launch has started.
var closedPorts sync.Map

type closedPort struct {
	server *kapi.Server
	addr   string
}

// launch serves s on a loopback port until the test ends.
func launch(t *testing.T, s *kapi.Server) {
	t.Helper()
	logToTest(t, s)
	if err := s.Start("127.0.0.1:0"); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })

	w := &closeWitness{server: s, addr: s.Addr(), accepting: make(chan struct{}), closed: make(chan struct{})}
	closedPorts.Delete(closedPort{s, w.addr.String()})
	go s.Serve(w)
	<-w.accepting
}

// A closeWitness is a second listener, without connections. It notes when its server closes addr.
type closeWitness struct {
	server            *kapi.Server
	addr              net.Addr
	accepting, closed chan struct{}
	once              sync.Once
}

func (w *closeWitness) Addr() net.Addr { return w.addr }

func (w *closeWitness) Accept() (net.Conn, error) {
	close(w.accepting)
	<-w.closed
	return nil, net.ErrClosed
}

func (w *closeWitness) Close() error {
	w.once.Do(func() {
		closedPorts.Store(closedPort{w.server, w.addr.String()}, nil)
		close(w.closed)
	})
	return nil
}

// logToTest gives s a Log, unless it has one. The test shows it only if it fails.
func logToTest(t testing.TB, s *kapi.Server) {
	if s.Log != nil {
		return
	}
	log := logOf(s)
	t.Cleanup(func() {
		log.mu.Lock()
		defer log.mu.Unlock()
		if t.Failed() && len(log.errors) > 0 {
			t.Logf("a server has logged:\n%v", errors.Join(log.errors...))
		}
	})
}

// start starts s and connects to it. Pass the other servers that the test will close.
func start(t *testing.T, s *kapi.Server, others ...*kapi.Server) *kapi.Cluster {
	t.Helper()
	launch(t, s)
	return connect(t, append([]*kapi.Server{s}, others...)...)
}

// connect connects to the first server.
func connect(t *testing.T, servers ...*kapi.Server) *kapi.Cluster {
	t.Helper()
	config := kapi.Config{Addrs: []string{servers[0].Addr().String()}, ClientID: "test", Dial: dialOpenPorts(servers...)}
	c, err := config.Connect(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.Close() })
	return c
}

// dialOpenPorts never dials the port of a server that has been launched and closed, which another process may have taken.
func dialOpenPorts(servers ...*kapi.Server) func(context.Context, string) (net.Conn, error) {
	return func(ctx context.Context, addr string) (net.Conn, error) {
		for _, s := range servers {
			if _, isClosed := closedPorts.Load(closedPort{s, addr}); isClosed {
				return nil, fmt.Errorf("dial %s: connection refused", addr)
			}
		}
		return new(net.Dialer).DialContext(ctx, "tcp", addr)
	}
}

// countConns returns a function that counts the open connections of s, which must all use plain TCP.
func countConns(s *kapi.Server) func() int {
	var conns sync.Map
	s.ConnContext = func(ctx context.Context, conn net.Conn) context.Context {
		conns.Store(conn, nil)
		return ctx
	}
	return func() (open int) {
		for conn := range conns.Range {
			if !errors.Is(conn.(*net.TCPConn).SetNoDelay(true), net.ErrClosed) {
				open++
			}
		}
		return open
	}
}
