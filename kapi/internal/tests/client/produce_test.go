package client_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

func produceValues(t *testing.T, c *kapi.Cluster, values ...string) int64 {
	t.Helper()
	offset, err := c.Produce(t.Context(), "t", 0, batchOfValues(values...))
	if err != nil {
		t.Fatalf("producing %q: %v", values, err)
	}
	return offset
}

func TestRetryStoresBatchOnce(t *testing.T) {
	for name, failure := range map[string]error{
		"new leader":         kerror.NotLeaderOrFollower.Err(),
		"slow follower":      kerror.RequestTimedOut.Err(),
		"lost connection":    ErrHangUp,
		"shrinking replicas": kerror.NotEnoughReplicasAfterAppend.Err(),
	} {
		t.Run(name, func(t *testing.T) {
			l := newFakeLeader()
			l.afterStore = []error{nil, failure, failure}
			c := l.connect(t, 0)

			offsets := [...]int64{produceValues(t, c, "a", "b"), produceValues(t, c, "c"), produceValues(t, c, "d")}

			l.wantValues(t, "a b c d")
			l.wantRequests(t, kafka.KeyProduce, 5)
			if want := [...]int64{0, 2, 3}; offsets != want {
				t.Errorf("got offsets %v, want %v", offsets, want)
			}
		})
	}
}

func TestDuplicateSequenceNumberAcknowledgesOnlyARetry(t *testing.T) {
	duplicate := kerror.DuplicateSequenceNumber.Err()
	l := newFakeLeader()
	l.afterStore = []error{ErrHangUp, duplicate, duplicate}
	c := l.connect(t, 0)

	WantError(t, ErrOf(c.Produce(t.Context(), "t", 0, batchOfValues("a"))), nil)
	WantError(t, ErrOf(c.Produce(t.Context(), "t", 0, batchOfValues("b"))), duplicate)
}

func TestFailedProduceDoesNotHideTheNextBatch(t *testing.T) {
	l := newFakeLeader()
	l.afterStore = []error{kerror.UnknownServerError.Err()}
	c := l.connect(t, 0)

	WantError(t, ErrOf(c.Produce(t.Context(), "t", 0, batchOfValues("a"))), kerror.UnknownServerError.Err())
	produceValues(t, c, "b")

	l.wantValues(t, "a b")
	l.wantRequests(t, kafka.KeyInitProducerId, 1)
}

// delayProduce makes a call fail before the broker has handled its batch, and returns the batch.
func delayProduce(t *testing.T, l *fakeLeader, c *kapi.Cluster, value string) (delayed records.Batch) {
	t.Helper()
	l.update(func() { l.delayed = &delayed })
	c.Patience = -1
	if _, err := c.Produce(t.Context(), "t", 0, batchOfValues(value)); err == nil {
		t.Fatal("the delayed call has succeeded")
	}
	c.Patience = 0
	return delayed
}

func TestFailedBatchCannotLandBehindTheNext(t *testing.T) {
	l := newFakeLeader()
	c := l.connect(t, 0)
	produceValues(t, c, "a")
	delayed := delayProduce(t, l, c, "b")

	produceValues(t, c, "c")
	l.update(func() { l.storeOnce(delayed) })

	l.wantValues(t, "a c")
}

func TestSeriesOfFailedCallStaysInItsCluster(t *testing.T) {
	l := newFakeLeader()
	c := l.connect(t, 0)
	delayProduce(t, l, c, "old")
	l.recreate("")
	l.update(func() { l.lastID = 0 })
	other := l.connect(t, 0)

	produceValues(t, other, "a")
	produceValues(t, c, "b")
	produceValues(t, other, "c")

	l.wantValues(t, "a b c")
}

// The broker on the next connection learns of the topic only after the call has asked for it.
func TestFenceOutlastsBrokerThatLacksTheTopic(t *testing.T) {
	l := newFakeLeader()
	onLeader(l, func(req *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		l.metadata(req, resp)
		if l.requests[kafka.KeyMetadata] == 3 { // after the lookups of two calls
			resp.Topics[0].ErrorCode, resp.Topics[0].TopicId = kerror.UnknownTopicOrPartition, kwire.UUID{}
		}
		return nil
	})
	c := l.connect(t, 0)
	delayed := delayProduce(t, l, c, "a")

	produceValues(t, c, "b")
	l.update(func() { l.storeOnce(delayed) })

	l.wantValues(t, "b")
}

