package server_test

import (
	"context"
	"errors"
	"io"
	"net"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
)

// A scriptedListener leaves the result of each Accept to the test, even once it is closed.
type scriptedListener struct {
	conns    chan net.Conn
	failures chan error
	served   chan error // the result of Serve
	closeErr error
	closes   atomic.Int32
}

func serveScripted(s *kapi.Server) *scriptedListener {
	l := &scriptedListener{conns: make(chan net.Conn), failures: make(chan error, 10), served: make(chan error, 1)}
	go func() { l.served <- s.Serve(l) }()
	synctest.Wait()
	return l
}

func (l *scriptedListener) Addr() net.Addr { return new(net.TCPAddr) }

func (l *scriptedListener) Accept() (net.Conn, error) {
	select {
	case conn := <-l.conns:
		return conn, nil
	case err := <-l.failures:
		return nil, err
	}
}

func (l *scriptedListener) Close() error {
	l.closes.Add(1)
	return l.closeErr
}

func (l *scriptedListener) dial() net.Conn {
	client, accepted := net.Pipe()
	l.conns <- accepted
	return client
}

// fail makes Accept return err, and returns the result of Serve.
func (l *scriptedListener) fail(err error) error {
	l.failures <- err
	return <-l.served
}

var errBrokenListener = errors.New("the listener is broken")

func TestServeReturnsOnlyAnUnexpectedFailure(t *testing.T) {
	for name, test := range map[string]struct {
		isClosed      bool
		failure, want error
	}{
		"unknown":        {failure: errBrokenListener, want: errBrokenListener},
		"not temporary":  {failure: syscall.EINVAL, want: syscall.EINVAL},
		"closed by hand": {failure: net.ErrClosed},
		"after Close":    {isClosed: true, failure: errBrokenListener},
	} {
		RunInBubble(t, name, func(t *testing.T) {
			s := new(kapi.Server)
			l := serveScripted(s)
			if test.isClosed {
				s.Close()
			}

			WantError(t, l.fail(test.failure), test.want)
		})
	}
}

func TestServePausesAfterATemporaryFailure(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, start := serveScripted(&kapi.Server{Log: func(error) {}}), time.Now()

		l.failures <- syscall.EMFILE
		l.fail(net.ErrClosed)

		if time.Since(start) == 0 {
			t.Error("the server has tried again at once")
		}
	})
}

func TestListenerIsClosedOnceAndOnlyWhileItIsServed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(kapi.Server)
		ended, served := serveScripted(s), serveScripted(s)
		ended.fail(errBrokenListener)

		s.Close()
		late := serveScripted(s)
		s.Close()

		got := [...]int32{ended.closes.Load(), served.closes.Load(), late.closes.Load()}
		if want := [...]int32{0, 1, 1}; got != want {
			t.Errorf("the ended, the served and the late listener are closed %v times, want %v", got, want)
		}
		WantError(t, served.fail(errBrokenListener), nil)
		WantError(t, late.fail(errBrokenListener), nil)
	})
}

func TestStoppingReportsAListenerThatFailsToClose(t *testing.T) {
	for name, stop := range map[string]func(*kapi.Server) error{
		"Close":    (*kapi.Server).Close,
		"Shutdown": func(s *kapi.Server) error { return s.Shutdown(context.Background()) },
	} {
		RunInBubble(t, name, func(t *testing.T) {
			for closeErr, want := range map[error]error{errBrokenListener: errBrokenListener, net.ErrClosed: nil} {
				s := new(kapi.Server)
				l := serveScripted(s)
				l.closeErr = closeErr

				WantError(t, stop(s), want)
				l.fail(net.ErrClosed)
			}
		})
	}
}

func TestConnectionThatIsAcceptedDuringCloseIsNotServed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(kapi.Server)
		l := serveScripted(s)
		defer l.fail(net.ErrClosed)

		s.Close()
		_, err := l.dial().Write(RequestFrameOf(kafka.NewApiVersionsRequest(), 0))

		WantError(t, err, io.ErrClosedPipe)
	})
}

// A disconnect would not cancel the context of such a request.
func TestCloseCancelsProduceWithoutAcksAndServesNoMore(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var started, canceled atomic.Int32
		s := &kapi.Server{Log: func(error) {}}
		kapi.HandleContext(s, func(ctx context.Context, h *Header, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
			started.Add(1)
			<-ctx.Done()
			canceled.Add(1)
			return AcknowledgeAll(h, req, resp)
		})
		l := serveScripted(s)
		defer l.fail(net.ErrClosed)
		Must(l.dial().Write(append(produceWithoutAcks(), produceWithoutAcks()...)))
		synctest.Wait()

		s.Close()

		if synctest.Wait(); started.Load() != 1 || canceled.Load() != 1 {
			t.Errorf("%d requests have started and %d are canceled, want 1 and 1", started.Load(), canceled.Load())
		}
	})
}

func TestAddrOfStartTakesPrecedenceOverServe(t *testing.T) {
	s := new(kapi.Server)
	WantError(t, s.Start("127.0.0.1:0"), nil)
	defer s.Close()
	want := s.Addr()
	other := &scriptedListener{failures: make(chan error, 1)}
	other.failures <- net.ErrClosed

	WantError(t, s.Serve(other), nil)

	if got := s.Addr(); got != want {
		t.Errorf("Addr() = %v, want %v", got, want)
	}
}

func TestCloseDisconnectsAClientWhoseHandlerIsRunning(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &kapi.Server{Log: func(error) {}}
		kapi.Handle(s, func(*Header, *kafka.HeartbeatRequest, *kafka.HeartbeatResponse) error {
			time.Sleep(time.Minute)
			return nil
		})
		l := serveScripted(s)
		defer l.fail(net.ErrClosed)
		conn := l.dial()
		Must(conn.Write(RequestFrameOf(Heartbeat, 0)))
		synctest.Wait()

		s.Close()

		WantError(t, ErrOf(conn.Read(make([]byte, 1))), io.EOF)
		time.Sleep(time.Minute)
	})
}
