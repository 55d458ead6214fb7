package kapi_test

import (
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// budgetedServer acknowledges Produce, responds to Metadata, and lets each Fetch wait for its MaxWaitMs.
func budgetedServer(budget int64) (*kapi.Server, *serverLog) {
	s := &kapi.Server{MemoryBudget: budget}
	kapi.Handle(s, acknowledgeAll)
	kapi.Handle(s, func(*header, *kafka.MetadataRequest, *kafka.MetadataResponse) error { return nil })
	kapi.Handle(s, func(_ *header, req *kafka.FetchRequest, _ *kafka.FetchResponse) error {
		time.Sleep(time.Duration(req.MaxWaitMs) * time.Millisecond)
		return nil
	})
	return s, logOf(s)
}

// trickle sends a frame in steps, with a pause after each.
func (c *pipeClient) trickle(frame []byte, step int, pause time.Duration) {
	for part := range slices.Chunk(frame, step) {
		if _, err := c.Write(part); err != nil {
			return
		}
		time.Sleep(pause)
	}
}

// wantProduced sends a large Produce request, which must be acknowledged within a time.
func wantProduced(t *testing.T, c *pipeClient, within time.Duration) {
	t.Helper()
	start := time.Now()
	c.post(largeProduce())
	wantCodes(t, c.produceCodes(1), kerror.None)
	if waited := time.Since(start); waited > within {
		t.Errorf("the producer has waited %v, want at most %v", waited, within)
	}
}

func TestBusyConsumerDoesNotStopProducers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, logged := budgetedServer(16 << 20)
		consumer, frame := newPipeClient(t, s), largeProduce()
		consumer.post(longPollOf(5000, 0))
		synctest.Wait()

		var producers sync.WaitGroup
		for range 12 { // three times the pool of frames
			c := newPipeClient(t, s)
			producers.Go(func() {
				c.trickle(frame, len(frame)-1, 2*time.Second)
				wantCodes(t, c.produceCodes(1), kerror.None)
			})
		}
		producers.Wait()

		if !consumer.receive(kafka.NewFetchResponse(), 12) {
			t.Error("the consumer is disconnected, although nobody has needed its share")
		}
		logged.want(t)
	})
}

func TestUnreadResponseDoesNotKeepTheBudget(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, logged := budgetedServer(16 << 20)
		costly := metadataOf(20_000, "t") // more than the pool of decoded requests
		newPipeClient(t, s).post(requestFrameOf(costly, 9))
		synctest.Wait()

		wantProduced(t, newPipeClient(t, s), 0)
		start := time.Now()
		_, isServed := newPipeClient(t, s).exchange(costly, 9)

		if waited := time.Since(start); !isServed || waited > 5*time.Second {
			t.Errorf("the next costly request is served = %t after %v, want that within 5s", isServed, waited)
		}
		synctest.Wait()
		logged.want(t, "less than 1 MiB")
	})
}

// The unread response has only a share of the frames, but the request behind it has one for decoding.
func TestUnreadResponseDoesNotKeepTheSharesOfLaterRequests(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, _ := budgetedServer(8 << 20)
		kapi.Handle(s, func(h *header, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
			return kapi.Later(func(error) error { return acknowledgeAll(h, req, resp) })
		})
		costly := sequencedRequest(-1, 1, 1)
		for i := range int32(5000) {
			kwire.Add(&costly.TopicData[0].PartitionData).Index = i + 1
		}
		newPipeClient(t, s).post(sequencedFrame(0), requestFrameOf(costly, 9))
		synctest.Wait()

		if _, isServed := newPipeClient(t, s).exchange(metadataOf(5000, "t"), 9); !isServed {
			t.Error("another client's costly request is not served")
		}
	})
}

func TestSlowSendersDoNotKeepTheBudget(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, _ := budgetedServer(32 << 20)
		frame := repeatableFrame(8<<20 - 1000)
		var senders sync.WaitGroup
		defer senders.Wait()
		for range 2 {
			c := newPipeClient(t, s)
			senders.Go(func() { c.trickle(frame, 1_200_000, 10*time.Second) })
		}
		time.Sleep(2 * time.Second)

		wantProduced(t, newPipeClient(t, s), 3*time.Second)
	})
}