func TestConcurrentProduceStoresEachBatchOnce(t *testing.T) {
	const callers, calls = 20, 10
	l := newFakeLeader()
	for range 20 {
		l.afterStore = append(l.afterStore, nil, nil, kerror.NotLeaderOrFollower.Err(), nil, nil, ErrHangUp)
	}
	c := l.connect(t, 4)

	acknowledged := make([]string, callers*calls)
	Background(t, callers, func(caller int) {
		for call := range calls {
			value := fmt.Sprint(caller, "-", call)
			offset, err := c.Produce(t.Context(), "t", 0, batchOfValues(value))
			if err != nil || offset >= callers*calls {
				t.Errorf("%s: got offset %d, %v", value, offset, err)
				return
			}
			acknowledged[offset] = value
		}
	})()

	l.wantValues(t, strings.Join(acknowledged, " "))
}

func TestProduceContinuesWhenBrokerForgetsProducer(t *testing.T) {
	for name, forget := range map[string]func(*fakeLeader){
		"truncated log":   func(l *fakeLeader) { l.elect(0) },
		"recreated topic": func(l *fakeLeader) { l.recreate("") },
	} {
		t.Run(name, func(t *testing.T) {
			l := newFakeLeader()
			c := l.connect(t, 0)
			produceValues(t, c, "old")
			forget(l)

			produceValues(t, c, "new")

			l.wantValues(t, "new")
		})
	}
}

// Without a topic ID, Produce writes to a recreated topic, and learns of that only when it retries.
func TestRetryInRecreatedTopicStoresBatchOnce(t *testing.T) {
	for name, test := range map[string]struct {
		failure error
		fails   bool
	}{
		"new leader":      {failure: kerror.NotLeaderOrFollower.Err()},
		"lost connection": {failure: ErrHangUp, fails: true},
	} {
		t.Run(name, func(t *testing.T) {
			l := newFakeLeader()
			c := l.connect(t, 0)
			c.Limits = kapi.Versions{kafka.KeyProduce: {Highest: 11}}
			produceValues(t, c, "old")
			l.recreate("")
			produceValues(t, c, "first")
			l.update(func() { l.afterStore = []error{test.failure} })

			_, err := c.Produce(t.Context(), "t", 0, batchOfValues("pay"))

			if (err != nil) != test.fails {
				t.Errorf("got error %v, want one: %v", err, test.fails)
			}
			l.wantValues(t, "first pay")
		})
	}
}

func TestProduceToBrokerWithOneEpochForAllPartitions(t *testing.T) {
	l := newFakeLeader()
	var latest int16
	onLeader(l, func(req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
		b, _, _ := records.ReadBatch(req.TopicData[0].PartitionData[0].Records, nil)
		if b.ProducerEpoch < latest {
			return kerror.InvalidProducerEpoch.Err()
		}
		latest = b.ProducerEpoch
		if req.TopicData[0].Name == "forbidden" {
			return kerror.TopicAuthorizationFailed.Err()
		}
		return l.produce(req, resp)
	})
	c := l.connect(t, 0)
	c.Limits = kapi.Versions{kafka.KeyProduce: {Highest: 11}} // it has names
	produceValues(t, c, "a")
	for range 5 {
		WantError(t, ErrOf(c.Produce(t.Context(), "forbidden", 0, batchOfValues("x"))), kerror.TopicAuthorizationFailed.Err())
	}

	produceValues(t, c, "b")

	l.wantValues(t, "a b")
	l.wantRequests(t, kafka.KeyProduce, 1+5+2)
}

