package server_test

import (
	"math"
	"slices"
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
	t        *testing.T
	brokers  int
	code     kerror.Code // that its handler gives a batch
	listings int         // the calls of its handler for Metadata
	stored   []int32     // the sequence numbers that its handler has got
}

func startNewNode(t *testing.T, brokers int) *newNode {
	s := new(kapi.Server)
	n := &newNode{Server: s, t: t, brokers: brokers}
	kapi.Handle(s, func(_ *Header, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
		n.stored = append(n.stored, sequenceIn(req))
		OnlyResult(resp).BaseOffset = int64(2 * len(n.stored))
		OnlyResult(resp).ErrorCode = n.code
		return nil
	})
	kapi.Handle(s, func(_ *Header, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		n.listings++
		resp.Brokers = listOfBrokers(n.brokers)
		return nil
	})
	kapi.Handle(s, func(_ *Header, _ *kafka.InitProducerIdRequest, resp *kafka.InitProducerIdResponse) error {
		resp.ProducerId = newProducer
		return nil
	})
	return n
}

func listOfBrokers(count int) (brokers []kafka.MetadataResponseBroker) {
	for id := range int32(count) {
		brokers = append(brokers, kafka.MetadataResponseBroker{NodeId: id, Host: "memory", Port: 1 + id})
	}
	return brokers
}

func batchOfAnotherProducer() []byte {
	return requestAt(1, 2, 0, "other").TopicData[0].PartitionData[0].Records
}

// connect asks for the brokers, as clients do.
func (n *newNode) connect() *PipeClient {
	c := NewPipeClient(n.t, n.Server)
	c.Exchange(kafka.NewMetadataRequest(), 12)
	return c
}

func (n *newNode) restore() { n.Restore("orders", kwire.UUID{}, 0, 0, batchOfAnotherProducer()) }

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

// A refusal pauses franz-go, and no batch can be at another node.
func TestUnknownProducerIsServedAtOnce(t *testing.T) {
	for name, test := range map[string]struct {
		brokers int
		before  func(*newNode)
	}{
		"single node without a log":   {1, func(*newNode) {}},
		"single node restores first":  {1, (*newNode).restore},
		"single node restores late":   {1, (*newNode).takeOver},
		"single node gave out the ID": {1, func(n *newNode) { n.connect().Exchange(kafka.NewInitProducerIdRequest(), 4) }},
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

// Each list of numbers has its own connection. A batch has two records.
func TestUnknownProducerAmongSeveralNodes(t *testing.T) {
	for name, test := range map[string]struct {
		sent   [][]int32
		stored []int32
	}{
		"starts at 0":                     {[][]int32{{0, 2}}, []int32{0, 2}},
		"first batch is elsewhere":        {[][]int32{{2, 4, 0, 2, 4}}, []int32{0, 2, 4}},
		"resends":                         {[][]int32{{6, 8, 6, 8}}, []int32{6, 8}},
		"resends on another connection":   {[][]int32{{6}, {6}}, []int32{6}},
		"resends a lower number":          {[][]int32{{8}, {6}, {8}, {6}}, []int32{6}},
		"starts twice with a later batch": {[][]int32{{6, 8}, {8}, {8, 6, 8}}, []int32{6, 8}},
		"resends in any order":            {[][]int32{{10, 8, 12, 10, 8}}, []int32{10, 8}},
		"skips a refused batch once":      {[][]int32{{6, 8, 8, 6, 6, 8}}, []int32{6, 8}},
		"skips it on two connections":     {[][]int32{{6, 8, 8}, {8, 6, 8}}, []int32{6, 8}},
		"refused batch is stored by peer": {[][]int32{{6, 8, 8, 8}}, []int32{8}},
		"rest is resent in any order":     {[][]int32{{6, 10, 8, 12, 10, 8}}, []int32{10, 8}},
	} {
		RunInBubble(t, name, func(t *testing.T) {
			n := startNewNode(t, 2)

			for _, sequences := range test.sent {
				sendBatches(n.connect(), sequences...)
			}

			if diff := cmp.Diff(test.stored, n.stored); diff != "" {
				t.Errorf("stored batches (-want +got):\n%s", diff)
			}
		})
	}
}

// Platformatic's client resends each batch on a timer of its own, so the lowest number need not come first.
func TestUnknownProducerThatResendsInAnyOrderGetsThrough(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := startNewNode(t, 2)
		c, open := n.connect(), []int32{18, 12, 20}

		for range 10 {
			open = slices.DeleteFunc(open, func(sequence int32) bool { return sendBatches(c, sequence)[0] == kerror.None })
		}

		if diff := cmp.Diff([]int32{12, 18, 20}, slices.Sorted(slices.Values(n.stored))); diff != "" {
			t.Errorf("stored batches (-want +got):\n%s", diff)
		}
	})
}

