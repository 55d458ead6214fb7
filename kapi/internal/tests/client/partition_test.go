package client_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

func TestPartition(t *testing.T) {
	p, c := startPair(t)

	for i, value := range []string{"x", "y"} {
		batch, err := records.Build(nil, records.Record{Value: []byte(value)})
		if err != nil {
			t.Fatal(err)
		}
		p.refusals.Store(int32(i))
		p.code = kerror.NotLeaderOrFollower
		if offset, err := c.Produce(t.Context(), "t", 0, batch); err != nil || offset != int64(i) {
			t.Errorf("Produce: got offset %d, %v, want %d", offset, err, i)
		}
	}

	got := ""
	reader := c.Reader("t", 0)
	fetch := func(offset int64) ([]byte, error) { return reader.Fetch(t.Context(), offset) }
	for rec, err := range records.Scan(0, fetch) {
		if err != nil {
			t.Fatal(err)
		}
		got += string(rec.Value)
	}
	if got != "xy" {
		t.Errorf("fetched %q, want %q", got, "xy")
	}
	if p.lookUps != 2 {
		t.Errorf("looked up the leader %d times, want 2: at the start and after the refused request", p.lookUps)
	}

	p.second.Close()
	c.Patience = -1
	if _, err := c.Reader("t", 0).Fetch(t.Context(), 0); err == nil {
		t.Error("got a response from a closed broker")
	}

	Launch(t, &p.second)
	if _, err := c.Reader("t", 0).Fetch(t.Context(), 0); err != nil {
		t.Errorf("Fetch after the leader has moved: %v", err)
	}

	for _, bad := range []struct {
		topic     string
		partition int32
		want      kerror.Code
	}{
		{"t", 1, kerror.LeaderNotAvailable},
		{"t", 2, kerror.UnknownTopicOrPartition},
		{"u", 0, kerror.InvalidTopicException},
	} {
		if _, err := c.Reader(bad.topic, bad.partition).Fetch(t.Context(), 0); !errors.Is(err, bad.want.Err()) {
			t.Errorf("Fetch from %s-%d: got error %v, want %s", bad.topic, bad.partition, err, bad.want)
		}
		if _, err := c.Produce(t.Context(), bad.topic, bad.partition, nil); !errors.Is(err, bad.want.Err()) {
			t.Errorf("Produce to %s-%d: got error %v, want %s", bad.topic, bad.partition, err, bad.want)
		}
	}
}

// hangUpOnNullRecords stands in for Kafka, which rejects empty records, and never responds to null ones.
func hangUpOnNullRecords(_ int32, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
	if req.TopicData[0].PartitionData[0].Records == nil {
		return ErrHangUp
	}
	resp.Responses[0].PartitionResponses[0].ErrorCode = kerror.InvalidRecord
	return nil
}

func TestProduceWithoutBatchFails(t *testing.T) {
	for name, batch := range map[string][]byte{"nil": nil, "empty": {}} {
		t.Run(name, func(t *testing.T) {
			n := newNetwork()
			on(n, hangUpOnNullRecords)

			_, err := n.connect(t, 0).Produce(t.Context(), "t", 0, batch)

			WantError(t, err, kerror.InvalidRecord.Err())
		})
	}
}

func TestProduceNamesRejectedRecord(t *testing.T) {
	const prefix = "t-0: Kafka error 87, INVALID_RECORD"
	for _, test := range []struct{ name, message, reason, want string }{
		{"reason", "", "no key", prefix + " (record 2: no key)"},
		{"message and reason", "rejected", "no key", prefix + ": rejected (record 2: no key)"},
		{"reason in message", "found no key", "no key", prefix + ": found no key (record 2)"},
		{"no reason", "", "", prefix + " (record 2)"},
	} {
		t.Run(test.name, func(t *testing.T) {
			n := newNetwork()
			on(n, func(_ int32, _ *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
				result := &resp.Responses[0].PartitionResponses[0]
				result.ErrorCode, result.ErrorMessage = kerror.InvalidRecord, kwire.StringOf(test.message)
				record := kwire.Add(&result.RecordErrors)
				record.BatchIndex, record.BatchIndexErrorMessage = 2, kwire.StringOf(test.reason)
				return nil
			})

			_, err := n.connect(t, 0).Produce(t.Context(), "t", 0, nil)

			if !errors.Is(err, kerror.InvalidRecord.Err()) || err.Error() != test.want {
				t.Errorf("got error %v, want %s", err, test.want)
			}
		})
	}
}