// A server that is built on records.Log sets no leader epoch.
func TestBatchFromServerWithoutEpochsIsStoredAgain(t *testing.T) {
	source := newFakeLeader()
	var stored []byte
	onLeader(source, func(req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
		stored = bytes.Clone(req.TopicData[0].PartitionData[0].Records)
		return source.produce(req, resp)
	})
	produceValues(t, source.connect(t, 0), "job")
	l := newFakeLeader()
	c := l.connect(t, 0)

	for range 2 {
		Must(c.Produce(t.Context(), "t", 0, stored))
	}

	l.wantValues(t, "job job")
}

// Another cluster at the same address gives out the same producer IDs.
func TestProducerIDsEndWithTheirConnection(t *testing.T) {
	l := newFakeLeader()
	var first atomic.Pointer[net.Conn]
	config := l.config()
	config.Dial = func(ctx context.Context, addr string) (net.Conn, error) {
		conn, err := l.dial(ctx, addr)
		first.CompareAndSwap(nil, &conn)
		return conn, err
	}
	config.Addrs = config.Addrs[:1]
	c := Must(config.Connect(t.Context()))
	defer c.Close()
	produceValues(t, c, "before")

	(*first.Load()).(*networkConn).Conn.Close()
	l.update(func() { l.batches, l.lastID = nil, 0 })
	other := l.connect(t, 0)
	produceValues(t, other, "a")
	produceValues(t, other, "b")
	produceValues(t, c, "c")
	produceValues(t, other, "d")

	l.wantValues(t, "a b c d")
}

func TestFetchedBatchIsStoredAgain(t *testing.T) {
	for name, limits := range map[string]kapi.Versions{
		"with new numbers": nil,
		"without numbers":  {kafka.KeyInitProducerId: {Lowest: 99, Highest: 99}},
	} {
		t.Run(name, func(t *testing.T) {
			l := newFakeLeader()
			l.add("first")
			produceValues(t, l.connect(t, 0), "job")
			c := l.connect(t, 0)
			c.Limits = limits

			Must(c.Produce(t.Context(), "t", 0, Must(c.Reader("t", 0).Fetch(t.Context(), 1))))

			l.wantValues(t, "first job job")
		})
	}
}

func TestProduceKeepsCallersNumbers(t *testing.T) {
	l := newFakeLeader()
	c := l.connect(t, 0)
	b, _, _ := records.ReadBatch(batchOfValues("a"), nil)
	b.ProducerID, b.ProducerEpoch, b.BaseSequence = 77, 0, 0

	for range 2 {
		Must(c.Produce(t.Context(), "t", 0, Must(b.AppendTo(nil))))
	}

	l.wantValues(t, "a")
	l.wantRequests(t, kafka.KeyInitProducerId, 0)
}

// The broker verifies the checksum, which Produce adjusts without reading the records.
func TestNumberedBatchHasValidChecksum(t *testing.T) {
	l := newFakeLeader()
	c := l.connect(t, 0)

	for _, version := range []int16{3, 8, 9, 13} {
		c.Limits = kapi.Versions{kafka.KeyProduce: {Highest: version}}
		for _, size := range []int{0, 1, 2, 3, 255, 4096, 1<<19 - 1} {
			batch := batchOfValues(strings.Repeat("x", size))
			original := bytes.Clone(batch)

			WantError(t, ErrOf(c.Produce(t.Context(), "t", 0, batch)), nil)
			if !bytes.Equal(batch, original) {
				t.Errorf("version %d, size %d: Produce modified the batch", version, size)
			}

			batch[len(batch)-1]++
			WantError(t, ErrOf(c.Produce(t.Context(), "t", 0, batch)), kerror.InvalidRecord.Err())
		}
	}
	l.update(func() {
		if id := l.batches[0].ProducerID; id != 1 {
			t.Errorf("got producer ID %d, want 1", id)
		}
	})
}

