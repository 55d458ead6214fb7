package fakebroker_test

// This file tests that consumers notice each way in which a handler can fail OffsetFetch.

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/IBM/sarama"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kversion"

	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire/records"
)

// commit is the offset that the group has committed.
const commit = 4

// A failure is the way in which a handler fails OffsetFetch.
type failure func(resp *kafka.OffsetFetchResponse, code kerror.Code) error

var failures = map[string]failure{
	"returned_error": func(_ *kafka.OffsetFetchResponse, code kerror.Code) error {
		return code.Err()
	},
	"top-level_code": func(resp *kafka.OffsetFetchResponse, code kerror.Code) error {
		resp.ErrorCode = code
		return nil
	},
	"group_with_partitions": func(resp *kafka.OffsetFetchResponse, code kerror.Code) error {
		resp.Groups[0].ErrorCode = code
		return nil
	},
	"emptied_group": func(resp *kafka.OffsetFetchResponse, code kerror.Code) error {
		resp.Groups[0].ErrorCode, resp.Groups[0].Topics = code, nil
		return nil
	},
}

// A consumer joins a group, and returns the offset of its first record or its first error.
type consumer func(ctx context.Context, addr string) (offset int64, err error)

// The old settings use the legacy fields of OffsetFetch.
var consumers = map[string]consumer{
	"franz-go":     franzConsumer(kversion.Stable()),
	"franz-go_old": franzConsumer(kversion.V2_3_0()),
	"sarama":       saramaConsumer(sarama.MaxVersion),
	"sarama_old":   saramaConsumer(sarama.V2_1_0_0),
}

func TestConsumerResumesAfterFailedOffsetFetch(t *testing.T) {
	for way, fail := range failures {
		for client, firstOffset := range consumers {
			t.Run(way+"/"+client, func(t *testing.T) {
				t.Parallel()
				ctx, addr := startFailing(t, fail, kerror.CoordinatorLoadInProgress)

				offset, err := firstOffset(ctx, addr)

				if err != nil || offset != commit {
					t.Errorf("the consumer starts from %d with error %v, want offset %d", offset, err, commit)
				}
			})
		}
	}
}

func TestConsumerReportsRefusedOffsetFetch(t *testing.T) {
	for way, fail := range failures {
		for client, firstOffset := range consumers {
			t.Run(way+"/"+client, func(t *testing.T) {
				t.Parallel()
				ctx, addr := startFailing(t, fail, kerror.GroupAuthorizationFailed)

				offset, err := firstOffset(ctx, addr)

				if !errors.Is(err, kerr.GroupAuthorizationFailed) && !errors.Is(err, sarama.ErrGroupAuthorizationFailed) {
					t.Errorf("the consumer starts from %d with error %v, want GROUP_AUTHORIZATION_FAILED", offset, err)
				}
			})
		}
	}
}

// startFailing starts a broker that fails OffsetFetch with code: only the first time if the code is
// retriable, and otherwise always. It returns the context for a client, and the broker's address.
func startFailing(t *testing.T, fail failure, code kerror.Code) (context.Context, string) {
	t.Helper()
	b := fakebroker.NewUnstarted()
	b.AddTopic("orders", 1)
	if err := b.AddRecords("orders", 0, make([]records.Record, 2*commit)...); err != nil {
		t.Fatal(err)
	}

	hasFailed := false // guarded by the broker's lock
	kapi.Handle(&b.Server, func(_ *kapi.RequestHeader, _ *kafka.OffsetFetchRequest, resp *kafka.OffsetFetchResponse) error {
		if !hasFailed || !code.Retriable() {
			hasFailed = true
			return fail(resp, code)
		}
		resp.Groups[0].Topics[0].Partitions[0].CommittedOffset = commit
		return nil
	})
	return serve(t, b)
}

func franzConsumer(versions *kversion.Versions) consumer {
	return func(ctx context.Context, addr string) (int64, error) {
		client, err := kgo.NewClient(
			kgo.SeedBrokers(addr),
			kgo.MaxVersions(versions),
			kgo.ConsumerGroup("g"),
			kgo.ConsumeTopics("orders"),
			kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()),
			kgo.DisableAutoCommit(),
		)
		if err != nil {
			return -1, err
		}
		defer client.Close()

		fetches := client.PollRecords(ctx, 1)
		if err := fetches.Err(); err != nil {
			return -1, err
		}
		return fetches.Records()[0].Offset, nil
	}
}

func saramaConsumer(version sarama.KafkaVersion) consumer {
	return func(ctx context.Context, addr string) (int64, error) {
		config := sarama.NewConfig()
		config.Version = version
		config.Consumer.MaxWaitTime = 100 * time.Millisecond
		config.Consumer.Offsets.Initial = sarama.OffsetOldest
		group, err := sarama.NewConsumerGroup([]string{addr}, "g", config)
		if err != nil {
			return -1, err
		}
		defer group.Close()

		first := &firstRecord{offset: -1}
		err = group.Consume(ctx, []string{"orders"}, first)
		return first.offset, err
	}
}

// A firstRecord is a handler for sarama that ends the session after one record.
type firstRecord struct{ offset int64 }

func (*firstRecord) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (*firstRecord) Cleanup(sarama.ConsumerGroupSession) error { return nil }

func (f *firstRecord) ConsumeClaim(_ sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	if m := <-claim.Messages(); m != nil {
		f.offset = m.Offset
	}
	return nil
}
