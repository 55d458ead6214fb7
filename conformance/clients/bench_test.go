package clients

import (
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// BenchmarkAsk reports the time of kapi.Ask relative to franz-go's Client.Request for the
// metadata of one topic. The clients take turns, because the broker speeds up as it runs.
func BenchmarkAsk(b *testing.B) {
	const topic = "orders"
	brokers, err := cluster.StartWith(1, nil, "auto.create.topics.enable=true\nnum.partitions=12\n")
	if err != nil {
		b.Fatal(err)
	}
	defer brokers.Stop()

	ours, err := kapi.Connect(b.Context(), brokers.Brokers[0].Addr, "bench")
	if err != nil {
		b.Fatal(err)
	}
	defer ours.Close()
	theirs, err := kgo.NewClient(kgo.SeedBrokers(brokers.Brokers[0].Addr))
	if err != nil {
		b.Fatal(err)
	}
	defer theirs.Close()

	ask := func() error {
		_, err := kapi.Ask(b.Context(), ours, &kafka.MetadataRequest{
			Topics: []kafka.MetadataRequestTopic{{Name: kwire.StringOf(topic)}}, AllowAutoTopicCreation: true,
		})
		return err
	}
	request := func() error {
		_, err := theirs.Request(b.Context(), &kmsg.MetadataRequest{
			Topics: []kmsg.MetadataRequestTopic{{Topic: kmsg.StringPtr(topic)}}, AllowAutoTopicCreation: true,
		})
		return err
	}

	if err := cluster.Within(ask); err != nil { // creates the topic
		b.Fatal(err)
	}

	for _, goroutines := range []int{1, 64} {
		b.Run(fmt.Sprintf("goroutines=%d", goroutines), func(b *testing.B) {
			var ourTime, theirTime time.Duration
			for b.Loop() {
				ourTime += timeCalls(b, goroutines, ask)
				theirTime += timeCalls(b, goroutines, request)
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(ourTime.Seconds()/theirTime.Seconds(), "kapi/franz-go")
		})
	}
}

// timeCalls returns how long the goroutines take to make 50 calls each.
func timeCalls(b *testing.B, goroutines int, call func() error) time.Duration {
	start := time.Now()
	var wg sync.WaitGroup
	for range goroutines {
		wg.Go(func() {
			for range 50 {
				if err := call(); err != nil {
					b.Error(err)
					return
				}
			}
		})
	}
	wg.Wait()
	return time.Since(start)
}
