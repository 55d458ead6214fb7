// Package slowstorage_test runs idempotent producers against a kapi.Server whose handlers ignore
// sequence numbers, and whose storage is slow and sometimes fails.
package slowstorage_test

import (
	"slices"
	"testing"
	"time"
)

// A batch can overtake a failed one only if both are in flight. So a flush takes longer than the pause,
// but not much: librdkafka sends no further batch for a partition that has five records in flight.
const flushTime = 30 * time.Millisecond

var trickle = load{partitions: 2, records: 300, size: 100, pause: 20 * time.Millisecond}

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
	for _, c := range clients {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			var trials []trial
			var addrs []string
			for _, h := range handlers {
				for _, f := range failures {
					b := startBroker(t, newStorage(trickle.partitions, flushTime, someFail), h.handler, f.failure)
					// franz-go can start a new connection with a later batch, before it resends the earlier ones.
					canSkipAhead := c.name == "franz-go" && f.failure == plainError
					trials = append(trials, trial{h.name + "/" + f.name, b, h.onceAndInOrder && !canSkipAhead})
					addrs = append(addrs, b.addr())
				}
			}

			reports := c.send(t, trickle, addrs) // in one process, because a JVM is slow to start

			for _, trial := range trials {
				t.Run(trial.name, func(t *testing.T) {
					checkStorage(t, trial.broker.storage, reports[trial.broker.addr()], trial.onceAndInOrder)
				})
			}
		})
	}
}

func checkStorage(t *testing.T, s *storage, r *report, onceAndInOrder bool) {
	logs, counts := s.contents()
	d := findDamage(logs, r.acknowledged)
	t.Logf("%d of %d batches failed; %d records lost, %d duplicated, %d reordered",
		counts.failedBatches, counts.batches, len(d.lost), len(d.duplicated), len(d.reordered))

	if counts.failedBatches == 0 {
		t.Error("no batch failed")
	}
	if len(r.acknowledged) != trickle.records {
		t.Errorf("%d records were acknowledged, want %d; failures: %q", len(r.acknowledged), trickle.records, r.failures)
	}
	if d.lost != nil {
		t.Errorf("acknowledged, but not stored: %v", d.lost)
	}
	if onceAndInOrder && d.duplicated != nil {
		t.Errorf("stored again: %v", d.duplicated)
	}
	if onceAndInOrder && d.reordered != nil {
		t.Errorf("first stored behind a later record: %v", d.reordered)
	}
}

// damage lists the keys of records that are not stored as they were sent.
type damage struct{ lost, duplicated, reordered []int }

func findDamage(logs [][]int, acknowledged []int) damage {
	var d damage
	stored := map[int]bool{}
	for _, keys := range logs {
		for i, key := range keys {
			switch {
			case stored[key]:
				d.duplicated = append(d.duplicated, key)
			case key < slices.Max(keys[:i+1]):
				d.reordered = append(d.reordered, key)
			}
			stored[key] = true
		}
	}

	for _, key := range acknowledged {
		if !stored[key] {
			d.lost = append(d.lost, key)
		}
	}
	return d
}
