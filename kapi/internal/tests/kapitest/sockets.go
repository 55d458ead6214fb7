package kapitest

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"math/big"
	"net"
	"sync"
	"testing"
	"time"

	"github.com/kgen-go/kgen/kapi"
)

// Certificate returns a certificate for 127.0.0.1 and a pool that trusts it.
func Certificate(t *testing.T) (tls.Certificate, *x509.CertPool) {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}

	template := &x509.Certificate{
		SerialNumber:          big.NewInt(1),
		NotAfter:              time.Now().Add(time.Hour),
		IPAddresses:           []net.IP{net.IPv4(127, 0, 0, 1)},
		IsCA:                  true,
		BasicConstraintsValid: true,
	}
	der, err := x509.CreateCertificate(rand.Reader, template, template, &key.PublicKey, key)
	if err != nil {
		t.Fatal(err)
	}

	parsed, err := x509.ParseCertificate(der)
	if err != nil {
		t.Fatal(err)
	}
	pool := x509.NewCertPool()
	pool.AddCert(parsed)
	return tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key}, pool
}

// Listen starts a server, with TLS if config is not nil, and returns its address.
func Listen(t *testing.T, s *kapi.Server, config *tls.Config) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })

	addr := l.Addr().String()
	if config != nil {
		l = tls.NewListener(l, config)
	}
	LogToTest(t, s)
	go s.Serve(l)
	return addr
}

// Serve starts a server and returns a connection to it.
func Serve(t *testing.T, s *kapi.Server) *kapi.Conn {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	LogToTest(t, s)
	done := make(chan error)
	go func() { done <- s.Serve(l) }()

	conn, err := kapi.Dial(context.Background(), l.Addr().String(), "test")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		conn.Close()
		l.Close()
		if err := <-done; err != nil {
			t.Error(err)
		}
	})
	return conn
}

func DialTCP(t *testing.T, s *kapi.Server) net.Conn {
	conn := Must(net.Dial("tcp", s.Addr().String()))
	t.Cleanup(func() { conn.Close() })
	conn.SetDeadline(time.Now().Add(time.Minute))
	return conn
}

// closedPorts has each closedPort of a server that launch has started.
var closedPorts sync.Map

type closedPort struct {
	server *kapi.Server
	addr   string
}

// Launch serves s on a loopback port until the test ends.
func Launch(t *testing.T, s *kapi.Server) {
	t.Helper()
	LogToTest(t, s)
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

// Start starts s and connects to it. Pass the other servers that the test will close.
func Start(t *testing.T, s *kapi.Server, others ...*kapi.Server) *kapi.Cluster {
	t.Helper()
	Launch(t, s)
	return Connect(t, append([]*kapi.Server{s}, others...)...)
}

// Connect connects to the first server.
func Connect(t *testing.T, servers ...*kapi.Server) *kapi.Cluster {
	t.Helper()
	config := kapi.Config{Addrs: []string{servers[0].Addr().String()}, ClientID: "test", Dial: DialOpenPorts(servers...)}
	c, err := config.Connect(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.Close() })
	return c
}

// DialOpenPorts never dials the port of a server that has been launched and closed, which another process may have taken.
func DialOpenPorts(servers ...*kapi.Server) func(context.Context, string) (net.Conn, error) {
	return func(ctx context.Context, addr string) (net.Conn, error) {
		for _, s := range servers {
			if _, isClosed := closedPorts.Load(closedPort{s, addr}); isClosed {
				return nil, fmt.Errorf("dial %s: connection refused", addr)
			}
		}
		return new(net.Dialer).DialContext(ctx, "tcp", addr)
	}
}

// CountConns returns a function that counts the open connections of s, which must all use plain TCP.
func CountConns(s *kapi.Server) func() int {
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