// Otherwise the client gives up just before REQUEST_TIMED_OUT arrives, and does not retry.
func TestBrokerTimesOutBeforeProduce(t *testing.T) {
	n := newNetwork()
	var sent time.Duration
	on(n, func(_ int32, req *kafka.ProduceRequest, _ *kafka.ProduceResponse) error {
		sent = time.Duration(req.TimeoutMs) * time.Millisecond
		return nil
	})
	c := n.connect(t, 0)

	for timeout, want := range map[time.Duration]time.Duration{
		0:                27 * time.Second,
		20 * time.Second: 18 * time.Second,
		time.Hour:        30 * time.Second,
	} {
		c.Timeout = timeout
		Must(c.Produce(t.Context(), "t", 0, nil))
		if sent != want {
			t.Errorf("Timeout %v: TimeoutMs is %v, want %v", timeout, sent, want)
		}
	}
}

func TestErrorCodesNameThePartition(t *testing.T) {
	n := newNetwork()
	on(n, func(_ int32, _ *kafka.FetchRequest, resp *kafka.FetchResponse) error {
		resp.Responses[0].Partitions[0].ErrorCode = kerror.OffsetOutOfRange
		return nil
	})
	on(n, func(_ int32, _ *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
		p := &resp.Responses[0].PartitionResponses[0]
		p.ErrorCode, p.ErrorMessage = kerror.InvalidRecord, kwire.StringOf("no key")
		return nil
	})
	c := n.connect(t, 0)

	_, err := c.Reader("t", 2).Fetch(t.Context(), 99)
	if want := "t-2: " + kerror.OffsetOutOfRange.Err().Error(); err == nil || err.Error() != want {
		t.Errorf("Fetch: got error %v, want %s", err, want)
	}
	if _, ok := errors.Unwrap(err).(*kerror.Error); !ok {
		t.Errorf("Fetch: the error wraps a %T, want the code itself", errors.Unwrap(err))
	}

	_, err = c.Produce(t.Context(), "t", 2, nil)
	code := kerror.InvalidRecord.Err()
	if want := "t-2: " + code.Error() + ": no key"; !errors.Is(err, code) || err.Error() != want {
		t.Errorf("Produce: got error %v, want %s", err, want)
	}

	canceled, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := c.Reader("t", 2).Fetch(canceled, 0); err != context.Canceled {
		t.Errorf("Fetch with a canceled context: got error %v, want context.Canceled itself", err)
	}
}

func TestOffsetsNamesItsPartitionAndTheLeaderEpoch(t *testing.T) {
	simulate(t, 2, func(t *testing.T, sim *simulation) {
		sim.spread = true
		handleSimulated(sim, 1, func(_ *simulatedRequest, req *kafka.ListOffsetsRequest, resp *kafka.ListOffsetsResponse) error {
			if p := req.Topics[0].Partitions[0]; req.Topics[0].Name != "t" || p.PartitionIndex != 1 || p.CurrentLeaderEpoch != 0 {
				t.Errorf("got %v, want t-1 in epoch 0", kapi.Log(req))
			}
			resp.Topics[0].Partitions[0].Offset = 5
			return nil
		})

		_, _, err := sim.connect("memory:0").Offsets(t.Context(), "t", 1)

		WantError(t, err, nil)
	})
}

func TestOffsetsRefusesAnEndBeforeTheStart(t *testing.T) {
	n, next := newNetwork(), int64(6)
	on(n, func(_ int32, _ *kafka.ListOffsetsRequest, resp *kafka.ListOffsetsResponse) error {
		next--
		resp.Topics[0].Partitions[0].Offset = next
		return nil
	})

	_, _, err := n.connect(t, 0).Offsets(t.Context(), "t", 0)

	WantErrorText(t, err, "the start 5 and the end 4")
}

func TestFetchRequestHasItsPartitionAndLimits(t *testing.T) {
	n := newNetwork()
	on(n, func(_ int32, req *kafka.FetchRequest, resp *kafka.FetchResponse) error {
		p := req.Topics[0].Partitions[0]
		if p.Partition != 2 || p.PartitionMaxBytes != 8<<20 || req.MaxBytes != 8<<20 || req.MaxWaitMs != 100 {
			t.Errorf("got %v, want partition 2 with limits of 8 MiB and 100 ms", kapi.Log(req))
		}
		resp.ThrottleTimeMs = 1 // beside a result, which still counts
		return nil
	})
	c := n.connect(t, 0)
	c.Patience = -1

	WantError(t, ErrOf(c.Reader("t", 2).Fetch(t.Context(), 0)), nil)
}

func TestFetchResponseWithoutResultOrThrottleIsAnError(t *testing.T) {
	n := newNetwork()
	on(n, func(_ int32, _ *kafka.FetchRequest, resp *kafka.FetchResponse) error {
		resp.Responses = nil
		return nil
	})
	c := n.connect(t, 0)
	c.Patience = -1

	WantErrorText(t, callFetch(t.Context(), c), "does not contain partition t-0")
}
