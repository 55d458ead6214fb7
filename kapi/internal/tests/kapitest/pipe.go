package kapitest

import (
	"context"
	"encoding/binary"
	"io"
	"net"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// PipeTo returns a dial function to server.
func PipeTo(server *kapi.Server) func(context.Context, string) (net.Conn, error) {
	return func(context.Context, string) (net.Conn, error) {
		near, far := net.Pipe()
		go func() {
			defer far.Close()
			server.ServeConn(far)
		}()
		return near, nil
	}
}

func NameOneBroker(_ *Header, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
	b := kwire.Add(&resp.Brokers)
	b.NodeId, b.Host, b.Port = 1, "memory", 1
	return nil
}

// NewPipedBroker returns a broker that names itself as node 1, and acknowledges Produce.
func NewPipedBroker() *kapi.Server {
	broker := new(kapi.Server)
	LogOf(broker)
	kapi.Handle(broker, AcknowledgeAll)
	kapi.Handle(broker, NameOneBroker)
	kapi.Handle(broker, func(*Header, *kafka.ListGroupsRequest, *kafka.ListGroupsResponse) error { return nil })
	return broker
}

// A PipeClient pipelines raw requests to a server over net.Pipe, so that a test can use synctest.
type PipeClient struct {
	net.Conn
	outbox chan []byte
	Ended  chan struct{} // closed once the server has ended the connection
}

func NewPipeClient(t *testing.T, s *kapi.Server) *PipeClient {
	ours, theirs := net.Pipe()
	c := &PipeClient{Conn: ours, outbox: make(chan []byte, 100), Ended: make(chan struct{})}
	go func() {
		defer close(c.Ended)
		defer theirs.Close()
		s.ServeConn(theirs)
	}()
	go func() {
		for data := range c.outbox {
			ours.Write(data)
		}
	}()
	t.Cleanup(func() {
		close(c.outbox)
		ours.Close()
		<-c.Ended
	})
	return c
}

// Post sends data without waiting for the server to read it.
func (c *PipeClient) Post(data ...[]byte) {
	for _, d := range data {
		c.outbox <- d
	}
}

// Receive reports whether a response has arrived before the connection has ended.
func (c *PipeClient) Receive(resp kwire.Message, version int16) bool {
	frame, err := kwire.ReadFrame(c, nil, kwire.MaxLen)
	if err == nil {
		Must(kafka.DecodeResponse(frame, resp, version))
	}
	return err == nil
}

func (c *PipeClient) Exchange(req kwire.Message, version int16) (resp kwire.Message, isServed bool) {
	c.Post(RequestFrameOf(req, version))
	resp = Must(kafka.NewResponse(kafka.Key(req.Info().APIKey)))
	return resp, c.Receive(resp, version)
}

// ClosedCode stands for a closed connection among the codes of Produce.
const ClosedCode = kerror.NetworkException

// ProduceCodes reads n responses to requests from sequencedFrame.
func (c *PipeClient) ProduceCodes(n int) (codes []kerror.Code) {
	for range n {
		code, resp := ClosedCode, kafka.NewProduceResponse()
		if c.Receive(resp, 9) {
			code = OnlyResult(resp).ErrorCode
		}
		codes = append(codes, code)
	}
	return codes
}

// HasEnded needs a synctest bubble.
func (c *PipeClient) HasEnded() bool {
	synctest.Wait()
	select {
	case <-c.Ended:
		return true
	default:
		return false
	}
}

func (c *PipeClient) DiscardResponses() { go io.Copy(io.Discard, c) }

func (c *PipeClient) PostBare(token string) {
	c.Post(append(binary.BigEndian.AppendUint32(nil, uint32(len(token))), token...))
}

func (c *PipeClient) ExchangeBare(token []byte) ([]byte, error) {
	c.PostBare(string(token))
	return kwire.ReadFrame(c, nil, 1<<20)
}

// Trickle sends a frame in steps, with a pause after each.
func (c *PipeClient) Trickle(frame []byte, step int, pause time.Duration) {
	for part := range slices.Chunk(frame, step) {
		if _, err := c.Write(part); err != nil {
			return
		}
		time.Sleep(pause)
	}
}
