package gateway_test

import (
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"sync"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kwire"
)

// A dyingConn returns err in place of the end of its input.
type dyingConn struct {
	net.Conn
	err error
}

func (c dyingConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	if err != nil {
		err = c.err
	}
	return n, err
}

// brokerThatDies returns a dial function to a broker that reads one request, and then ends its connection with err.
func brokerThatDies(err error) func(context.Context, string) (net.Conn, error) {
	return func(context.Context, string) (net.Conn, error) {
		near, far := net.Pipe()
		go func() {
			defer far.Close()
			kwire.ReadFrame(far, nil, 1<<20)
		}()
		return dyingConn{near, err}, nil
	}
}

// franz-go tries another broker after a network error, but takes an orderly end for a wrong configuration.
func TestGatewayFailsNewConnectionAsItsBrokerDoes(t *testing.T) {
	cert, pool := Certificate(t)
	for name, c := range map[string]struct {
		dial      func(context.Context, string) (net.Conn, error)
		isOrderly bool
	}{
		"unreachable": {dial: func(context.Context, string) (net.Conn, error) { return nil, errors.New("connection refused") }},
		"reset":       {dial: brokerThatDies(&net.OpError{Op: "read", Err: errors.New("connection reset by peer")})},
		"orderly":     {dial: brokerThatDies(io.EOF), isOrderly: true},
	} {
		for transport, config := range map[string]*tls.Config{"TCP": nil, "TLS": {Certificates: []tls.Certificate{cert}}} {
			t.Run(name+" over "+transport, func(t *testing.T) {
				server := new(kapi.Server)
				LogOf(server)
				if err := server.Forward(kapi.Gateway{Addrs: []string{"memory:0"}, Dial: c.dial}); err != nil {
					t.Fatal(err)
				}
				defer server.Close()
				conn := Must(net.Dial("tcp", Listen(t, server, config)))
				defer conn.Close()
				conn.SetDeadline(time.Now().Add(time.Minute))
				if config != nil {
					conn = tls.Client(conn, &tls.Config{RootCAs: pool, ServerName: "127.0.0.1"})
				}

				Must(conn.Write(RequestFrameOf(kafka.NewApiVersionsRequest(), 0)))
				_, err := conn.Read(make([]byte, 1))

				var network *net.OpError
				if isReset := errors.As(err, &network) && !network.Timeout(); c.isOrderly && err != io.EOF || !c.isOrderly && !isReset {
					t.Errorf("the connection has ended with %v; want an orderly end: %v", err, c.isOrderly)
				}
			})
		}
	}
}

// A reset would destroy the responses in transit.
func TestGatewayResetsOnlyAtTheFirstRequest(t *testing.T) {
	for name, c := range map[string]struct {
		earlier   kwire.Message
		isOrderly bool
	}{
		"after ApiVersions": {earlier: kafka.NewApiVersionsRequest()},
		"after ListGroups":  {earlier: kafka.NewListGroupsRequest(), isOrderly: true},
	} {
		t.Run(name, func(t *testing.T) {
			broker, server := NewPipedBroker(), new(kapi.Server)
			kapi.Handle(broker, func(*Header, *kafka.HeartbeatRequest, *kafka.HeartbeatResponse) error { return ErrHangUp })
			dial := func(ctx context.Context, addr string) (net.Conn, error) {
				return dyingConn{Must(PipeTo(broker)(ctx, addr)), &net.OpError{Op: "read", Err: errors.New("connection reset by peer")}}, nil
			}
			LogOf(server)
			WantError(t, server.Forward(kapi.Gateway{Addrs: []string{"memory:0"}, Dial: dial}), nil)
			defer server.Close()
			conn := Must(net.Dial("tcp", Listen(t, server, nil)))
			defer conn.Close()
			Must(conn.Write(RequestFrameOf(c.earlier, 0)))
			Must(kwire.ReadFrame(conn, nil, 1<<20))

			Must(conn.Write(RequestFrameOf(Heartbeat, 0)))
			_, err := conn.Read(make([]byte, 1))

			if (err == io.EOF) != c.isOrderly {
				t.Errorf("the connection has ended with %v; want an orderly end: %v", err, c.isOrderly)
			}
		})
	}
}

// A closingConn reports that its owner has closed it.
type closingConn struct {
	net.Conn
	onClose func()
}

func (c closingConn) Close() error {
	c.onClose()
	return c.Conn.Close()
}

func TestGatewayPassesOnAResetThatPrecedesTheFirstRequest(t *testing.T) {
	toBroker, linkEnded := Must(PipeTo(NewPipedBroker())(t.Context(), "")), make(chan struct{})
	dial := func(context.Context, string) (net.Conn, error) {
		dying := dyingConn{toBroker, &net.OpError{Op: "read", Err: errors.New("connection reset by peer")}}
		return closingConn{dying, sync.OnceFunc(func() { close(linkEnded) })}, nil
	}
	server := &kapi.Server{OptionalSASL: true}
	LogOf(server)
	kapi.HandleContext(server, func(ctx context.Context, h *Header, req *kafka.HeartbeatRequest, resp *kafka.HeartbeatResponse) error {
		toBroker.Close()
		<-linkEnded
		return onlyForward(ctx, h, req, resp)
	})
	WantError(t, server.Forward(kapi.Gateway{Addrs: []string{"memory:0"}, Dial: dial}), nil)
	defer server.Close()
	conn := Must(net.Dial("tcp", Listen(t, server, nil)))
	defer conn.Close()
	Must(conn.Write(RequestFrameOf(kafka.NewApiVersionsRequest(), 0)))
	Must(kwire.ReadFrame(conn, nil, 1<<20))

	Must(conn.Write(RequestFrameOf(Heartbeat, 0)))
	_, err := conn.Read(make([]byte, 1))

	if !errors.As(err, new(*net.OpError)) {
		t.Errorf("the connection has ended with %v, want a reset", err)
	}
}

func TestGatewayLeavesClosingToTheCallerOfServeConn(t *testing.T) {
	l := Must(net.Listen("tcp", "127.0.0.1:0"))
	defer l.Close()
	client := Must(net.Dial("tcp", l.Addr().String()))
	defer client.Close()
	accepted, server := Must(l.Accept()), &kapi.Server{Log: func(error) {}}
	unreachable := func(context.Context, string) (net.Conn, error) { return nil, errors.New("connection refused") }
	WantError(t, server.Forward(kapi.Gateway{Addrs: []string{"memory:0"}, Dial: unreachable}), nil)
	Must(client.Write(RequestFrameOf(kafka.NewApiVersionsRequest(), 0)))

	server.ServeConn(accepted)

	WantError(t, accepted.Close(), nil)
}
