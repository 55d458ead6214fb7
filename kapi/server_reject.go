package kapi

import (
	"crypto/tls"
	"errors"
	"net"
	"reflect"
	"syscall"
)

// maxWrappers ends the search for a socket if wrappers form a cycle.
const maxWrappers = 16

// isRejected reports whether ConnContext has closed the connection. A read cannot tell, because
// TLS and other wrappers still return the requests that they have buffered.
//
// It recognizes a TCP or Unix socket, a wrapper that directly embeds one and closes it before its own Close
// returns, and TLS on either. With IdleTimeout, it also recognizes any connection whose SetDeadline fails
// with net.ErrClosed after Close, which yamux's streams do not.
//
// A later Close is no rejection: a program may close the connection because the client has
// disconnected, and that client's requests with Acks 0 must still be served.
func (c *serverConn) isRejected() bool {
	if c.used || c.server.ConnContext == nil {
		return false
	}
	return errors.Is(c.deadlineErr, net.ErrClosed) || isClosedLocally(c.conn)
}

// isClosedLocally reports whether conn is, or wraps, a socket or a TLS connection that the program
// has closed. It cannot ask a wrapper itself: setting a deadline would replace the program's own,
// and an empty write can block or become a message.
func isClosedLocally(conn net.Conn) bool {
	defer func() { _ = recover() }() // a fake may embed a nil or zero value, whose methods panic

	for range maxWrappers {
		switch c := conn.(type) {
		case nil:
			return false
		case *tls.Conn:
			if c.ConnectionState().HandshakeComplete { // so an empty write does no I/O
				if _, err := c.Write(nil); errors.Is(err, net.ErrClosed) {
					return true
				}
			}
			conn = c.NetConn()
		case *net.TCPConn, *net.UnixConn:
			raw, err := c.(syscall.Conn).SyscallConn()
			return err == nil && errors.Is(raw.Control(func(uintptr) {}), net.ErrClosed)
		case interface{ Raw() net.Conn }: // github.com/pires/go-proxyproto
			conn = c.Raw()
		default:
			conn = embeddedConn(c)
		}
	}
	return false
}

// embeddedConn returns the connection that a wrapper embeds, or nil.
func embeddedConn(wrapper net.Conn) net.Conn {
	v := reflect.Indirect(reflect.ValueOf(wrapper))
	if v.Kind() != reflect.Struct {
		return nil
	}

	for _, f := range reflect.VisibleFields(v.Type()) {
		isConn := f.Type.Kind() != reflect.Struct && f.Type.Implements(reflect.TypeFor[net.Conn]())
		if !isConn || !f.Anonymous || !f.IsExported() {
			continue
		}
		if inner, err := v.FieldByIndexErr(f.Index); err == nil && !inner.IsZero() {
			return inner.Interface().(net.Conn)
		}
	}
	return nil
}
