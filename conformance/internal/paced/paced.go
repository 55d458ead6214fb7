package slowstorage_test

import (
	"bytes"
	"context"
	"fmt"
	"os/exec"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/conformance/internal/java"
	"github.com/kgen-go/kgen/conformance/internal/python"
)

// A load is what a producer sends. The keys count from 0, and the partitions take turns.
type load struct {
	partitions int
	records    int
	size       int           // of each value
	pause      time.Duration // after each record
}

// A report is what a producer has told its application.
type report struct {
	acknowledged []int    // keys
	failures     []string // a key and its error
}

// A client sends a load to several brokers at once, with an idempotent producer for each.
// It returns the reports by address.
type client struct {
	name string
	send func(tb testing.TB, l load, addrs []string) map[string]*report
}

var clients = []client{
	{"java", sendWithJava},
	{"librdkafka", sendWithLibrdkafka},
	{"franz-go", sendWithFranzGo},
}

func newReports(addrs []string) map[string]*report {
	reports := map[string]*report{}
	for _, addr := range addrs {
		reports[addr] = new(report)
	}
	return reports
}

func sendWithJava(tb testing.TB, l load, addrs []string) map[string]*report {
	_, err := java.Jars() // the first download does not count toward the time limit
	check(tb, err)

	cmd, err := java.Command(patience(tb), "128m", "PacedTool")
	check(tb, err)
	return sendWithProgram(tb, cmd, l, addrs)
}

func sendWithLibrdkafka(tb testing.TB, l load, addrs []string) map[string]*report {
	packages := python.Install(tb, "../librdkafka/testdata/requirements.txt")
	return sendWithProgram(tb, packages.Command(patience(tb), "testdata/paced.py"), l, addrs)
}

// sendWithProgram runs a command with the arguments and the output that PacedTool.java describes.
func sendWithProgram(tb testing.TB, cmd *exec.Cmd, l load, addrs []string) map[string]*report {
	for _, arg := range []any{topicName, l.partitions, l.records, l.size, l.pause.Milliseconds()} {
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

		if key, err := strconv.Atoi(outcome); err == nil {
			r.acknowledged = append(r.acknowledged, key)
		} else {
			r.failures = append(r.failures, outcome)
		}
	}
	return reports
}

func sendWithFranzGo(tb testing.TB, l load, addrs []string) map[string]*report {
	ctx := patience(tb)
	reports := newReports(addrs)

	var producers sync.WaitGroup
	for addr, r := range reports {
		producer, err := kgo.NewClient(
			kgo.SeedBrokers(addr),
			kgo.RecordPartitioner(kgo.ManualPartitioner()),
			// Long pauses after a failure would gather the records into few batches.
			kgo.MetadataMinAge(10*time.Millisecond),
			kgo.RetryBackoffFn(func(int) time.Duration { return 10 * time.Millisecond }))
		check(tb, err)

		producers.Go(func() {
			defer producer.Close()
			produceAll(ctx, producer, l, r)
		})
	}
	producers.Wait()
	return reports
}

func produceAll(ctx context.Context, producer *kgo.Client, l load, r *report) {
	for key := range l.records {
		record := &kgo.Record{
			Topic:     topicName,
			Partition: int32(key % l.partitions),
			Key:       []byte(strconv.Itoa(key)),
			Value:     make([]byte, l.size),
		}
		producer.Produce(ctx, record, func(_ *kgo.Record, err error) { // one call at a time
			if err == nil {
				r.acknowledged = append(r.acknowledged, key)
			} else {
				r.failures = append(r.failures, fmt.Sprint(key, " ", err))
			}
		})
		time.Sleep(l.pause)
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
