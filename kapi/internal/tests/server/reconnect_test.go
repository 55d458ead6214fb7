package server_test

import (
	"errors"
	"io"
	"net"
	"slices"
	"testing"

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
