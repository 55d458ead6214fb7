package traffic

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"testing"

	"github.com/IBM/sarama"
	"github.com/twmb/franz-go/pkg/kgo"

	"github.com/kgen-go/kgen/conformance/internal/java"
	"github.com/kgen-go/kgen/conformance/internal/python"
)

// A client runs a producer and a group consumer, with their default settings.
type client struct {
	name string
	run  func(context.Context, job) error
}

// A job is the work of a client.
type job struct {
	addr, group string
	produce     <-chan record // closing it stops the client
	consumed    chan<- string // for the value of each record
}

// args returns the command line of a client that is a program.
func (j job) args() []string { return append([]string{j.addr, j.group}, topicNames()...) }

func installClients(t *testing.T) []client {
	defer func() {
		if t.Skipped() {
			t.Error("a recording needs all clients")
		}
	}()
	packages := python.Install(t, "../librdkafka/testdata/requirements.txt")
	runLibrdkafka := func(ctx context.Context, j job) error {
		return runProgram(packages.Command(ctx, append([]string{"testdata/librdkafka.py"}, j.args()...)...), j)
	}

	return []client{{"Java", runJava}, {"librdkafka", runLibrdkafka}, {"franz-go", runFranzGo}, {"sarama", runSarama}}
}

func runJava(ctx context.Context, j job) error {
	cmd, err := java.Command(ctx, "256m", "TrafficTool", j.args()...)
	if err != nil {
		return err
	}
	return runProgram(cmd, j)
}

// runProgram runs a client that reads lines of "TOPIC KEY VALUE", and prints the values that it consumes.
func runProgram(cmd *exec.Cmd, j job) error {
	cmd.Stderr = os.Stderr
	in, err := cmd.StdinPipe()
	if err != nil {
		return err
	}
	out, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}

	go func() {
		defer in.Close()
		for r := range j.produce {
			fmt.Fprintf(in, "%s %s %s\n", r.topic, r.key, r.value)
		}
	}()
	lines := bufio.NewScanner(out)
	for lines.Scan() {
		j.consumed <- lines.Text()
	}
	return errors.Join(lines.Err(), cmd.Wait())
}

func runFranzGo(ctx context.Context, j job) error {
	producer, err := kgo.NewClient(kgo.SeedBrokers(j.addr))
	if err != nil {
		return err
	}
	defer producer.Close()
	consumer, err := kgo.NewClient(kgo.SeedBrokers(j.addr), kgo.ConsumerGroup(j.group), kgo.ConsumeTopics(topicNames()...))
	if err != nil {
		return err
	}
	defer consumer.Close()

	consuming, stop := context.WithCancel(ctx)
	go func() {
		defer stop()
		for r := range j.produce {
			producer.Produce(ctx, &kgo.Record{Topic: r.topic, Key: r.key, Value: r.value}, nil)
		}
	}()
	for {
		fetches := consumer.PollFetches(consuming)
		if consuming.Err() != nil {
			return producer.Flush(ctx)
		}
		if err := fetches.Err(); err != nil {
			return err
		}
		fetches.EachRecord(func(r *kgo.Record) { j.consumed <- string(r.Value) })
	}
}

func runSarama(ctx context.Context, j job) error {
	consumer, err := sarama.NewConsumerGroup([]string{j.addr}, j.group, sarama.NewConfig())
	if err != nil {
		return err
	}
	defer consumer.Close()
	producer, err := sarama.NewAsyncProducer([]string{j.addr}, sarama.NewConfig())
	if err != nil {
		return err
	}

	consuming, stop := context.WithCancel(ctx)
	go func() {
		defer stop()
		for r := range j.produce {
			m := &sarama.ProducerMessage{Topic: r.topic, Value: sarama.ByteEncoder(r.value)}
			if r.key != nil {
				m.Key = sarama.ByteEncoder(r.key)
			}
			producer.Input() <- m
		}
	}()
	for consuming.Err() == nil {
		if err := consumer.Consume(consuming, topicNames(), saramaHandler{j.consumed}); err != nil {
			return err
		}
	}
	return producer.Close()
}

type saramaHandler struct{ consumed chan<- string }

func (saramaHandler) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (saramaHandler) Cleanup(sarama.ConsumerGroupSession) error { return nil }

func (h saramaHandler) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for m := range claim.Messages() {
		h.consumed <- string(m.Value)
		session.MarkMessage(m, "")
	}
	return nil
}