// Each takes 17 seconds for its request, and keeps the others waiting meanwhile.
func TestSteadySendersKeepTheirConnections(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, logged := budgetedServer(8 << 20)
		frame := repeatableFrame(7_000_000)

		var senders sync.WaitGroup
		for range 3 {
			c := newPipeClient(t, s)
			senders.Go(func() {
				c.trickle(frame, 40_000, 100*time.Millisecond)
				wantCodes(t, c.produceCodes(1), kerror.None)
			})
		}
		senders.Wait()

		logged.want(t)
	})
}

func TestProducerDoesNotWaitInLineWithLongPolls(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, _ := budgetedServer(16 << 20)
		for range 4 { // there is room for one
			consumer := newPipeClient(t, s)
			consumer.post(longPollOf(5000, 5*time.Second))
			consumer.discardResponses()
		}
		synctest.Wait()

		wantProduced(t, newPipeClient(t, s), 0)
	})
}

func TestLongPollOfShareFetchDoesNotKeepTheBudget(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, _ := budgetedServer(8 << 20)
		kapi.Handle(s, func(_ *header, req *kafka.ShareFetchRequest, _ *kafka.ShareFetchResponse) error {
			time.Sleep(time.Duration(req.MaxWaitMs) * time.Millisecond)
			return nil
		})
		req := kafka.NewShareFetchRequest()
		req.MaxWaitMs = 60_000
		topic := kwire.Add(&req.Topics)
		for i := range int32(5000) {
			kwire.Add(&topic.Partitions).PartitionIndex = i
		}
		consumer := newPipeClient(t, s)
		consumer.post(requestFrameOf(req, 1))
		consumer.discardResponses()
		synctest.Wait()

		if _, isServed := newPipeClient(t, s).exchange(metadataOf(5000, "t"), 9); !isServed {
			t.Error("another client's costly request is not served")
		}
	})
}

func TestIdleTimeoutDecidesWhileNobodyWaits(t *testing.T) {
	for name, test := range map[string]struct {
		timeout time.Duration
		ends    bool
	}{
		"default":  {ends: true},
		"longer":   {timeout: time.Hour},
		"no limit": {timeout: -1},
	} {
		runInBubble(t, name, func(t *testing.T) {
			s, logged := budgetedServer(0)
			s.IdleTimeout = test.timeout
			c := newPipeClient(t, s)

			c.post(largeProduce())

			if time.Sleep(11 * time.Minute); c.hasEnded() != test.ends {
				t.Fatalf("the connection with an unread response has ended = %t", !test.ends)
			}
			if test.ends {
				logged.want(t, "timeout")
			}
		})
	}
}

// franz-go and sarama fill a request up to Kafka's limit of 100 MiB.
func TestDefaultServerAcceptsWhatKafkaAccepts(t *testing.T) {
	const kafkaLimit = 104_857_600
	s, logged := budgetedServer(0)
	req, batch := sequencedRequest(-1, 0, 1), make([]byte, 1_000_000)
	partitions := &req.TopicData[0].PartitionData
	for i := range int32(104) {
		*partitions = append(*partitions, kafka.ProduceRequestPartitionProduceData{Index: i + 1, Records: batch})
	}
	(*partitions)[0].Records = batch[:500_000]
	(*partitions)[0].Records = batch[:500_000+kafkaLimit+4-len(requestFrameOf(req, 9))]
	c := newPipeClient(t, s)

	c.post(requestFrameOf(req, 9), []byte{0x06, 0x40, 0x00, 0x01}) // the size of one more byte

	wantCodes(t, c.produceCodes(2), kerror.None, closedCode)
	logged.want(t, "Server.MaxFrame")
}

// Text costs several times its size, so the room for records is not for it.
func TestDefaultServerRefusesFrameFullOfText(t *testing.T) {
	s, logged := budgetedServer(0)
	name := strings.Repeat("x", 32_000)
	produce := &kafka.ProduceRequest{Acks: 1, TopicData: slices.Repeat([]kafka.ProduceRequestTopicProduceData{{Name: name}}, 2100)}
	metadata := &kafka.MetadataRequest{Topics: slices.Repeat([]kafka.MetadataRequestTopic{{Name: kwire.StringOf(name)}}, 2100)}

	for _, req := range []kwire.Message{produce, metadata} {
		if _, isServed := newPipeClient(t, s).exchange(req, 9); isServed {
			t.Errorf("%s with more than 64 MiB of names is served", req.Info().Name)
		}
	}

	logged.want(t, "Server.MaxFrame", "Server.MaxFrame")
}
