package broker_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/examples/client"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// committedValues has what a consumer with read_committed sees at each offset after
// writeTransactions. Each run of the example ends with a commit marker, an aborted record
// and an abort marker. Its first two records share a batch.
var committedValues = []string{
	"three figs", "a lemon", "a melon", "", "", "",
	"three figs", "a lemon", "a melon", "", "", "",
	"last",
}

// Kafka's consumer and fetchCommitted must see only what examples/transactions has committed.
func TestExampleTransactions(t *testing.T) {
	const topic = "guide-transactions"
	b := theBroker(t)
	b.writeTransactions(t, topic)

	for name, offset := range map[string]int{"from the start": 0, "inside a batch": 1} {
		t.Run("Kafka "+name, func(t *testing.T) {
			want := committedFrom(offset)

			got := kafkaTool(t, nil, "org.apache.kafka.tools.consumer.ConsoleConsumer",
				"--bootstrap-server", b.Addr, "--topic", topic, "--partition", "0", "--offset", fmt.Sprint(offset),
				"--isolation-level", "read_committed", "--max-messages", fmt.Sprint(strings.Count(want, "\n")),
				"--timeout-ms", fmt.Sprint(cluster.Patience.Milliseconds()),
				"--formatter-property", "print.offset=true")

			got = strings.NewReplacer("Offset:", "", "\t", ": ").Replace(got)
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("records (-want +got):\n%s", diff)
			}
		})
	}

	t.Run("fetchCommitted", func(t *testing.T) {
		program := buildTransactionDriver(t)
		end := len(committedValues)
		for offset := range end + 1 {
			want := committedFrom(offset) + fmt.Sprintln("next", end)

			got := run(t, ".", program, b.Addr, "read", topic, fmt.Sprint(offset))

			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("records from offset %d (-want +got):\n%s", offset, diff)
			}
		}
	})
}

func TestClusterCannotProduceTransactionalBatch(t *testing.T) {
	b := theBroker(t)
	topic := b.topic(t, b.dial(t), "guide-no-transaction")
	batch := batchOf(t, &records.BuilderOptions{Producer: &records.Producer{ID: 1 << 41}, Transactional: true}, 1, 1000)

	_, err := b.connect(t).Produce(t.Context(), topic.Name, 0, batch)

	if want := kerror.TransactionalIdAuthorizationFailed.Err(); !errors.Is(err, want) {
		t.Errorf("Produce() = %v, want %v", err, want)
	}
}

// writeTransactions creates a topic, and runs the example twice. It then appends a plain
// record, which a consumer reaches only after all transactions.
func (b broker) writeTransactions(t *testing.T, name string) {
	c := b.dial(t)
	topic := b.topic(t, c, name)
	_, err := kapi.Ask(t.Context(), b.connect(t), initProducerID(kwire.StringOf(name)))
	must(t, "waiting for the coordinator", err)

	program := filepath.Join(t.TempDir(), "transactions.exe")
	run(t, ".", "go", "build", "-o", program, "github.com/kgen-go/kgen/examples/transactions")
	run(t, ".", program, b.Addr, name)
	run(t, ".", program, b.Addr, name)

	must(t, "waiting for the last marker", cluster.Within(func() error {
		end, err := c.ListOffset(name, client.Latest)
		if want := int64(len(committedValues) - 1); err == nil && end < want {
			return fmt.Errorf("the partition ends at %d, want %d", end, want)
		}
		return err
	}))
	_, err = c.Produce(topic, records.None, records.Record{Timestamp: time.Now().UnixMilli(), Value: []byte("last")})
	must(t, "Produce", err)
}

// committedFrom returns the lines that a reader must print if it starts at an offset.
func committedFrom(start int) string {
	var lines strings.Builder
	for offset, value := range committedValues {
		if offset >= start && value != "" {
			fmt.Fprintf(&lines, "%d: %s\n", offset, value)
		}
	}
	return lines.String()
}

// buildTransactionDriver builds examples/transactions with testdata/transactions.go.txt in place
// of its main.go, and returns the path of the program.
func buildTransactionDriver(t *testing.T) string {
	main, err := filepath.Abs(root + "/examples/transactions/main.go")
	must(t, "finding the example", err)
	overlay, err := json.Marshal(map[string]any{"Replace": map[string]string{main: "testdata/transactions.go.txt"}})
	must(t, "encoding the overlay", err)

	dir := t.TempDir()
	overlayFile, program := filepath.Join(dir, "overlay.json"), filepath.Join(dir, "driver.exe")
	must(t, "saving the overlay", os.WriteFile(overlayFile, overlay, 0o644))
	run(t, ".", "go", "build", "-overlay", overlayFile, "-o", program, "github.com/kgen-go/kgen/examples/transactions")
	return program
}
