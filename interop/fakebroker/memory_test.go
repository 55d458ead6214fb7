package fakebroker_test

import (
	"context"
	"crypto/rand"
	"sync/atomic"
	"testing"
	"time"

	"github.com/IBM/sarama"
	"github.com/twmb/franz-go/pkg/kgo"

	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
)

// flushBacklog lets franz-go send records of 20 KB for each partition of orders, all at once.
func flushBacklog(ctx context.Context, t *testing.T, addr string, partitions, each int, options ...kgo.Opt) {
	options = append(options, kgo.SeedBrokers(addr), kgo.ManualFlushing(), kgo.RecordPartitioner(kgo.ManualPartitioner()))
	client, err := kgo.NewClient(options...)
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()

	first := kgo.AbortingFirstErrPromise(client)
	for i := range partitions * each {
		value := make([]byte, 20_000)
		rand.Read(value) // so that it cannot be compressed
		client.Produce(ctx, &kgo.Record{Topic: "orders", Partition: int32(i % partitions), Value: value}, first.Promise())
	}
	if err := client.Flush(ctx); err != nil || first.Err() != nil {
		t.Fatal(err, first.Err())
	}
}

func TestDefaultServerAcceptsBacklogOfFranz(t *testing.T) {
	const partitions = 128
	var isAbove64MiB atomic.Bool
	b := fakebroker.NewUnstarted()
	b.AddTopic("orders", partitions)
	b.CheckRequest = func(_ context.Context, _ kafka.Key, _ int16, size int) error {
		isAbove64MiB.CompareAndSwap(false, size > 64<<20)
		return nil
	}
	_, addr := serve(t, b)
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
	defer cancel()

	flushBacklog(ctx, t, addr, partitions, 48)

	if !isAbove64MiB.Load() {
		t.Error("franz-go has not filled a request")
	}
}

// Without room for the copy that Lock needs, each response has about a MiB of what the handler has put there.
func TestConsumersReadCutResponses(t *testing.T) {
	const partitions, each = 6, 40
	b := fakebroker.NewUnstarted()
	b.AddTopic("orders", partitions)
	b.MemoryBudget = 1
	b.Observe = func(_ context.Context, stats kapi.RequestStats) {
		if stats.ResponseBytes > 1100<<10 {
			t.Errorf("a response has %d bytes", stats.ResponseBytes)
		}
	}
	ctx, addr := serve(t, b)
	flushBacklog(ctx, t, addr, partitions, each, kgo.ProducerBatchMaxBytes(150_000))

	t.Run("franz-go", func(t *testing.T) {
		client, err := kgo.NewClient(kgo.SeedBrokers(addr), kgo.ConsumeTopics("orders"))
		if err != nil {
			t.Fatal(err)
		}
		defer client.Close()

		var next [partitions]int64
		for read := 0; read < partitions*each; {
			fetches := client.PollFetches(ctx)
			if err := fetches.Err(); err != nil {
				t.Fatal(err)
			}
			for rec := range fetches.RecordsAll() {
				if rec.Offset != next[rec.Partition] {
					t.Fatalf("partition %d has the offset %d, want %d", rec.Partition, rec.Offset, next[rec.Partition])
				}
				next[rec.Partition]++
				read++
			}
		}
	})

	t.Run("sarama", func(t *testing.T) {
		consumer, err := sarama.NewConsumer([]string{addr}, nil)
		if err != nil {
			t.Fatal(err)
		}
		defer consumer.Close()

		var readers [partitions]sarama.PartitionConsumer
		for p := range readers {
			if readers[p], err = consumer.ConsumePartition("orders", int32(p), sarama.OffsetOldest); err != nil {
				t.Fatal(err)
			}
			defer readers[p].Close()
		}
		for i := range int64(partitions * each) {
			select {
			case rec := <-readers[i%partitions].Messages():
				if rec.Offset != i/partitions {
					t.Fatalf("partition %d has the offset %d, want %d", rec.Partition, rec.Offset, i/partitions)
				}
			case <-ctx.Done():
				t.Fatal(ctx.Err())
			}
		}
	})
}
