package kapi_test

import (
	"bytes"
	"io"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// A pipeClient pipelines raw requests to a server over net.Pipe, so that a test can use synctest.
type pipeClient struct {
	net.Conn
	outbox chan []byte
	ended  chan struct{} // closed once the server has ended the connection
}

func newPipeClient(t *testing.T, s *kapi.Server) *pipeClient {
	ours, theirs := net.Pipe()
	c := &pipeClient{Conn: ours, outbox: make(chan []byte, 100), ended: make(chan struct{})}
	go func() {
		defer close(c.ended)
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
		<-c.ended
	})
	return c
}

// post sends data without waiting for the server to read it.
func (c *pipeClient) post(data ...[]byte) {
	for _, d := range data {
		c.outbox <- d
	}
}

// receive reports whether a response has arrived before the connection has ended.
func (c *pipeClient) receive(resp kwire.Message, version int16) bool {
	frame, err := kwire.ReadFrame(c, nil, kwire.MaxLen)
	if err == nil {
		must(kafka.DecodeResponse(frame, resp, version))
	}
	return err == nil
}

func (c *pipeClient) exchange(req kwire.Message, version int16) (resp kwire.Message, isServed bool) {
	c.post(requestFrameOf(req, version))
	resp = must(kafka.NewResponse(kafka.Key(req.Info().APIKey)))
	return resp, c.receive(resp, version)
}

// closedCode stands for a closed connection among the codes of Produce.
const closedCode = kerror.NetworkException

// produceCodes reads n responses to requests from sequencedFrame.
func (c *pipeClient) produceCodes(n int) (codes []kerror.Code) {
	for range n {
		code, resp := closedCode, kafka.NewProduceResponse()
		if c.receive(resp, 9) {
			code = onlyResult(resp).ErrorCode
		}
		codes = append(codes, code)
	}
	return codes
}

// hasEnded needs a synctest bubble.
func (c *pipeClient) hasEnded() bool {
	synctest.Wait()
	select {
	case <-c.ended:
		return true
	default:
		return false
	}
}

func (c *pipeClient) discardResponses() { go io.Copy(io.Discard, c) }

func requestFrameOf(req kwire.Message, version int16) []byte {
	return must(kafka.AppendRequest(nil, 1, "test", req, version))
}

// sequencedRequest has one record of an idempotent producer, whose value has the given size.
func sequencedRequest(acks int16, sequence int32, size int) *kafka.ProduceRequest {
	req := kafka.NewProduceRequest()
	req.Acks = acks
	topic := kwire.Add(&req.TopicData)
	topic.Name, topic.TopicId = "orders", kwire.UUID{1}
	options := &records.BuilderOptions{MaxBytes: 64 << 20, Producer: &records.Producer{ID: 1, BaseSequence: sequence}}
	record := records.Record{Timestamp: 1, Value: bytes.Repeat([]byte{1}, size)}
	kwire.Add(&topic.PartitionData).Records = must(records.Build(options, record))
	return req
}

func sequencedFrame(sequence int32) []byte {
	return requestFrameOf(sequencedRequest(-1, sequence, 1), 9)
}

func sequenceIn(req *kafka.ProduceRequest) int32 {
	batch, _, _ := records.ReadBatch(req.TopicData[0].PartitionData[0].Records, nil)
	return batch.BaseSequence
}

func onlyResult(resp *kafka.ProduceResponse) *kafka.ProduceResponsePartitionProduceResponse {
	return &resp.Responses[0].PartitionResponses[0]
}

func acknowledgeAll(_ *header, _ *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
	for _, topic := range resp.Responses {
		for i := range topic.PartitionResponses {
			topic.PartitionResponses[i].BaseOffset = 0
		}
	}
	return nil
}

// A serverLog collects the errors of Server.Log.
type serverLog struct {
	mu     sync.Mutex
	errors []error
}

func logOf(s *kapi.Server) *serverLog {
	l := new(serverLog)
	s.Log = func(err error) {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.errors = append(l.errors, err)
	}
	return l
}

// want checks that each error contains its text, and that there are no others.
func (l *serverLog) want(t *testing.T, texts ...string) {
	t.Helper()
	l.mu.Lock()
	defer l.mu.Unlock()
	matches := len(l.errors) == len(texts)
	for i := 0; matches && i < len(texts); i++ {
		matches = strings.Contains(l.errors[i].Error(), texts[i])
	}
	if !matches {
		t.Errorf("Log got %q, want errors with %q", l.errors, texts)
	}
}

func wantCodes(t *testing.T, got []kerror.Code, want ...kerror.Code) {
	t.Helper()
	if !slices.Equal(got, want) {
		t.Errorf("got the codes %v, want %v", got, want)
	}
}

// runInBubble runs a subtest with synctest.
func runInBubble(t *testing.T, name string, test func(*testing.T)) {
	t.Run(name, func(t *testing.T) { synctest.Test(t, test) })
}