func TestProduceWithoutProducerID(t *testing.T) {
	refusing := func(code kerror.Code) *fakeLeader {
		l := newFakeLeader()
		onLeader(l, func(_ *kafka.InitProducerIdRequest, resp *kafka.InitProducerIdResponse) error {
			resp.ProducerId, resp.ErrorCode = -1, code
			return nil
		})
		return l
	}
	lacking := newFakeLeader()
	lacking.network = newNetwork()
	onLeader(lacking, lacking.metadata)
	onLeader(lacking, lacking.produce)

	for name, test := range map[string]struct {
		leader   *fakeLeader
		requests int
	}{
		"no such API":      {lacking, 0},
		"denied":           {refusing(kerror.ClusterAuthorizationFailed), 1},
		"unsupported":      {refusing(kerror.UnsupportedVersion), 1},
		"no ID, no reason": {refusing(kerror.None), 1},
	} {
		t.Run(name, func(t *testing.T) {
			l := test.leader
			l.afterStore = []error{nil, nil, ErrHangUp}
			c := l.connect(t, 0)

			produceValues(t, c, "a")
			produceValues(t, c, "b")
			_, err := c.Produce(t.Context(), "t", 0, batchOfValues("c"))

			if err == nil {
				t.Error("Produce succeeded after a lost connection")
			}
			l.wantValues(t, "a b c")
			l.wantRequests(t, kafka.KeyInitProducerId, test.requests)
		})
	}
}

// Without numbers, each retry after REQUEST_TIMED_OUT would store the batch again.
func TestFailedRequestForProducerIDKeepsIdempotence(t *testing.T) {
	l := newFakeLeader()
	onLeader(l, func(req *kafka.InitProducerIdRequest, resp *kafka.InitProducerIdResponse) error {
		if l.requests[kafka.KeyInitProducerId] == 1 {
			return kerror.UnknownServerError.Err()
		}
		return l.initProducerID(req, resp)
	})
	l.afterStore = []error{kerror.RequestTimedOut.Err()}
	c := l.connect(t, 0)

	WantError(t, ErrOf(c.Produce(t.Context(), "t", 0, batchOfValues("failed"))), kerror.UnknownServerError.Err())
	produceValues(t, c, "once")

	l.wantValues(t, "once")
}

func TestProduceWaitsForProducerID(t *testing.T) {
	l := newFakeLeader()
	failures := []error{kerror.CoordinatorLoadInProgress.Err(), ErrHangUp, kerror.CoordinatorNotAvailable.Err()}
	onLeader(l, func(req *kafka.InitProducerIdRequest, resp *kafka.InitProducerIdResponse) (err error) {
		if len(failures) == 0 {
			return l.initProducerID(req, resp)
		}
		err, failures = failures[0], failures[1:]
		return err
	})
	l.afterStore = []error{ErrHangUp}

	produceValues(t, l.connect(t, 0), "a")

	l.wantValues(t, "a")
}

func TestProduceToTopicThatRefusesNumbers(t *testing.T) {
	for _, code := range []kerror.Code{kerror.UnsupportedForMessageFormat, kerror.ClusterAuthorizationFailed} {
		l := newFakeLeader()
		onLeader(l, func(req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
			if b, _, _ := records.ReadBatch(req.TopicData[0].PartitionData[0].Records, nil); b.ProducerID >= 0 {
				return code.Err()
			}
			return l.produce(req, resp)
		})

		produceValues(t, l.connect(t, 0), "a")

		l.wantValues(t, "a")
	}
}

func TestResultForAnotherPartitionIsAnError(t *testing.T) {
	for name, change := range map[string]func(topic *string, id *kwire.UUID, index *int32){
		"index": func(_ *string, _ *kwire.UUID, index *int32) { *index = 1 },
		"topic": func(topic *string, id *kwire.UUID, _ *int32) { *topic, *id = "u", kwire.UUID{9} },
	} {
		t.Run(name, func(t *testing.T) {
			l := newFakeLeader()
			l.add("a")
			onLeader(l, func(req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
				topic := &resp.Responses[0]
				defer change(&topic.Name, &topic.TopicId, &topic.PartitionResponses[0].Index)
				return l.produce(req, resp)
			})
			onLeader(l, func(req *kafka.FetchRequest, resp *kafka.FetchResponse) error {
				topic := &resp.Responses[0]
				defer change(&topic.Topic, &topic.TopicId, &topic.Partitions[0].PartitionIndex)
				return l.fetch(req, resp)
			})
			onLeader(l, func(req *kafka.ListOffsetsRequest, resp *kafka.ListOffsetsResponse) error {
				topic := &resp.Topics[0]
				defer change(&topic.Name, new(kwire.UUID), &topic.Partitions[0].PartitionIndex)
				return l.listOffsets(req, resp)
			})
			c := l.connect(t, 0)

			_, _, offsetsErr := c.Offsets(t.Context(), "t", 0)
			produceErr := ErrOf(c.Produce(t.Context(), "t", 0, batchOfValues("b")))
			err := errors.Join(offsetsErr, produceErr, ErrOf(c.Reader("t", 0).Fetch(t.Context(), 0)))

			for _, api := range []string{"ListOffsets", "Produce", "Fetch"} {
				WantErrorText(t, err, api+"Response does not contain partition t-0")
			}
		})
	}
}

