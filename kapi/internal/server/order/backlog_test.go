package order

import (
	"fmt"
	"strings"
	"testing"
)

func TestBacklogRefusesGapsUntilItsProducerHasCaughtUp(t *testing.T) {
	// A step is "EPOCH:START+COUNT OUTCOME". The table must refuse exactly the batches with that outcome.
	for name, test := range map[string]struct {
		steps      string
		hasBacklog bool
	}{
		"no_failure":             {"0:0+1 ok, 0:5+1 ok", false},
		"failure":                {"0:7+1 fails, 0:8+1 refused, 0:9+1 refused", true},
		"resent_in_part":         {"0:7+1 fails, 0:8+1 refused, 0:9+1 refused, 0:7+1 ok, 0:8+1 ok", true},
		"resent_in_full":         {"0:7+1 fails, 0:8+1 refused, 0:9+1 refused, 0:7+1 ok, 0:8+1 ok, 0:9+1 ok", false},
		"gap_while_catching_up":  {"0:7+1 fails, 0:8+1 refused, 0:9+1 refused, 0:7+1 ok, 0:9+1 refused", true},
		"second_failure":         {"0:7+1 fails, 0:8+1 refused, 0:7+1 ok, 0:8+1 fails, 0:9+1 refused, 0:8+1 ok, 0:9+1 ok", false},
		"earlier_batch_fails":    {"0:7+1 fails, 0:5+1 fails, 0:6+1 refused", true},
		"stored_on_another_node": {"0:7+1 fails, 0:21+1 refused, 0:21+1 ok", false},
		"failure_after_a_move":   {"0:7+1 fails, 0:21+1 refused, 0:21+1 fails, 0:22+1 refused, 0:21+1 ok, 0:22+1 ok", false},
		"refusal_fills_no_gap":   {"0:7+1 fails, 0:8+1 refused, 0:7+1 fails, 0:8+1 refused", true},
		"split_batch":            {"0:0+10 fails, 0:0+5 ok, 0:10+5 refused, 0:5+5 ok, 0:10+5 ok", false},
		"wrap":                   {"0:2147483647+1 fails, 0:0+1 refused, 0:2147483647+1 ok, 0:0+1 ok", false},

		"new_epoch_from_0":           {"0:7+1 fails, 1:0+1 ok", false},
		"new_epoch_from_1":           {"0:7+1 fails, 1:1+1 refused", true},
		"new_epoch_keeps_the_length": {"0:7+1 fails, 0:8+1 refused, 0:9+1 refused, 1:0+1 ok, 1:2+1 refused", true},
		"new_epoch_in_part":          {"0:7+1 fails, 0:8+1 refused, 0:9+1 refused, 1:0+1 ok, 1:1+1 ok", true},
		"new_epoch_in_full":          {"0:7+1 fails, 0:8+1 refused, 0:9+1 refused, 1:0+1 ok, 1:1+1 ok, 1:2+1 ok", false},
	} {
		t.Run(name, func(t *testing.T) {
			var table backlogTable
			for step := range strings.SplitSeq(test.steps, ", ") {
				b, outcome := make([]arrivedBatch, 1), ""
				if _, err := fmt.Sscanf(step, "%d:%d+%d %s", &b[0].epoch, &b[0].start, &b[0].end, &outcome); err != nil {
					t.Fatal(err)
				}
				b[0].end += b[0].start

				if isRefused := len(table.overtaking(b)) > 0; isRefused != (outcome == "refused") {
					t.Fatalf("%s: refused = %t", step, isRefused)
				}
				b[0].outcome.isAcknowledged = outcome == "ok"
				if err := table.update(b); err != nil {
					t.Fatal(err)
				}
			}

			otherProducer := arrivedBatch{batchSource: batchSource{producer: 1}}
			if got := table.includeAny([]arrivedBatch{otherProducer, {}}); got != test.hasBacklog {
				t.Errorf("the producer has a backlog: %t, want %t", got, test.hasBacklog)
			}
			if table.includeAny([]arrivedBatch{otherProducer}) {
				t.Error("another producer has a backlog")
			}
		})
	}
}

func TestNumberOfBacklogsIsLimited(t *testing.T) {
	var table backlogTable
	failed := make([]arrivedBatch, maxBacklogs+1)
	for i := range failed {
		failed[i].producer = int64(i)
	}

	atLimit, beyond := table.update(failed[:maxBacklogs]), table.update(failed[maxBacklogs:])

	if atLimit != nil || beyond != errTooManyBacklogs {
		t.Errorf("got %v at the limit and %v beyond it", atLimit, beyond)
	}
}
