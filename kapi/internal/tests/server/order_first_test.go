package server_test

import (
	"testing"
	"testing/synctest"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// newProducer is too large for an ID from a counter.
const newProducer = 1 << 40

// A newNode is a server that has no batch of newProducer.
type newNode struct {
	*kapi.Server
	t      *testing.T
	stored []int32 // the sequence numbers that its handler has got
}

func startNewNode(t *testing.T, brokers int) *newNode {
	s := new(kapi.Server)
	n := &newNode{Server: s, t: t}
	kapi.Handle(s, func(_ *Header, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
		n.stored = append(n.stored, sequenceIn(req))
		OnlyResult(resp).BaseOffset = int64(2 * len(n.stored))
		return nil
	})
	kapi.Handle(s, func(_ *Header, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		for id := range int32(brokers) {
			resp.Brokers = append(resp.Brokers, kafka.MetadataResponseBroker{NodeId: id, Host: "memory", Port: 1 + id})
		}
		return nil
	})
	kapi.Handle(s, func(_ *Header, _ *kafka.InitProducerIdRequest, resp *kafka.InitProducerIdResponse) error {
		resp.ProducerId = newProducer
		return nil
	})
	return n
}

// connect asks for the brokers, as clients do.
func (n *newNode) connect() *PipeClient {
	c := NewPipeClient(n.t, n.Server)
	c.Exchange(kafka.NewMetadataRequest(), 12)
	return c
}

// restore passes a batch of another producer.
func (n *newNode) restore() {
	n.Restore("orders", kwire.UUID{}, 0, 0, requestAt(1, 2, 0, "other").TopicData[0].PartitionData[0].Records)
}

func (n *newNode) takeOver() {
	n.connect()
	n.restore()
}

// sendBatches sends batches of newProducer, with two records each, and returns their codes.
func sendBatches(c *PipeClient, sequences ...int32) []kerror.Code {
	for _, sequence := range sequences {
		c.Post(RequestFrameOf(requestAt(1, newProducer, sequence, "new"), 9))
	}
	return c.ProduceCodes(len(sequences))
}

// A refusal can make KafkaJS store records twice, and fails the calls of a producer that resends on other connections.
func TestUnknownProducerIsServedAtOnce(t *testing.T) {
	for name, test := range map[string]struct {
		brokers int
		before  func(*newNode)
	}{
		"single node without a log":   {1, func(*newNode) {}},
		"single node restores first":  {1, (*newNode).restore},
		"single node restores late":   {1, (*newNode).takeOver},
		"single node gave out the ID": {1, func(n *newNode) { n.connect().Exchange(kafka.NewInitProducerIdRequest(), 4) }},
		"restart among several":       {2, (*newNode).restore},
		"takeover":                    {2, (*newNode).takeOver},
		"log is emptied after a takeover": {2, func(n *newNode) {
			n.takeOver()
			sendBatches(n.connect(), 0)
			n.Restore("orders", kwire.UUID{}, 0, 0, nil)
		}},
	} {
		RunInBubble(t, name, func(t *testing.T) {
			n := startNewNode(t, test.brokers)
			test.before(n)

			codes := sendBatches(n.connect(), 6)

			if codes[0] != kerror.None {
				t.Errorf("the batch has failed with %v", codes[0])
			}
		})
	}
}

// The node has forgotten the producer, which loses both responses with its connection. franz-go can then start the next one
// with the later batch. A server that had refused the first two would store that one first.
func TestUnknownProducerKeepsItsOrderAcrossConnections(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := startNewNode(t, 2)
		n.takeOver()

		sendBatches(n.connect(), 6, 8)
		sendBatches(n.connect(), 8, 6, 8)

		if diff := cmp.Diff([]int32{6, 8}, n.stored); diff != "" {
			t.Errorf("stored batches (-want +got):\n%s", diff)
		}
	})
}