// The batch has reached no broker before, so the duplicate is not the call's.
func TestUnsentAttemptMakesNoDuplicateAnAcknowledgment(t *testing.T) {
	duplicate := kerror.DuplicateSequenceNumber.Err()
	l := newFakeLeader()
	l.afterStore = []error{nil, duplicate}
	c := l.connect(t, 0)
	produceValues(t, c, "a")
	l.onWrite = failOnce(1)

	_, err := c.Produce(t.Context(), "t", 0, batchOfValues("b"))

	WantError(t, err, duplicate)
}

// addResult adds a result for another partition, or another topic.
func addResult[T, P any](topics *[]T, partitions *[]P, isTopic bool, extra P) {
	if isTopic {
		kwire.Add(topics)
	} else {
		*partitions = append(*partitions, extra)
	}
}

func TestResponseWithASecondResultIsAnError(t *testing.T) {
	for name, isTopic := range map[string]bool{"topic": true, "partition": false} {
		t.Run(name, func(t *testing.T) {
			n := newNetwork()
			on(n, func(_ int32, _ *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
				addResult(&resp.Responses, &resp.Responses[0].PartitionResponses, isTopic, kafka.ProduceResponsePartitionProduceResponse{Index: 1})
				return nil
			})
			on(n, func(_ int32, _ *kafka.FetchRequest, resp *kafka.FetchResponse) error {
				addResult(&resp.Responses, &resp.Responses[0].Partitions, isTopic, kafka.FetchResponsePartitionData{PartitionIndex: 1})
				return nil
			})
			on(n, func(_ int32, _ *kafka.ListOffsetsRequest, resp *kafka.ListOffsetsResponse) error {
				addResult(&resp.Topics, &resp.Topics[0].Partitions, isTopic, kafka.ListOffsetsResponsePartitionResponse{PartitionIndex: 1})
				return nil
			})
			c := n.connect(t, 0)

			_, _, offsetsErr := c.Offsets(t.Context(), "t", 0)
			err := errors.Join(offsetsErr, callProduce(t.Context(), c), callFetch(t.Context(), c))

			for _, api := range []string{"ListOffsets", "Produce", "Fetch"} {
				WantErrorText(t, err, api+"Response does not contain partition t-0")
			}
		})
	}
}

// Kafka rejects an empty one.
func TestProducerIDIsRequestedWithoutTransactionalID(t *testing.T) {
	l := newFakeLeader()
	onLeader(l, func(req *kafka.InitProducerIdRequest, resp *kafka.InitProducerIdResponse) error {
		if req.TransactionalId.Valid {
			t.Errorf("got the transactional ID %q, want null", req.TransactionalId.Value)
		}
		return l.initProducerID(req, resp)
	})

	produceValues(t, l.connect(t, 0), "a")
}

// An error would make the program store the batch again.
func TestRecordErrorWithoutCodeDoesNotFailABatch(t *testing.T) {
	n := newNetwork()
	on(n, func(_ int32, _ *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
		kwire.Add(&resp.Responses[0].PartitionResponses[0].RecordErrors)
		return nil
	})

	WantError(t, callProduce(t.Context(), n.connect(t, 0)), nil)
}
