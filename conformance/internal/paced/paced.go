// Package paced sends numbered records at a given rate, with the idempotent producers of Kafka,
// librdkafka, franz-go and KafkaJS.
package paced

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"os/exec"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl/plain"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/conformance/internal/java"
	"github.com/kgen-go/kgen/conformance/internal/node"
	"github.com/kgen-go/kgen/conformance/internal/python"
)

// A Load is what a producer sends. The keys count from 0, and the partitions take turns.
type Load struct {
	Topic      string
	Partitions int
	Records    int
	Size       int           // of each value
	Pause      time.Duration // after each record

	Timeout        time.Duration // after which the producer gives up on a connection; zero means 30 seconds
	User, Password string        // for SASL PLAIN, unless User is empty
}

func (l Load) timeout() time.Duration { return cmp.Or(l.Timeout, 30*time.Second) }

// A Report is what a producer has told its application.
type Report struct {
	Acknowledged []int    // keys
	Offsets      []int64  // of those records
	Failures     []string // a key and its error
}

func (r *Report) acknowledge(key int, offset int64) {
	r.Acknowledged, r.Offsets = append(r.Acknowledged, key), append(r.Offsets, offset)
}

// A Client sends a load to several brokers at once, with an idempotent producer for each.
// It returns the reports by address.
type Client struct {
	Name string
	Send func(tb testing.TB, l Load, addrs []string) map[string]*Report
}

// Clients has one client for each library that keeps several requests in flight.
var Clients = []Client{
	{"java", sendWithJava},
	{"librdkafka", sendWithLibrdkafka},
	{"franz-go", sendWithFranzGo},
}

// KafkaJS sends one request at a time, and gives a batch new timestamps when it resends it.
var KafkaJS = Client{"kafkajs", sendWithKafkaJS}

func newReports(addrs []string) map[string]*Report {
	reports := map[string]*Report{}
	for _, addr := range addrs {
		reports[addr] = new(Report)
	}
	return reports
}

func sendWithJava(tb testing.TB, l Load, addrs []string) map[string]*Report {
	_, err := java.Jars() // the first download does not count toward the time limit
	check(tb, err)

	cmd, err := java.Command(patience(tb), "128m", "PacedTool")
	check(tb, err)
	return sendWithProgram(tb, cmd, l, addrs)
}

func sendWithLibrdkafka(tb testing.TB, l Load, addrs []string) map[string]*Report {
	packages := python.Install(tb, "../librdkafka/testdata/requirements.txt") // paths start at the directory of the test
	return sendWithProgram(tb, packages.Command(patience(tb), "../internal/paced/paced.py"), l, addrs)
}

func sendWithKafkaJS(tb testing.TB, l Load, addrs []string) map[string]*Report {
	packages := node.Install(tb, "../internal/paced/package.json")
	return sendWithProgram(tb, packages.Command(patience(tb), "../internal/paced/paced.cts"), l, addrs)
}

// sendWithProgram runs a command with the arguments and the output that PacedTool.java describes.
func sendWithProgram(tb testing.TB, cmd *exec.Cmd, l Load, addrs []string) map[string]*Report {
	for _, arg := range []any{l.Topic, l.Partitions, l.Records, l.Size, l.Pause.Milliseconds(), l.timeout().Milliseconds(), l.User, l.Password} {
		cmd.Args = append(cmd.Args, fmt.Sprint(arg))
	}
	cmd.Args = append(cmd.Args, addrs...)
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		tb.Fatalf("%v: %v\n%s", cmd, err, &stderr)
	}

	reports := newReports(addrs)
	for line := range strings.Lines(string(out)) {
		addr, outcome, _ := strings.Cut(strings.TrimSpace(line), " ")
		r := reports[addr]
		if r == nil {
			tb.Fatalf("%v printed %q", cmd, line)
		}

		var key int
		var offset int64
		if _, err := fmt.Sscan(outcome, &key, &offset); err == nil {
			r.acknowledge(key, offset)
		} else {
			r.Failures = append(r.Failures, outcome)
		}
	}
	return reports
}

func sendWithFranzGo(tb testing.TB, l Load, addrs []string) map[string]*Report {
	ctx := patience(tb)
	reports := newReports(addrs)

	var producers sync.WaitGroup
	for addr, r := range reports {
		options := []kgo.Opt{
			kgo.SeedBrokers(addr),
			kgo.RecordPartitioner(kgo.ManualPartitioner()),
			kgo.AlwaysRetryEOF(), // a fault can hit the first request of a connection
			kgo.ProduceRequestTimeout(l.timeout() / 2),
			kgo.RequestTimeoutOverhead(l.timeout() / 2),
			// Long pauses after a failure would gather the records into few batches.
			kgo.MetadataMinAge(10 * time.Millisecond),
			kgo.RetryBackoffFn(func(int) time.Duration { return 10 * time.Millisecond }),
		}
		if l.User != "" {
			options = append(options, kgo.SASL(plain.Auth{User: l.User, Pass: l.Password}.AsMechanism()))
		}
		producer, err := kgo.NewClient(options...)
		check(tb, err)

		producers.Go(func() {
			defer producer.Close()
			produceAll(ctx, producer, l, r)
		})
	}
	producers.Wait()
	return reports
}

func produceAll(ctx context.Context, producer *kgo.Client, l Load, r *Report) {
	for key := range l.Records {
		record := &kgo.Record{
			Topic:     l.Topic,
			Partition: int32(key % l.Partitions),
			Key:       []byte(strconv.Itoa(key)),
			Value:     make([]byte, l.Size),
		}
		producer.Produce(ctx, record, func(_ *kgo.Record, err error) { // one call at a time
			if err == nil {
				r.acknowledge(key, record.Offset)
			} else {
				r.Failures = append(r.Failures, fmt.Sprint(key, " ", err))
			}
		})
		time.Sleep(l.Pause)
	}
	producer.Flush(ctx) // if it times out, acknowledgments are missing
}

func patience(tb testing.TB) context.Context {
	ctx, cancel := context.WithTimeout(tb.Context(), cluster.Patience)
	tb.Cleanup(cancel)
	return ctx
}

func check(tb testing.TB, err error) {
	tb.Helper()
	if err != nil {
		tb.Fatal(err)
	}
}
