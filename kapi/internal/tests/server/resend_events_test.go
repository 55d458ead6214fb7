package server_test

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// restore tells s that another node has stored the batches of SequencedRequest, each at its sequence number.
func (s *storingServer) restore(sequences ...int32) {
	for _, sequence := range sequences {
		s.Restore("orders", kwire.UUID{1}, 0, int64(sequence), SequencedRequest(-1, sequence, 1).TopicData[0].PartitionData[0].Records)
	}
}

// The request was stuck while another node led the partition.
func TestBatchFromBeforeATakeoverIsNotStoredAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newStoringServer(noDelay)
		stuck := NewPipeClient(t, &s.Server)
		stuck.Exchange(SequencedRequest(-1, 0, 1), 9)
		s.restore(1, 2, 3, 4, 5, 6, 7)

		stuck.Post(sequencedFrame(1))

		WantCodes(t, stuck.ProduceCodes(1), ClosedCode)
		s.want(t, 0)
	})
}

func TestProducerReturnsOnItsOldConnectionAfterATakeover(t *testing.T) {
	const ok, early = kerror.None, kerror.NotEnoughReplicas
	synctest.Test(t, func(t *testing.T) {
		s := newStoringServer(noDelay)
		c := NewPipeClient(t, &s.Server)
		c.Exchange(SequencedRequest(-1, 0, 1), 9)
		s.restore(1, 2)

		c.Post(sequencedFrame(4), sequencedFrame(2), sequencedFrame(3), sequencedFrame(4))

		WantCodes(t, c.ProduceCodes(4), early, ok, ok, ok)
		s.want(t, 0, 3, 4)
	})
}

func TestRestoreIgnoresTheMarkersOfTransactions(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newStoringServer(noDelay)
		marker, _, _ := records.ReadBatch(SequencedRequest(-1, 0, 1).TopicData[0].PartitionData[0].Records, nil)
		marker.BaseSequence = records.NoSequence
		s.restore(7)
		s.Restore("orders", kwire.UUID{1}, 0, 8, Must(marker.AppendTo(nil)))

		got := s.produce(t, SequencedRequest(-1, 8, 1), 9).ErrorCode

		WantCodes(t, []kerror.Code{got}, kerror.None)
	})
}

func TestTruncatedBatchIsStoredAgain(t *testing.T) {
	for name, version := range map[string]int16{"by name": 9, "by ID": 13} {
		RunInBubble(t, name, func(t *testing.T) {
			s := newStoringServer(noDelay)
			s.restore(0, 1, 2)

			s.Restore("orders", kwire.UUID{1}, 0, 1, nil)
			s.Restore("orders", kwire.UUID{1}, 1, 0, nil) // another partition
			for sequence := range int32(3) {
				s.produce(t, SequencedRequest(-1, sequence, 1), version)
			}

			s.want(t, 1, 2)
		})
	}
}

func TestTopicThatIsDeletedByIDHasNoBatches(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, req := newStoringServer(noDelay), kafka.NewDeleteTopicsRequest()
		kapi.Handle(&s.Server, func(*Header, *kafka.DeleteTopicsRequest, *kafka.DeleteTopicsResponse) error { return nil })
		kwire.Add(&req.Topics).TopicId = kwire.UUID{1}
		s.produce(t, SequencedRequest(-1, 0, 1), 9)

		NewPipeClient(t, &s.Server).Exchange(req, 6)
		s.produce(t, SequencedRequest(-1, 0, 1), 9)

		s.want(t, 0, 0)
	})
}

func TestRetriedInitProducerIdIsNoSharedID(t *testing.T) {
	for name, test := range map[string]struct {
		current int64
		codes   []kerror.Code
	}{
		"the response with a new epoch was lost": {1, []kerror.Code{kerror.None, kerror.None}},
		"the last transaction was still open":    {-1, []kerror.Code{kerror.ConcurrentTransactions, kerror.None}},
	} {
		RunInBubble(t, name, func(t *testing.T) {
			s, req := newStoringServer(noDelay), kafka.NewInitProducerIdRequest()
			req.TransactionalId, req.ProducerId, req.ProducerEpoch = kwire.StringOf("copier"), test.current, 0
			for _, code := range test.codes {
				kapi.Handle(&s.Server, func(_ *Header, _ *kafka.InitProducerIdRequest, resp *kafka.InitProducerIdResponse) error {
					resp.ErrorCode, resp.ProducerId, resp.ProducerEpoch = code, 1, 1
					return nil
				})
				NewPipeClient(t, &s.Server).Exchange(req, 4)
				synctest.Wait()
			}

			s.produce(t, requestInEpoch(1), 9)
			s.produce(t, requestInEpoch(1), 9)

			s.want(t, 0)
		})
	}
}

