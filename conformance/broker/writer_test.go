package broker_test

import (
	"fmt"
	"os/exec"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kwire"
)

// A transactionWriter fills a topic with the producer in examples/transactions.
type transactionWriter struct {
	t       *testing.T
	broker  broker
	cluster *kapi.Cluster
	program string
	topic   string
}

func (b broker) newTransactionWriter(t *testing.T, topic string) transactionWriter {
	// A new broker can take longer to start its coordinator than the program waits.
	c := b.connect(t)
	_, err := kapi.Ask(t.Context(), c, initProducerID(kwire.StringOf(topic)))
	must(t, "waiting for the transaction coordinator", err)

	return transactionWriter{
		t:       t,
		broker:  b,
		cluster: c,
		program: buildTransactionDriver(t),
		topic:   topic,
	}
}

// write adds a transaction to the topic, and waits for its marker.
func (w transactionWriter) write(outcome string, values []string) {
	w.t.Helper()
	cmd := exec.CommandContext(w.t.Context(), w.program, w.broker.Addr, "write", w.topic, outcome)
	cmd.Stdin = strings.NewReader(strings.Join(values, " "))
	if out, err := cmd.CombinedOutput(); err != nil {
		w.t.Fatalf("writing a transaction: %v\n%s", err, out)
	}
	w.awaitMarkers(w.topic)
}

// awaitMarkers waits until a topic has no open transaction.
func (w transactionWriter) awaitMarkers(topic string) {
	w.t.Helper()
	must(w.t, "waiting for markers", cluster.Within(func() error {
		stable := w.end(topic, kenum.IsolationLevelReadCommitted)
		if end := w.end(topic, kenum.IsolationLevelReadUncommitted); stable < end {
			return fmt.Errorf("%s is stable up to %d, but ends at %d", topic, stable, end)
		}
		return nil
	}))
}

// end returns the end of a topic, as consumers with an isolation level see it.
func (w transactionWriter) end(topic string, level kenum.IsolationLevel) int64 {
	w.t.Helper()
	req := kafka.NewListOffsetsRequest()
	req.ReplicaId, req.IsolationLevel = -1, int8(level)
	asked := kwire.Add(&req.Topics)
	asked.Name = topic
	kwire.Add(&asked.Partitions).Timestamp = int64(kenum.OffsetSpecLatest)

	resp, err := kapi.Ask(w.t.Context(), w.cluster, req)
	must(w.t, "ListOffsets", err)
	return resp.Topics[0].Partitions[0].Offset
}
