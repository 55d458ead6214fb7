package fakebroker_test

import (
	"context"
	"fmt"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire/records"
)

// Every fifth batch for partition 1 fails. The batches are small, so that the idempotent
// producer has several in flight. Each record must be stored once, and in order.
func TestFranzRetriesFailedPartition(t *testing.T) {
	const partitions, perPartition = 3, 200
	for _, idempotent := range []bool{true, false} {
		t.Run(fmt.Sprint("idempotent=", idempotent), func(t *testing.T) {
			b := fakebroker.NewUnstarted()
			b.AddTopic("orders", partitions)
			var batches, failures atomic.Int32
			b.BeforePartition = func(api kafka.Key, topic string, partition int32) kerror.Code {
				if api == kafka.KeyProduce && topic == "orders" && partition == 1 && batches.Add(1)%5 == 0 {
					failures.Add(1)
					return kerror.NotLeaderOrFollower
				}
				return kerror.None
			}
			if err := b.Start("127.0.0.1:0"); err != nil {
				t.Fatal(err)
			}
			defer b.Close()

			options := []kgo.Opt{
				kgo.SeedBrokers(b.Addr().String()), kgo.RecordPartitioner(kgo.ManualPartitioner()), kgo.ProducerBatchMaxBytes(1024),
				kgo.MetadataMinAge(10 * time.Millisecond), kgo.RetryBackoffFn(func(int) time.Duration { return time.Millisecond }),
			}
			if !idempotent {
				options = append(options, kgo.DisableIdempotentWrite())
			}
			producer, err := kgo.NewClient(options...)
			if err != nil {
				t.Fatal(err)
			}
			defer producer.Close()
			var recs []*kgo.Record
			for i := range partitions * perPartition {
				key := []byte(strconv.Itoa(i / partitions))
				recs = append(recs, &kgo.Record{Topic: "orders", Partition: int32(i % partitions), Key: key, Value: make([]byte, 100)})
			}
			ctx, cancel := context.WithTimeout(t.Context(), patience)
			defer cancel()
			if err := producer.ProduceSync(ctx, recs...).FirstErr(); err != nil || failures.Load() == 0 {
				t.Fatalf("got error %v after %d failures, want none after some", err, failures.Load())
			}
			t.Logf("%d failures", failures.Load())

			cluster, err := kapi.Connect(ctx, b.Addr().String(), "test")
			if err != nil {
				t.Fatal(err)
			}
			defer cluster.Close()
			for partition := range int32(partitions) {
				data, err := cluster.Fetch(ctx, "orders", partition, 0)
				if err != nil {
					t.Fatal(err)
				}
				stored, misplaced := 0, 0
				for rec, err := range records.Iterate(data, nil) {
					if err != nil {
						t.Fatal(err)
					}
					if string(rec.Key) != strconv.Itoa(stored) {
						misplaced++
					}
					stored++
				}
				if stored != perPartition || misplaced > 0 {
					t.Errorf("partition %d has %d records, %d of them misplaced; want %d", partition, stored, misplaced, perPartition)
				}
			}
		})
	}
}
