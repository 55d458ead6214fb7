package examplebrokers_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/IBM/sarama"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
)

// The last value is long enough to be compressed.
var values = []string{"apple", "pear", strings.Repeat("plum", 100)}

// A fetchHook signals responses to Fetch.
type fetchHook chan struct{}

func (h fetchHook) OnBrokerRead(_ kgo.BrokerMetadata, key int16, _ int, _, _ time.Duration, err error) {
	if key == kmsg.Fetch.Int16() && err == nil {
		select {
		case h <- struct{}{}:
		default:
		}
	}
}

func testFranzGo(t *testing.T, b broker) {
	ctx, cancel := context.WithTimeout(t.Context(), cluster.Patience)
	defer cancel()
	connect := func(options ...kgo.Opt) *kgo.Client {
		client, err := kgo.NewClient(append(options, kgo.SeedBrokers(b.addr), kgo.DefaultProduceTopic(topic))...)
		check(t, err)
		t.Cleanup(client.Close)
		return client
	}

	fetched := make(fetchHook, 1)
	client := connect(kgo.ConsumeTopics(topic), kgo.WithHooks(fetched))
	select {
	case <-fetched:
	case <-ctx.Done():
		t.Fatal("no response for the empty partition")
	}

	for i, value := range values {
		record, err := client.ProduceSync(ctx, kgo.StringRecord(value)).First()
		if err != nil || record.Offset != int64(i) {
			t.Fatalf("produced at offset %d, %v, want %d", record.Offset, err, i)
		}
	}

	var got []string
	for len(got) < len(values) {
		fetches := client.PollFetches(ctx)
		check(t, fetches.Err())
		fetches.EachRecord(func(r *kgo.Record) { got = append(got, string(r.Value)) })
	}
	if !slices.Equal(got, values) {
		t.Errorf("consumed %q, want %q", got, values)
	}

	beyond := kgo.ConsumePartitions(map[string]map[int32]kgo.Offset{topic: {0: kgo.NoResetOffset().At(99)}})
	if err := connect(beyond, kgo.ConsumeResetOffset(kgo.NoResetOffset())).PollFetches(ctx).Err(); !errors.Is(err, kerr.OffsetOutOfRange) {
		t.Errorf("fetching beyond the end: %v, want OFFSET_OUT_OF_RANGE", err)
	}
}

func testSarama(t *testing.T, b broker) {
	config := sarama.NewConfig()
	config.Version = sarama.MaxVersion
	config.Producer.Compression = sarama.CompressionGZIP
	config.Producer.Return.Successes, config.Consumer.Return.Errors = true, true
	client, err := sarama.NewClient([]string{b.addr}, config)
	check(t, err)
	defer client.Close()

	producer, err := sarama.NewSyncProducerFromClient(client)
	check(t, err)
	defer producer.Close()

	leader, err := client.Leader(topic, 0)
	check(t, err)
	fetch := func(offset int64) *sarama.FetchResponseBlock {
		req := &sarama.FetchRequest{Version: 11, MaxBytes: 1 << 20}
		req.AddBlock(topic, 0, offset, 1<<20, -1)
		resp, err := leader.Fetch(req)
		check(t, err)
		return resp.GetBlock(topic, 0)
	}
	if got := fetch(0); got.Err != sarama.ErrNoError || got.HighWaterMarkOffset != 0 || len(got.RecordsSet) > 0 {
		t.Errorf("the empty partition has %+v", got)
	}

	consumer, err := sarama.NewConsumerFromClient(client)
	check(t, err)
	defer consumer.Close()
	partition, err := consumer.ConsumePartition(topic, 0, sarama.OffsetOldest)
	check(t, err)
	defer partition.Close()

	for i, value := range values {
		_, offset, err := producer.SendMessage(&sarama.ProducerMessage{
			Topic: topic, Value: sarama.StringEncoder(value), Timestamp: time.Unix(int64(i+1), 0),
		})
		if err != nil || offset != int64(i) {
			t.Fatalf("produced at offset %d, %v, want %d", offset, err, i)
		}

		select {
		case m := <-partition.Messages():
			if string(m.Value) != value {
				t.Errorf("consumed %q, want %q", m.Value, value)
			}
		case err := <-partition.Errors():
			t.Fatal(err)
		case <-time.After(cluster.Patience):
			t.Fatalf("did not receive %q", value)
		}
	}

	if offset, err := client.GetOffset(topic, 0, 1500); err != nil || offset != 1 {
		t.Errorf("the first offset after 1.5 s is %d, %v, want 1", offset, err)
	}

	if got := fetch(99).Err; got != sarama.ErrOffsetOutOfRange {
		t.Errorf("fetching beyond the end: %v, want OFFSET_OUT_OF_RANGE", got)
	}
}
