package client_test

import (
	"context"
	"net"
	"sync"
	"sync/atomic"

	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
)

// A connWatch counts a client's connections.
type connWatch struct{ open, reading atomic.Int32 }

// watchConns wraps config.Dial.
func watchConns(config *kapi.Config) *connWatch {
	w, dial := new(connWatch), config.Dial
	if dial == nil {
		dial = DialOpenPorts()
	}
	config.Dial = func(ctx context.Context, addr string) (net.Conn, error) {
		conn, err := dial(ctx, addr)
		if err != nil {
			return nil, err
		}
		w.open.Add(1)
		return &watchedConn{conn, w, sync.OnceFunc(func() { w.open.Add(-1) })}, nil
	}
	return w
}

func (w *connWatch) allClosed() bool { return w.open.Load() == 0 }

type watchedConn struct {
	net.Conn
	watch  *connWatch
	closed func()
}

func (c *watchedConn) Read(b []byte) (int, error) {
	c.watch.reading.Add(1)
	defer c.watch.reading.Add(-1)
	return c.Conn.Read(b)
}

func (c *watchedConn) Close() error {
	defer c.closed()
	return c.Conn.Close()
}
