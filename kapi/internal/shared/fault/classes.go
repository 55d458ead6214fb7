// Package fault classifies errors, and keeps a peer's text in them printable. It looks only at errors,
// never at messages or connections.
package fault

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"runtime"
	"slices"
	"syscall"

	"github.com/kgen-go/kgen/kerror"
)

// These are complete errors of a client.
var (
	ErrClusterClosed = fmt.Errorf("the cluster was closed: %w", net.ErrClosed)
	ErrBroken        = fmt.Errorf("the connection failed earlier: %w", net.ErrClosed)
	ErrNoBrokers     = fmt.Errorf("the metadata contains no brokers: %w", kerror.BrokerNotAvailable.Err())
	// ErrMisrouted means that the known addresses are out of date (KIP-1102, KIP-1242).
	ErrMisrouted = kerror.RebootstrapRequired.Err()
)

// These classify other errors; see Mark.
var (
	ErrDial        = errors.New("dial failed")
	ErrUnreachable = errors.New("the broker for the request is unreachable")
	ErrBusy        = errors.New("the call has left the line for a connection")
	ErrNotSent     = errors.New("the connection failed before the request was sent")
	ErrMalformed   = errors.New("the response is malformed")
	ErrNoSuchAPI   = errors.New("the broker lacks the API")
	ErrNoResponse  = errors.New("the connection failed after the request was sent")
	ErrSpared      = errors.New("the connection has timed out, and has had no response since an earlier one did")
)

// Mark returns an error that has the text of err and also matches class.
func Mark(err, class error) error { return &markedError{err, class} }

type markedError struct {
	error
	class error
}

func (e *markedError) Unwrap() error        { return e.error }
func (e *markedError) Is(target error) bool { return target == e.class }

// WithCause adds the reason why a call was interrupted to err. Either may be nil.
func WithCause(cause, err error) error {
	switch {
	case cause == nil || errors.Is(err, cause):
		return err
	case err == nil:
		return cause
	}
	return fmt.Errorf("%w: %w", cause, err)
}

// IsDisconnect reports whether err means that the peer closed the connection.
func IsDisconnect(err error) bool {
	var code syscall.Errno
	if runtime.GOOS == "windows" && errors.As(err, &code) {
		const aborted, reset = 10053, 10054 // package syscall names these only on Windows
		return code == aborted || code == reset
	}
	return IsAny(err, io.EOF, io.ErrUnexpectedEOF, io.ErrClosedPipe, syscall.ECONNRESET, syscall.EPIPE)
}

func IsTimeout(err error) bool { return IsAny(err, context.DeadlineExceeded, os.ErrDeadlineExceeded) }

func IsAny(err error, targets ...error) bool {
	return slices.ContainsFunc(targets, func(target error) bool { return errors.Is(err, target) })
}

// ErrTryAgain means that a broker has records but has not returned them yet. It also marks other
// errors after which an attempt is safe to repeat.
var ErrTryAgain = errors.New("the broker needs more time")

// ErrThrottled means that a quota has emptied a response.
var ErrThrottled = fmt.Errorf("a quota delays the records: %w", ErrTryAgain)

// IsLostConn reports whether err means that a connection has been closed, has failed or has gone
// silent, which is how one to a dead host ends.
func IsLostConn(err error) bool {
	var op *net.OpError
	isSocketError := errors.As(err, &op) && (op.Op == "read" || op.Op == "write") // unlike an alert of TLS
	return isSocketError || IsDisconnect(err) || IsAny(err, ErrBroken, os.ErrDeadlineExceeded)
}
