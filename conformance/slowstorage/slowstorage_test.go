// Package slowstorage_test runs idempotent producers against a kapi.Server whose handlers ignore
// sequence numbers, and whose storage is slow and sometimes fails.
package slowstorage_test

import (
	"testing"
	"time"

	"github.com/kgen-go/kgen/conformance/internal/paced"
)

// A batch can overtake a failed one only if both are in flight. So a flush takes longer than the pause,
// but not much: librdkafka sends no further batch for a partition that has five records in flight.
const flushTime = 30 * time.Millisecond

var trickle = paced.Load{Topic: topicName, Partitions: 2, Records: 300, Size: 100, Pause: 20 * time.Millisecond}

// someFail fails the first record and every 25th, and every third of those again when it is resent.
func someFail(key int) int {
	switch {
	case key%75 == 50:
		return 2
	case key%25 == 0:
		return 1
	default:
		return 0
	}
}

func TestFailedWritesLoseNoRecords(t *testing.T) {
	handlers := []struct {
		name           string
		handler        handler
		onceAndInOrder bool
	}{
		{"blocking", blocking, true},
		{"Later", laterWithEarlier, true},
		{"blocking in Later", blockingInLater, true},
		{"Later ignoring earlier", laterIgnoringEarlier, false},
	}
	failures := []struct {
		name    string
		failure failure
	}{
		{"partition code", partitionCode},
		{"returned code", returnedCode},
		{"plain error", plainError}, // closes the connection
	}

	type trial struct {
		name           string
		broker         *broker
		onceAndInOrder bool
	}
	for _, c := range paced.Clients {
		t.Run(c.Name, func(t *testing.T) {
			t.Parallel()
			var trials []trial
			var addrs []string
			for _, h := range handlers {
				for _, f := range failures {
					b := startBroker(t, newStorage(trickle.Partitions, flushTime, someFail), h.handler, f.failure)
					// franz-go can start a new connection with a later batch, before it resends the earlier ones.
					canSkipAhead := c.Name == "franz-go" && f.failure == plainError
					trials = append(trials, trial{h.name + "/" + f.name, b, h.onceAndInOrder && !canSkipAhead})
					addrs = append(addrs, b.addr())
				}
			}

			reports := c.Send(t, trickle, addrs) // in one process, because a JVM is slow to start

			for _, trial := range trials {
				t.Run(trial.name, func(t *testing.T) {
					checkStorage(t, trial.broker.storage, reports[trial.broker.addr()], trial.onceAndInOrder)
				})
			}
		})
	}
}

func checkStorage(t *testing.T, s *storage, r *paced.Report, onceAndInOrder bool) {
	logs, counts := s.contents()
	d := paced.FindDamage(logs, r.Acknowledged)
	t.Logf("%d of %d batches failed; %d records lost, %d duplicated, %d reordered",
		counts.failedBatches, counts.batches, len(d.Lost), len(d.Duplicated), len(d.Reordered))

	if counts.failedBatches == 0 {
		t.Error("no batch failed")
	}
	if len(r.Acknowledged) != trickle.Records {
		t.Errorf("%d records were acknowledged, want %d; failures: %q", len(r.Acknowledged), trickle.Records, r.Failures)
	}
	if d.Lost != nil {
		t.Errorf("acknowledged, but not stored: %v", d.Lost)
	}
	if onceAndInOrder && d.Duplicated != nil {
		t.Errorf("stored again: %v", d.Duplicated)
	}
	if onceAndInOrder && d.Reordered != nil {
		t.Errorf("first stored behind a later record: %v", d.Reordered)
	}
}
