package server_test

import (
	"testing"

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
	t *testing.T
}

func startNewNode(t *testing.T, brokers int) newNode {
	s := new(kapi.Server)
	kapi.Handle(s, AcknowledgeAll)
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
	return newNode{s, t}
}

// connect asks for the brokers, as clients do.
func (n newNode) connect() *PipeClient {
	c := NewPipeClient(n.t, n.Server)
	c.Exchange(kafka.NewMetadataRequest(), 12)
	return c
}

// restore passes a batch of another producer.
func (n newNode) restore() {
	n.Restore("orders", kwire.UUID{}, 0, 0, requestAt(1, 2, 0, "other").TopicData[0].PartitionData[0].Records)
}

// send sends a batch of newProducer, with two records, on a new connection.
func (n newNode) send(sequence int32) kerror.Code {
	c := n.connect()
	c.Post(RequestFrameOf(requestAt(1, newProducer, sequence, "new"), 9))
	return c.ProduceCodes(1)[0]
}

func (n newNode) takeOver() {
	n.connect()
	n.restore()
}

// A refusal can make KafkaJS store records twice, so only a node among several, after a takeover, may refuse.
func TestUnknownProducerIsRefusedOnlyAfterATakeover(t *testing.T) {
	const served, refused = kerror.None, kerror.NotEnoughReplicas
	for name, test := range map[string]struct {
		brokers   int
		before    func(newNode)
		sequences []int32
		want      []kerror.Code
	}{
		"first batch is overtaken":   {2, newNode.takeOver, []int32{2, 0, 2}, []kerror.Code{refused, served, served}},
		"producer has been idle":     {2, newNode.takeOver, []int32{7, 7}, []kerror.Code{refused, served}},
		"restart among several":      {2, newNode.restore, []int32{7}, []kerror.Code{served}},
		"single node without a log":  {1, func(newNode) {}, []int32{7}, []kerror.Code{served}},
		"single node restores first": {1, newNode.restore, []int32{7}, []kerror.Code{served}},
		"single node restores late":  {1, newNode.takeOver, []int32{7}, []kerror.Code{served}},
		"single node gave out the ID": {
			brokers:   1,
			before:    func(n newNode) { n.connect().Exchange(kafka.NewInitProducerIdRequest(), 4) },
			sequences: []int32{7},
			want:      []kerror.Code{served},
		},
		"log is emptied": {
			brokers: 2,
			before: func(n newNode) {
				n.takeOver()
				n.send(0)
				n.Restore("orders", kwire.UUID{}, 0, 0, nil)
			},
			sequences: []int32{7},
			want:      []kerror.Code{served},
		},
	} {
		RunInBubble(t, name, func(t *testing.T) {
			n := startNewNode(t, test.brokers)
			test.before(n)

			var got []kerror.Code
			for _, sequence := range test.sequences {
				got = append(got, n.send(sequence))
			}

			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Errorf("codes (-want +got):\n%s", diff)
			}
		})
	}
}
