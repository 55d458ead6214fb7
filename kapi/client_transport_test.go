package kapi_test

import (
	"context"
	"errors"
	"net"
	"testing"
	"time"

	"github.com/kgen-go/kgen/kapi"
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
	wantError(t, err, errors.ErrUnsupported)
}