// A replicated server applies its log in the same way on every node, and so also on the leader.
func TestRestoringAKnownBatchForgetsNoOther(t *testing.T) {
	for _, when := range []string{"before", "after"} {
		RunInBubble(t, when+" the acknowledgment", func(t *testing.T) {
			var s *storingServer
			s = newStoringServer(func(attempt int) error {
				if when == "before" && attempt <= 5 {
					s.restore(int32(attempt - 1))
				}
				return nil
			})
			c := NewPipeClient(t, &s.Server)
			for sequence := range int32(5) {
				c.Exchange(SequencedRequest(-1, sequence, 1), 9)
				if when == "after" {
					s.restore(sequence)
				}
			}

			for sequence := range int32(5) {
				s.produce(t, SequencedRequest(-1, sequence, 1), 9)
			}

			s.want(t, 0, 1, 2, 3, 4)
		})
	}
}

// The node follows a shared log, and is two batches behind its own handler.
func TestLateRestoreRefusesNoBatch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newStoringServer(noDelay)
		c := NewPipeClient(t, &s.Server)

		for sequence := range int32(8) {
			c.Exchange(SequencedRequest(-1, sequence, 1), 9)
			s.restore(max(0, sequence-2))
		}

		s.want(t, 0, 1, 2, 3, 4, 5, 6, 7)
	})
}

// A batch gets its offset only in the shared log, which the node follows with a lag of more batches than the server remembers.
func TestLateRestoreRefusesNoBatchWithoutAnOffset(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(storingServer)
		kapi.Handle(&s.Server, func(_ *Header, _ *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
			OnlyResult(resp).BaseOffset = -1
			return nil
		})
		c := NewPipeClient(t, &s.Server)
		for sequence := range int32(7) {
			c.Exchange(SequencedRequest(-1, sequence, 1), 9)
		}

		s.restore(0)
		c.Post(sequencedFrame(7))

		WantCodes(t, c.ProduceCodes(1), kerror.None)
	})
}

// A leader passes each batch to Restore as it commits it, while its producer has more in flight.
func TestRestoreAtCommitDelaysNoBatch(t *testing.T) {
	const batches, pause, commitTime = 10, 10 * time.Millisecond, 25 * time.Millisecond
	synctest.Test(t, func(t *testing.T) {
		s, start := new(storingServer), time.Now()
		kapi.Handle(&s.Server, func(h *Header, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
			sequence, committed := sequenceIn(req), time.After(commitTime)
			if delay := time.Since(start) - time.Duration(sequence)*pause; delay > 0 {
				t.Errorf("batch %d has waited %v for the earlier ones", sequence, delay)
			}
			return kapi.Later(func(error) error {
				<-committed
				s.restore(sequence)
				OnlyResult(resp).BaseOffset = int64(sequence)
				return nil
			})
		})
		c := NewPipeClient(t, &s.Server)
		go func() {
			for sequence := range int32(batches) {
				c.Post(sequencedFrame(sequence))
				time.Sleep(pause)
			}
		}()

		WantCodes(t, c.ProduceCodes(batches), make([]kerror.Code, batches)...)
	})
}

// docs/reference/limits.md promises 65,536 pairs of a producer and a partition.
func TestRestoreKeepsThePromisedNumberOfPairs(t *testing.T) {
	const producers, partitions = 256, 256
	synctest.Test(t, func(t *testing.T) {
		s := newStoringServer(noDelay)
		for id := range int64(producers) {
			batch := requestAt(1000, id, 0, "pear").TopicData[0].PartitionData[0].Records
			for partition := range int32(partitions) {
				s.Restore("orders", kwire.UUID{1}, partition, id, batch)
			}
		}
		oldest := requestAt(1000, 0, 0, "pear")
		topic := &oldest.TopicData[0]
		topic.PartitionData = slices.Repeat(topic.PartitionData, partitions)
		for i := range topic.PartitionData {
			topic.PartitionData[i].Index = int32(i)
		}

		s.produce(t, oldest, 9)

		s.want(t)
	})
}

// A log can have more producers than the server remembers, and its records can have old times.
func TestRestoreKeepsTheNewestOfTooManyProducers(t *testing.T) {
	const producers = 140_000 // the table may hold twice what it promises
	synctest.Test(t, func(t *testing.T) {
		s, lastWeek := newStoringServer(noDelay), time.Now().AddDate(0, 0, -7).UnixMilli()
		var newest *kafka.ProduceRequest
		for id := range int64(producers) {
			newest = requestAt(lastWeek, id, 0, "pear")
			s.Restore("orders", kwire.UUID{1}, 0, id, newest.TopicData[0].PartitionData[0].Records)
		}

		s.produce(t, newest, 9)

		s.want(t)
	})
}

// The resend arrives first while the node still refuses the partition's batches, and again once it has restored them.
func TestBatchThatIsRefusedDuringATakeoverIsNotStoredAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newStoringServer(func(attempt int) error {
			if attempt == 1 {
				return kerror.NotLeaderOrFollower.Err()
			}
			return nil
		})
		c := NewPipeClient(t, &s.Server)
		c.Post(sequencedFrame(0))
		WantCodes(t, c.ProduceCodes(1), kerror.NotLeaderOrFollower)

		s.restore(0)
		c.Post(sequencedFrame(0), sequencedFrame(1))

		WantCodes(t, c.ProduceCodes(2), kerror.None, kerror.None)
		s.want(t, 1)
	})
}
