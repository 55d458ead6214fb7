package server_test

import (
	"bufio"
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"os"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
)

// socketPair returns both ends of a TCP connection.
func socketPair(t *testing.T) (client, server net.Conn) {
	l := Must(net.Listen("tcp", "127.0.0.1:0"))
	defer l.Close()

	client, server = Must(net.Dial("tcp", l.Addr().String())), Must(l.Accept())
	t.Cleanup(func() {
		client.Close()
		server.Close()
	})
	return client, server
}

func admitAll(ctx context.Context, _ net.Conn) context.Context { return ctx }

func produceWithoutAcks() []byte {
	return Must(kafka.AppendRequest(nil, 1, "", &kafka.ProduceRequest{Acks: 0}, 7))
}

// countProduced serves conn, and returns the number of Produce requests that reached their handler.
func countProduced(s *kapi.Server, conn net.Conn) (n int) {
	kapi.Handle(s, func(*Header, *kafka.ProduceRequest, *kafka.ProduceResponse) error {
		n++
		return nil
	})
	s.ServeConn(conn)
	return n
}

// withEachVerdict checks that one request is served if ConnContext admits its client, and otherwise none.
func withEachVerdict(t *testing.T, name string, serve func(*testing.T, *kapi.Server) int) {
	for verdict, want := range map[string]int{"admitted": 1, "rejected": 0} {
		t.Run(name+"/"+verdict, func(t *testing.T) {
			s := &kapi.Server{Log: func(err error) { t.Errorf("logged %v", err) }}
			s.ConnContext = func(ctx context.Context, conn net.Conn) context.Context {
				if secure, isTLS := conn.(*tls.Conn); isTLS {
					WantError(t, secure.Handshake(), nil)
				}
				if verdict == "rejected" {
					conn.Close()
				}
				return ctx
			}

			if got := serve(t, s); got != want {
				t.Errorf("%d requests were handled, want %d", got, want)
			}
		})
	}
}

// A batchingConn sends its output when it starts to read.
type batchingConn struct {
	net.Conn
	out *bufio.Writer
}

func (c batchingConn) Write(b []byte) (int, error) { return c.out.Write(b) }

func (c batchingConn) Read(b []byte) (int, error) {
	c.SetWriteDeadline(time.Time{}) // CloseWrite in TLS sets one
	c.out.Flush()
	return c.Conn.Read(b)
}

type (
	privateConn net.Conn
	opaqueConn  struct{ privateConn }
	proxiedConn struct{ privateConn }
)

func (c proxiedConn) Raw() net.Conn { return c.privateConn }

func TestRejectionStopsRequestThatArrivesWithHandshake(t *testing.T) {
	cert, roots := Certificate(t)
	serverConfig := &tls.Config{Certificates: []tls.Certificate{cert}, MinVersion: tls.VersionTLS13}
	clientConfig := &tls.Config{RootCAs: roots, ServerName: "127.0.0.1"}

	for name, connect := range map[string]func(*testing.T) (client, server net.Conn){
		"TCP":  socketPair,
		"pipe": func(*testing.T) (client, server net.Conn) { return net.Pipe() },
	} {
		withEachVerdict(t, name, func(t *testing.T, s *kapi.Server) int {
			client, server := connect(t)
			defer client.Close()
			go func() {
				secure := tls.Client(batchingConn{client, bufio.NewWriter(client)}, clientConfig)
				secure.Write(produceWithoutAcks())
				secure.CloseWrite()
				io.Copy(io.Discard, secure)
			}()

			return countProduced(s, tls.Server(server, serverConfig))
		})
	}
}

func TestRejectionStopsRequestThatWrapperHasBuffered(t *testing.T) {
	for name, test := range map[string]struct {
		wrap        func(net.Conn) net.Conn
		idleTimeout time.Duration
	}{
		"embeds Conn":       {wrap: func(c net.Conn) net.Conn { return &struct{ wrappedTCP }{wrappedTCP{c}} }},
		"embeds TCPConn":    {wrap: func(c net.Conn) net.Conn { return struct{ *net.TCPConn }{c.(*net.TCPConn)} }},
		"embeds unused TLS": {wrap: func(c net.Conn) net.Conn { return tls.Server(c, new(tls.Config)) }},
		"has Raw":           {wrap: func(c net.Conn) net.Conn { return proxiedConn{c} }},
		"hides its socket":  {wrap: func(c net.Conn) net.Conn { return opaqueConn{c} }},
		"with IdleTimeout":  {wrap: func(c net.Conn) net.Conn { return opaqueConn{c} }, idleTimeout: time.Hour},
	} {
		withEachVerdict(t, name, func(t *testing.T, s *kapi.Server) int {
			_, socket := socketPair(t)
			s.IdleTimeout = test.idleTimeout

			return countProduced(s, replayConn{test.wrap(socket), bytes.NewReader(produceWithoutAcks())})
		})
	}
}

