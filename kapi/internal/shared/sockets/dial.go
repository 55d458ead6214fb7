// Package sockets opens network connections, with or without TLS, and uses the features of TCP that
// net.Conn lacks. It knows nothing of Kafka, and escapes the addresses in its errors, which can come
// from a broker.
package sockets

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"os"
	"time"

	"github.com/kgen-go/kgen/internal/text/printable"
	"github.com/kgen-go/kgen/kapi/internal/shared/fault"
)

// DialTLS connects with dial, and completes a handshake. The server name defaults to the host in addr.
func DialTLS(ctx context.Context, dial func(context.Context, string) (net.Conn, error), addr string, config *tls.Config) (net.Conn, error) {
	nc, err := dial(ctx, addr)
	if err != nil {
		return nil, err
	}

	if config.ServerName == "" {
		host, _, err := net.SplitHostPort(addr)
		if err != nil {
			host = addr
		}
		config = config.Clone()
		config.ServerName = host
	}

	secure := tls.Client(nc, config)
	if err := secure.HandshakeContext(ctx); err != nil {
		nc.Close()
		if fault.IsDisconnect(err) {
			return nil, fmt.Errorf("TLS handshake with %s: the broker may be down behind a proxy or at its connection limit, "+
				"or the port may not use TLS: %w", printable.Line(addr), err)
		}
		if _, notTLS := errors.AsType[tls.RecordHeaderError](err); notTLS {
			return nil, fmt.Errorf("TLS handshake with %s: the port may not use TLS: %w", printable.Line(addr), err)
		}
		return nil, fmt.Errorf("TLS handshake with %s: %w", printable.Line(addr), fault.Escaped(err)) // err can quote the certificate
	}
	return secure, nil
}

// DialTCP connects to addr.
func DialTCP(ctx context.Context, addr string) (net.Conn, error) {
	nc, err := new(net.Dialer).DialContext(ctx, "tcp", addr)
	return nc, DialError(ctx, addr, err)
}

// DialError returns the error to report for a dial, or nil if err is nil.
func DialError(ctx context.Context, addr string, err error) error {
	err = withContextDeadline(ctx, err)
	if !fault.IsPrintable(addr) { // it can come from a broker, and err repeats it
		return fault.Escaped(err)
	}
	return err
}

// withContextDeadline makes a dial that ran into the deadline of ctx match [context.DeadlineExceeded].
// Package net copies the deadline to the socket and reports whichever timer fires first.
func withContextDeadline(ctx context.Context, err error) error {
	op, isOp := err.(*net.OpError)
	deadline, limited := ctx.Deadline()
	if !isOp || op.Err != os.ErrDeadlineExceeded || !limited || time.Now().Before(deadline) {
		return err
	}

	expired := *op
	expired.Err = context.DeadlineExceeded
	return &expired
}
