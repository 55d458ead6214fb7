package fault

import (
	"context"
	"errors"
	"io"
	"net"
	"os"
	"testing"

	"github.com/kgen-go/kgen/kerror"
)

func TestClasses(t *testing.T) {
	type classes struct{ disconnect, lostConn, timeout bool }
	for name, test := range map[string]struct {
		err  error
		want classes
	}{
		"nil":                   {},
		"a code":                {err: kerror.NetworkException.Err()},
		"the end of the stream": {io.EOF, classes{disconnect: true, lostConn: true}},
		"half a frame":          {io.ErrUnexpectedEOF, classes{disconnect: true, lostConn: true}},
		"a closed pipe":         {io.ErrClosedPipe, classes{disconnect: true, lostConn: true}},
		"a failed read":         {&net.OpError{Op: "read", Err: errors.New("no route")}, classes{lostConn: true}},
		"a failed write":        {&net.OpError{Op: "write", Err: errors.New("no route")}, classes{lostConn: true}},
		"an alert of TLS":       {err: &net.OpError{Op: "remote error", Err: errors.New("bad certificate")}},
		"an earlier failure":    {ErrBroken, classes{lostConn: true}},
		"a closed cluster":      {err: ErrClusterClosed},
		"a silent connection":   {os.ErrDeadlineExceeded, classes{lostConn: true, timeout: true}},
		"a call's deadline":     {context.DeadlineExceeded, classes{timeout: true}},
		"a marked error":        {Mark(io.EOF, ErrNotSent), classes{disconnect: true, lostConn: true}},
		"an error with a cause": {WithCause(context.DeadlineExceeded, io.EOF), classes{true, true, true}},
	} {
		if got := (classes{IsDisconnect(test.err), IsLostConn(test.err), IsTimeout(test.err)}); got != test.want {
			t.Errorf("%s: got %+v, want %+v", name, got, test.want)
		}
	}
}

func TestMarkKeepsTheText(t *testing.T) {
	err := Mark(io.EOF, ErrNotSent)

	if err.Error() != "EOF" || !errors.Is(err, ErrNotSent) || errors.Is(err, ErrNoResponse) {
		t.Errorf("got %q, want EOF in the class ErrNotSent alone", err)
	}
}
