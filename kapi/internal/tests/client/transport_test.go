package client_test

import (
	"context"
	"errors"
	"net"
	"sync/atomic"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
)

// dialWrapped returns a dial function for s that passes each connection through wrap.
func dialWrapped(s *kapi.Server, wrap func(net.Conn) net.Conn) func(context.Context, string) (net.Conn, error) {
	return func(context.Context, string) (net.Conn, error) {
		client, server := net.Pipe()
		go func() {
			defer server.Close()
			s.ServeConn(server)
		}()
		return wrap(client), nil
	}
}

// A timelessConn is like a channel of SSH.
type timelessConn struct{ net.Conn }

func (timelessConn) SetDeadline(time.Time) error     { return errors.ErrUnsupported }
func (timelessConn) SetReadDeadline(time.Time) error { return errors.ErrUnsupported }

// Neither Timeout nor a context could end a call on it.
func TestConnWithoutDeadlinesIsRefused(t *testing.T) {
	dial := dialWrapped(new(kapi.Server), func(nc net.Conn) net.Conn { return timelessConn{nc} })

	c, err := kapi.Config{Addrs: []string{"memory:0"}, Dial: dial}.Connect(t.Context())

	if err == nil {
		c.Close()
	}
	WantError(t, err, errors.ErrUnsupported)
}

// A lingeringConn closes like TLS to a host that has stopped reading: the first Close waits.
type lingeringConn struct {
	net.Conn
	closing *atomic.Bool
	linger  func()
}

func (c lingeringConn) Close() error {
	if !c.closing.Swap(true) {
		c.linger()
	}
	return c.Conn.Close()
}

func TestSlowCloseOfBrokenConnDelaysNoOtherCall(t *testing.T) {
	var s kapi.Server
	LogToTest(t, &s)
	kapi.Handle(&s, func(*Header, *kafka.DescribeClusterRequest, *kafka.DescribeClusterResponse) error { return nil })
	kapi.Handle(&s, func(*Header, *kafka.ListConfigResourcesRequest, *kafka.ListConfigResourcesResponse) error {
		return ErrHangUp
	})
	closing, resume := make(chan struct{}), make(chan struct{})
	var closed atomic.Bool
	linger := func() { close(closing); <-resume }
	dial := dialWrapped(&s, func(nc net.Conn) net.Conn { return lingeringConn{nc, &closed, linger} })
	c := Must(kapi.Config{Addrs: []string{"memory:0"}, Dial: dial}.Connect(t.Context()))
	defer c.Close()
	defer close(resume)
	go kapi.Ask(t.Context(), c, kafka.NewListConfigResourcesRequest())
	<-closing

	result := make(chan error, 1)
	go func() { result <- ErrOf(kapi.Ask(t.Context(), c, kafka.NewDescribeClusterRequest())) }()

	select {
	case err := <-result:
		WantError(t, err, nil)
	case <-time.After(10 * time.Second):
		t.Error("a call waits until another connection is closed")
	}
}
