package tap_test

import (
	"context"
	"fmt"
	"maps"
	"net"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/IBM/sarama"
	"github.com/google/go-cmp/cmp"
	"github.com/twmb/franz-go/pkg/kgo"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/internal/inspect/tap"
)

const (
	partitions = 6
	messages   = 60
)

// values returns the record values that a client produces.
func values(client string) map[string]bool {
	list := map[string]bool{}
	for i := range messages {
		list[fmt.Sprintf("%s %d", client, i)] = true
	}
	return list
}

// workKgo produces to all partitions and consumes the records in a group.
func workKgo(t *testing.T, address string, side *recorder) {
	createTopic(t, "kgo")
	client, err := kgo.NewClient(kgo.SeedBrokers(address), kgo.Dialer(side.dial),
		kgo.ConsumeTopics("kgo"), kgo.ConsumerGroup("kgo"),
		kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()), kgo.RecordPartitioner(kgo.RoundRobinPartitioner()))
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()

	ctx, cancel := context.WithTimeout(t.Context(), cluster.Patience)
	defer cancel()
	want, got := values("kgo"), map[string]bool{}
	for value := range want {
		if err := client.ProduceSync(ctx, &kgo.Record{Topic: "kgo", Value: []byte(value)}).FirstErr(); err != nil {
			t.Fatal(err)
		}
	}

	for len(got) < len(want) && ctx.Err() == nil {
		client.PollFetches(ctx).EachRecord(func(r *kgo.Record) { got[string(r.Value)] = true })
	}
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("consumed values (-want +got):\n%s", d)
	}

	if err := client.CommitUncommittedOffsets(ctx); err != nil {
		t.Error(err)
	}
}

// A saramaDialer makes a recorder usable as sarama's proxy dialer.
type saramaDialer struct{ side *recorder }

func (d saramaDialer) Dial(network, address string) (net.Conn, error) {
	return d.side.dial(context.Background(), network, address)
}

// workSarama produces to all partitions and consumes the records without a group.
func workSarama(t *testing.T, address string, side *recorder) {
	createTopic(t, "sarama")
	config := sarama.NewConfig()
	config.Version = sarama.MaxVersion
	config.Net.Proxy.Enable, config.Net.Proxy.Dialer = true, saramaDialer{side}
	config.Producer.Return.Successes = true
	config.Producer.Partitioner = sarama.NewRoundRobinPartitioner
	client, err := sarama.NewClient([]string{address}, config)
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()

	producer, err := sarama.NewSyncProducerFromClient(client)
	if err != nil {
		t.Fatal(err)
	}
	defer producer.Close()
	want, got := values("sarama"), map[string]bool{}
	for value := range want {
		if _, _, err := producer.SendMessage(&sarama.ProducerMessage{
			Topic: "sarama",
			Value: sarama.StringEncoder(value),
		}); err != nil {
			t.Fatal(err)
		}
	}

	consumer, err := sarama.NewConsumerFromClient(client)
	if err != nil {
		t.Fatal(err)
	}
	defer consumer.Close()
	for partition := range int32(partitions) {
		c, err := consumer.ConsumePartition("sarama", partition, sarama.OffsetOldest)
		if err != nil {
			t.Fatal(err)
		}
		for range messages / partitions {
			select {
			case m := <-c.Messages():
				got[string(m.Value)] = true
			case <-time.After(cluster.Patience):
				t.Fatalf("partition %d: received no message for %s", partition, cluster.Patience)
			}
		}
		if err := c.Close(); err != nil {
			t.Fatal(err)
		}
	}

	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("consumed values (-want +got):\n%s", d)
	}
}

// workConsole creates a topic, produces to it, consumes from it in a group and
// describes the group, all with Kafka's console tools. They have no option for
// a dialer, so a second tap records what they send and receive.
func workConsole(t *testing.T, address string, side *recorder) {
	recording, err := tap.Start(catalog(t), "127.0.0.1:0", address, watching{side, map[int]*connection{}}, func(string) {})
	if err != nil {
		t.Fatal(err)
	}
	defer recording.Close()

	run := func(in, tool string, args ...string) string {
		t.Helper()
		text, err := cluster.Tool(t.Context(), strings.NewReader(in), "org.apache.kafka.tools."+tool,
			append(args, "--bootstrap-server", recording.Addr().String())...)
		if err != nil {
			t.Fatal(err)
		}
		return text
	}

	run("", "TopicCommand", "--create", "--topic", "console",
		"--partitions", fmt.Sprint(partitions), "--replication-factor", fmt.Sprint(nodes))
	awaitLeaders(t, "console")

	want := values("console")
	// The producer does not wait for full batches, so each line becomes a batch
	// for another partition.
	run(strings.Join(slices.Collect(maps.Keys(want)), "\n")+"\n", "ConsoleProducer", "--topic", "console",
		"--command-property", "partitioner.class=org.apache.kafka.clients.producer.RoundRobinPartitioner")

	got := map[string]bool{}
	text := run("", "consumer.ConsoleConsumer", "--topic", "console", "--group", "console", "--from-beginning",
		"--max-messages", fmt.Sprint(messages), "--timeout-ms", fmt.Sprint(cluster.Patience.Milliseconds()))
	for line := range strings.Lines(text) {
		got[strings.TrimSuffix(line, "\n")] = true
	}
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("consumed values (-want +got):\n%s", d)
	}

	if text := run("", "consumer.group.ConsumerGroupCommand", "--describe", "--group", "console"); strings.Count(text, " console ") < partitions {
		t.Errorf("the description of the group must have %d partitions; it is\n%s", partitions, text)
	}
	side.idle(t) // the second tap must forward all that it has recorded
}
