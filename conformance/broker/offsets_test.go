package broker_test

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
)

// examples/offsets must print the commits that are in effect, and no aborted, open or deleted ones.
func TestExampleOffsets(t *testing.T) {
	const topic = "current-offsets"
	b := theBroker(t)
	c := b.connect(t)
	fillTrimTopic(t, c, topic)
	program := filepath.Join(t.TempDir(), "offsets.exe")
	run(t, "../../examples/offsets", "go", "build", "-o", program, ".") // in the main module

	// Each group starts at offset 1, and is named for what happens to its next commit.
	for _, group := range []string{"aborted", "committed", "deleted", "open", "overtaken"} {
		commitEach(t, c, "txn-"+group, topic, []int64{1})
	}
	commitInTransaction(t, c, "txn-aborted", topic, 2)(false)
	commitInTransaction(t, c, "txn-committed", topic, 3)(true)
	_, err := kapi.Ask(t.Context(), c, deleteOffsets("txn-deleted", topic, 0))
	must(t, "OffsetDelete", err)

	endOpen := commitInTransaction(t, c, "txn-open", topic, 4)
	defer endOpen(false)

	endOvertaken := commitInTransaction(t, c, "txn-overtaken", topic, 5)
	commitEach(t, c, "txn-overtaken", topic, []int64{6})
	endOvertaken(true)

	out := run(t, ".", program, b.Addr)

	var got []string
	for line := range strings.Lines(out) {
		if strings.Contains(line, " "+topic+" ") { // other tests share the broker
			got = append(got, strings.TrimSpace(line))
		}
	}
	want := []string{
		"txn-aborted current-offsets 0 1",
		"txn-committed current-offsets 0 3",
		"txn-open current-offsets 0 1",
		"txn-overtaken current-offsets 0 6",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("offsets (-want +got):\n%s", diff)
	}
	if offsets := committedOffsets(t, c, "txn-overtaken"); offsets[0] != 6 {
		t.Errorf("Kafka returns %v for the overtaken commit, want the later offset, 6", offsets)
	}
}

// commitInTransaction commits an offset of partition 0 in a new transaction. The function
// that it returns ends the transaction, and waits for the marker.
func commitInTransaction(t *testing.T, c *kapi.Cluster, group, topic string, offset int64) (end func(committed bool)) {
	producer, err := kapi.Ask(t.Context(), c, initProducerID(kwire.StringOf(group)))
	must(t, "InitProducerId", err)

	req := kafka.NewTxnOffsetCommitRequest()
	req.TransactionalId, req.GroupId = group, group
	req.ProducerId, req.ProducerEpoch = producer.ProducerId, producer.ProducerEpoch
	entry := kwire.Add(&req.Topics)
	entry.Name = topic
	kwire.Add(&entry.Partitions).CommittedOffset = offset
	_, err = kapi.Ask(t.Context(), c, req)
	must(t, "TxnOffsetCommit", err)

	return func(committed bool) {
		req := kafka.NewEndTxnRequest()
		req.TransactionalId, req.Committed = group, committed
		req.ProducerId, req.ProducerEpoch = producer.ProducerId, producer.ProducerEpoch
		_, err := kapi.Ask(t.Context(), c, req)
		must(t, "EndTxn", err)

		// The coordinator lets a producer start again only when it has written all markers.
		_, err = kapi.Ask(t.Context(), c, initProducerID(kwire.StringOf(group)))
		must(t, "waiting for the marker", err)
	}
}
