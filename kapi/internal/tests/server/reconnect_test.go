package server_test

import (
	"errors"
	"io"
	"net"
	"slices"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
)

var errNoStorage = errors.New("the storage is unavailable")

// A reset would discard the responses that are still in transit.
func TestFailureDoesNotResetProducerWithUnreadRequests(t *testing.T) {
	s := &kapi.Server{Log: func(error) {}}
	kapi.Handle(s, func(h *Header, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
		if sequenceIn(req) > 0 {
			return errNoStorage
		}
		return AcknowledgeAll(h, req, resp)
	})
	WantError(t, s.Start("127.0.0.1:0"), nil)
	defer s.Close()
	c := &PipeClient{Conn: Must(net.Dial("tcp", s.Addr().String()))}
	defer c.Close()
	unread := RequestFrameOf(SequencedRequest(-1, 2, 16<<10), 9)

	Must(c.Write(slices.Concat(sequencedFrame(0), sequencedFrame(1), unread)))

	WantCodes(t, c.ProduceCodes(1), kerror.None)
	_, err := c.Read(make([]byte, 1))
	WantError(t, err, io.EOF)
}

// Any other producer may have Acks 0, and must notice the end at once.
func TestOnlyAFailureOfAnIdempotentProducerLingers(t *testing.T) {
	later := kapi.Later(func(error) error { time.Sleep(time.Second); return errNoStorage })
	for name, test := range map[string]struct {
		frame   []byte
		result  error
		lingers bool
	}{
		"in the handler":  {sequencedFrame(0), errNoStorage, true},
		"in Later":        {sequencedFrame(0), later, true},
		"no sequences":    {RepeatableFrame(10), errNoStorage, false},
		"an idle timeout": {sequencedFrame(0), kerror.KafkaStorageError.Err(), false},
	} {
		RunInBubble(t, name, func(t *testing.T) {
			s := &kapi.Server{Log: func(error) {}, IdleTimeout: time.Minute}
			kapi.Handle(s, func(*Header, *kafka.ProduceRequest, *kafka.ProduceResponse) error { return test.result })
			l := serveScripted(s)
			defer l.fail(net.ErrClosed)
			client, accepted := net.Pipe()
			conn := &closeWriteSpy{Conn: accepted}
			l.conns <- conn

			Must(client.Write(test.frame))
			io.Copy(io.Discard, client)

			if conn.isCalled != test.lingers {
				t.Errorf("the server lingers: %t, want %t", conn.isCalled, test.lingers)
			}
		})
	}
}

type closeWriteSpy struct {
	net.Conn
	isCalled bool
}

func (c *closeWriteSpy) CloseWrite() error {
	c.isCalled = true
	return nil
}
