// Package tap_test runs franz-go and sarama through kgen's tap, with a cluster
// of three fake brokers.
package tap_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/IBM/sarama"
	"github.com/google/go-cmp/cmp"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"

	"github.com/kgen-go/kgen/internal/inspect/capture"
	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/inspect/tap"
	"github.com/kgen-go/kgen/schemas"
)

const (
	topic      = "tapped"
	partitions = 40
)

// A finder counts the calls that a tap finds and stores its notes.
type finder struct {
	servers map[string]int // calls by broker
	calls   map[string]int // calls by API
	notes   []string
}

func (f *finder) Call(c *capture.Call) error {
	f.servers[c.Server]++
	name := fmt.Sprint(c.APIKey)
	if c.Message != nil {
		name = c.Message.APIName()
	}
	f.calls[name]++
	return nil
}

func (f *finder) Note(text string) error { f.notes = append(f.notes, text); return nil }

// Clients that only know the address of the tap must reach all three brokers
// through it. The tap must report no problems.
func TestForwarding(t *testing.T) {
	// The fake cluster chooses the leaders at random. With this many
	// partitions, each broker leads some.
	cluster, err := kfake.NewCluster(kfake.NumBrokers(3), kfake.SeedTopics(partitions, topic))
	if err != nil {
		t.Fatal(err)
	}
	defer cluster.Close()
	catalog, err := layout.Load(schemas.FS(), "kafka")
	if err != nil {
		t.Fatal(err)
	}

	for name, work := range map[string]func(t *testing.T, address string){"kgo": workKgo, "sarama": workSarama} {
		t.Run(name, func(t *testing.T) {
			found := &finder{servers: map[string]int{}, calls: map[string]int{}}
			tapped, err := tap.Start(catalog, "127.0.0.1:0", cluster.ListenAddrs()[0], tap.NewCalls(catalog, found),
				func(text string) { t.Log(text) })
			if err != nil {
				t.Fatal(err)
			}

			work(t, tapped.Addr().String())
			tapped.Close()

			if found.notes != nil {
				t.Errorf("the tap reports problems: %q", found.notes)
			}
			for _, broker := range cluster.ListenAddrs() {
				if found.servers[broker] == 0 {
					t.Errorf("no calls to broker %s; calls by broker: %v", broker, found.servers)
				}
			}
			if len(found.servers) != 3 || found.calls["Produce"] == 0 || found.calls["Fetch"] == 0 {
				t.Errorf("found the calls %v to %v, want Produce and Fetch, and only calls to the three brokers",
					found.calls, found.servers)
			}
		})
	}
}

func workKgo(t *testing.T, address string) {
	client, err := kgo.NewClient(
		kgo.SeedBrokers(address),
		kgo.ConsumeTopics(topic),
		kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()),
		kgo.FetchMaxWait(100*time.Millisecond),
	)
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()

	want, got := map[string]bool{}, map[string]bool{}
	for i := range 60 {
		value := fmt.Sprintf("kgo %d", i)
		want[value] = true
		record := &kgo.Record{
			Topic: topic,
			Key:   []byte(value),
			Value: []byte(value),
		}
		if err := client.ProduceSync(ctx, record).FirstErr(); err != nil {
			t.Fatal(err)
		}
	}

	for len(got) < len(want) && ctx.Err() == nil {
		client.PollFetches(ctx).EachRecord(func(r *kgo.Record) {
			if want[string(r.Value)] {
				got[string(r.Value)] = true
			}
		})
	}

	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("consumed values (-want +got):\n%s", d)
	}
}

func workSarama(t *testing.T, address string) {
	config := sarama.NewConfig()
	config.Version = sarama.V2_8_0_0
	config.Producer.Return.Successes = true
	config.Producer.Partitioner = sarama.NewRoundRobinPartitioner
	config.Consumer.MaxWaitTime = 20 * time.Millisecond

	producer, err := sarama.NewSyncProducer([]string{address}, config)
	if err != nil {
		t.Fatal(err)
	}
	defer producer.Close()
	consumer, err := sarama.NewConsumer([]string{address}, config)
	if err != nil {
		t.Fatal(err)
	}
	defer consumer.Close()

	for i := range partitions {
		value := fmt.Sprintf("sarama %d", i)
		partition, offset, err := producer.SendMessage(&sarama.ProducerMessage{
			Topic: topic,
			Key:   sarama.StringEncoder(value),
			Value: sarama.StringEncoder(value),
		})
		if err != nil {
			t.Fatal(err)
		}

		c, err := consumer.ConsumePartition(topic, partition, offset)
		if err != nil {
			t.Fatal(err)
		}
		select {
		case m := <-c.Messages():
			if string(m.Value) != value {
				t.Errorf("consumed %q, want %q", m.Value, value)
			}
		case <-time.After(30 * time.Second):
			t.Fatalf("partition %d: received no message for 30 seconds", partition)
		}
		if err := c.Close(); err != nil {
			t.Fatal(err)
		}
	}
}