func TestRejectionStopsRequestBufferedAboveUnixSocket(t *testing.T) {
	t.Chdir(t.TempDir()) // the whole path could be too long for a socket
	l, err := net.Listen("unix", "socket")
	if err != nil {
		t.Skip("needs Unix sockets:", err)
	}
	defer l.Close()

	withEachVerdict(t, "embeds Conn", func(_ *testing.T, s *kapi.Server) int {
		client, socket := Must(net.Dial("unix", "socket")), Must(l.Accept())
		defer client.Close()
		defer socket.Close()

		return countProduced(s, replayConn{socket, bytes.NewReader(produceWithoutAcks())})
	})
}

// SetDeadline fails on a pipe whose client has left, but not with net.ErrClosed.
func TestOtherDeadlineErrorIsNoRejection(t *testing.T) {
	s := &kapi.Server{ConnContext: admitAll, IdleTimeout: time.Hour}

	got := countProduced(s, sendAndHangUp(&kafka.ProduceRequest{Acks: 0}))

	if got != 1 {
		t.Errorf("%d requests were handled, want 1", got)
	}
}

// A drainedConn closes its socket in Read, as if it had read ahead to the end of the input.
type drainedConn struct{ replayConn }

func (c drainedConn) Read(b []byte) (int, error) {
	c.Close()
	return c.replayConn.Read(b)
}

func TestClosingDuringReadIsNoRejection(t *testing.T) {
	s := &kapi.Server{ConnContext: admitAll}
	_, socket := socketPair(t)

	got := countProduced(s, drainedConn{replayConn{socket, bytes.NewReader(produceWithoutAcks())}})

	if got != 1 {
		t.Errorf("%d requests were handled, want 1", got)
	}
}

func TestAdmissionKeepsReadDeadline(t *testing.T) {
	s := kapi.Server{ConnContext: func(ctx context.Context, conn net.Conn) context.Context {
		conn.SetDeadline(time.Unix(1, 0))
		return ctx
	}}
	_, socket := socketPair(t)

	Background(t, 1, func(int) { s.ServeConn(opaqueConn{socket}) })()

	WantError(t, ErrOf(socket.Read([]byte{0})), os.ErrDeadlineExceeded)
}

func TestRejectionStillLogsFailedHandshake(t *testing.T) {
	var logged error
	s := kapi.Server{Log: func(err error) { logged = err }}
	s.ConnContext = func(ctx context.Context, conn net.Conn) context.Context {
		conn.(*tls.Conn).Handshake()
		conn.Close()
		return ctx
	}
	client, server := socketPair(t)
	Must(client.Write(produceWithoutAcks()))

	s.ServeConn(tls.Server(server, new(tls.Config)))

	WantErrorText(t, logged, "tls:")
}

func TestOnlyHandlersErrorStopsProduceAfterDisconnect(t *testing.T) {
	for name, test := range map[string]struct {
		result error
		want   int
	}{
		"cleanup":   {result: context.Canceled, want: 1},
		"rejection": {result: errors.New("access revoked"), want: 0},
	} {
		t.Run(name, func(t *testing.T) {
			client, server := socketPair(t)
			s := &kapi.Server{ConnContext: admitAll}
			LogToTest(t, s)
			kapi.HandleContext(s,
				func(ctx context.Context, _ *Header, _ *kafka.HeartbeatRequest, _ *kafka.HeartbeatResponse) error {
					<-ctx.Done()
					server.Close()
					return test.result
				})
			Must(client.Write(Must(kafka.AppendRequest(nil, 1, "", Heartbeat, 0))))
			Must(client.Write(produceWithoutAcks()))
			client.Close()

			if got := countProduced(s, server); got != test.want {
				t.Errorf("%d requests were handled, want %d", got, test.want)
			}
		})
	}
}