// That handler may wait for its storage, or panic at a request that no client sends.
func TestUnknownProducerDoesNotDependOnTheHandlerForMetadata(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := startNewNode(t, 1)

		codes := sendBatches(NewPipeClient(t, n.Server), 6, 6)

		if diff := cmp.Diff([]kerror.Code{kerror.NotEnoughReplicas, kerror.None}, codes); diff != "" {
			t.Errorf("codes (-want +got):\n%s", diff)
		}
		if n.listings > 0 {
			t.Errorf("the server has called the handler %d times", n.listings)
		}
	})
}

// The server keeps no receipt for DUPLICATE_SEQUENCE_NUMBER. Each list of numbers has its own connection,
// and the handler gives that code to the batches of the first.
func TestUnknownProducerGoesOnAfterItsHandlerReportsADuplicate(t *testing.T) {
	for name, test := range map[string]struct {
		duplicates, next []int32
		handled          []int32
	}{
		"starts at 0":                 {[]int32{0, 2}, []int32{4}, []int32{0, 2, 4}},
		"was refused":                 {[]int32{6, 6, 8}, []int32{10}, []int32{6, 8, 10}},
		"goes on with a later batch":  {[]int32{6, 8, 10, 6}, []int32{10, 8, 10}, []int32{6, 8, 10}},
		"resends the duplicate again": {[]int32{6, 6}, []int32{6, 8, 6, 8}, []int32{6, 6, 8}},
		"numbers wrap around":         {[]int32{math.MaxInt32, math.MaxInt32}, []int32{1}, []int32{math.MaxInt32, 1}},
	} {
		RunInBubble(t, name, func(t *testing.T) {
			n := startNewNode(t, 2)

			n.code = kerror.DuplicateSequenceNumber
			sendBatches(n.connect(), test.duplicates...)
			n.code = kerror.None
			sendBatches(n.connect(), test.next...)

			if diff := cmp.Diff(test.handled, n.stored); diff != "" {
				t.Errorf("batches that the handler has got (-want +got):\n%s", diff)
			}
		})
	}
}

func TestNodeWithoutAHandlerForMetadataHasNoPeers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(kapi.Server)
		kapi.Handle(s, AcknowledgeAll)

		codes := sendBatches(NewPipeClient(t, s), 6)

		if codes[0] != kerror.None {
			t.Errorf("the batch has failed with %v", codes[0])
		}
	})
}

// A node can take over a partition before any client has asked it for the brokers.
func TestNodeThatHasListedNoBrokerMayHavePeers(t *testing.T) {
	for _, brokers := range []int{1, 2} {
		synctest.Test(t, func(t *testing.T) {
			n := startNewNode(t, brokers)

			if sendBatches(NewPipeClient(t, n.Server), 6, 8); len(n.stored) > 0 {
				t.Fatalf("stored %v at once", n.stored)
			}
			sendBatches(n.connect(), 8, 6, 8) // the refusal still counts if the node turns out to be alone

			if diff := cmp.Diff([]int32{6, 8}, n.stored); diff != "" {
				t.Errorf("stored batches with %d brokers (-want +got):\n%s", brokers, diff)
			}
		})
	}
}

// A node may list only itself while the others are down.
func TestNodeThatHasListedPeersKeepsThem(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := startNewNode(t, 1)
		for _, n.brokers = range []int{1, 2, 1} {
			n.connect()
		}

		if sendBatches(n.connect(), 6); len(n.stored) > 0 {
			t.Error("the batch was stored at once")
		}
	})
}

// KafkaJS has no version above 7, and can store records twice after a refusal.
func TestUnknownProducerIsRefusedFromVersion8(t *testing.T) {
	for version, want := range map[int16]int{7: 1, 8: 0} {
		synctest.Test(t, func(t *testing.T) {
			n := startNewNode(t, 2)

			n.connect().Exchange(requestAt(1, newProducer, 6, "new"), version)

			if len(n.stored) != want {
				t.Errorf("version %d has stored %d batches, want %d", version, len(n.stored), want)
			}
		})
	}
}

// The node has forgotten the producer, which loses both responses with its connection. franz-go can then start the next one
// with the later batch. A server that served any refused batch would store that one first.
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
