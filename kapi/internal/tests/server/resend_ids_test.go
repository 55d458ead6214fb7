package server_test

import (
	"testing"
	"testing/synctest"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// This file tests how the IDs that a handler gives out affect what counts as a resend.

// issue lets a client on a new connection obtain a producer ID.
func (s *storingServer) issue(t *testing.T, id int64) *PipeClient {
	kapi.Handle(&s.Server, func(_ *Header, _ *kafka.InitProducerIdRequest, resp *kafka.InitProducerIdResponse) error {
		resp.ProducerId, resp.ProducerEpoch = id, 0
		return nil
	})
	c := NewPipeClient(t, &s.Server)
	c.Exchange(kafka.NewInitProducerIdRequest(), 4)
	return c
}

// requestAt returns a request with a batch of two records that have the same time and value.
func requestAt(timestamp, producer int64, sequence int32, value string) *kafka.ProduceRequest {
	req, record := SequencedRequest(-1, 0, 1), records.Record{Timestamp: timestamp, Value: []byte(value)}
	options := &records.BuilderOptions{Producer: &records.Producer{ID: producer, BaseSequence: sequence}}
	req.TopicData[0].PartitionData[0].Records = Must(records.Build(options, record, record))
	return req
}

// KafkaJS reads the clock for each attempt. But with a counter, a producer from before a restart can have the
// ID of a new one, and only the time tells their equal records apart.
func TestBatchWithANewTimeIsAResendUnlessIDsAreSmall(t *testing.T) {
	for name, test := range map[string]struct {
		issued []int64
		value  string
		want   []int32
	}{
		"ID from another node": {nil, "pear", []int32{0}},
		"large ID":             {[]int64{1 << 32}, "pear", []int32{0}},
		"other value":          {[]int64{1 << 32}, "plum", []int32{0, 0}},
		"small ID":             {[]int64{1<<32 - 1}, "pear", []int32{0, 0}},
		"earlier small ID":     {[]int64{1, 1 << 32}, "pear", []int32{0, 0}},
	} {
		RunInBubble(t, name, func(t *testing.T) {
			s, id := newStoringServer(noDelay), int64(7)
			for _, id = range test.issued {
				s.issue(t, id)
			}
			s.produce(t, requestAt(1_800_000_000_000, id, 0, "pear"), 9)

			got := s.produce(t, requestAt(1_800_000_000_400, id, 0, test.value), 9)

			s.want(t, test.want...)
			if want := int64(len(test.want) - 1); got.ErrorCode != kerror.None || got.BaseOffset != want {
				t.Errorf("got %+v, want the offset %d", got, want)
			}
		})
	}
}

func TestFirstBatchOfANewOwnerOfARestoredIDIsStoredOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, req := newStoringServer(noDelay), requestAt(1000, 1, 0, "tick")
		s.Restore("orders", kwire.UUID{1}, 0, 42, req.TopicData[0].PartitionData[0].Records)
		s.issue(t, 1)

		for range 2 {
			s.produce(t, req, 9)
		}

		s.want(t, 0)
	})
}

// One producer has outlived a restart, and a counter has given its ID to the other. At first, each looks
// like the other's abandoned connection.
func TestTwoOwnersOfAnIDDoNotDisconnectEachOtherForever(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newStoringServer(noDelay)
		old := NewPipeClient(t, &s.Server)
		old.Exchange(requestAt(1000, 1, 498, "pear"), 9)
		conns, failures := []*PipeClient{old, s.issue(t, 1)}, 0

		for round := range int32(20) {
			for i, start := range []int32{500, 0} {
				for ; failures < 100; failures++ {
					resp, isServed := conns[i].Exchange(requestAt(1000, 1, start+2*round, "pear"), 9)
					if !isServed {
						conns[i] = NewPipeClient(t, &s.Server)
					} else if kapi.Err(resp) == nil {
						break
					}
				}
			}
		}

		if failures > 4 || len(s.stored) != 41 {
			t.Errorf("of 41 batches, %d are stored, after %d refusals and closed connections", len(s.stored), failures)
		}
	})
}
