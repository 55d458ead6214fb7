//go:build unix

// Package production_test runs real producers against the program in examples/production, through
// faults of the network and kills of the process, and then reads the records back. It also runs them
// against that program's pattern with two partitions.
package production_test

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl/scram"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/conformance/internal/kgencmd"
	"github.com/kgen-go/kgen/conformance/internal/paced"
)

var producers = append(slices.Clone(paced.Clients), paced.KafkaJS)

func TestAcknowledgedRecordsAreReadOnceAndInOrder(t *testing.T) {
	program := kgencmd.BuildExample(t, "production")
	rates := []struct {
		name    string
		records int
		size    int
		pause   time.Duration
	}{
		{"slow", 400, 100, 20 * time.Millisecond}, // about one record in each batch
		{"fast", 20_000, 500, 0},                  // full batches
	}

	for _, client := range producers {
		for _, rate := range rates {
			t.Run(client.Name+"/"+rate.name, func(t *testing.T) {
				t.Parallel()
				r := startRelay(t, program, rate.records, slices.Repeat(allFaults, 3))
				load := paced.Load{
					Topic:      topic,
					Partitions: 1,
					Records:    rate.records,
					Size:       rate.size,
					Pause:      rate.pause,
					Timeout:    2 * time.Second,
					User:       user,
					Password:   password,
				}

				report := client.Send(t, load, []string{r.addr})[r.addr]

				checkAcknowledged(t, report, load)
				checkRecords(t, report, consume(t, r.addr))
				checkFaults(t, r)
			})
		}
	}
}

// consume returns the keys of all records, by offset.
func consume(t *testing.T, addr string) (keys []int) {
	consumer, err := kgo.NewClient(
		kgo.SeedBrokers(addr),
		kgo.SASL(scram.Auth{User: user, Pass: password}.AsSha256Mechanism()),
		kgo.ConsumeTopics(topic))
	check(t, err)
	defer consumer.Close()
	ctx, cancel := context.WithTimeout(t.Context(), cluster.Patience)
	defer cancel()

	for end := int64(1); int64(len(keys)) < end; {
		fetches := consumer.PollFetches(ctx)
		check(t, fetches.Err())
		fetches.EachPartition(func(p kgo.FetchTopicPartition) { end = max(end, p.HighWatermark) })
		for record := range fetches.RecordsAll() {
			key, err := strconv.Atoi(string(record.Key))
			if err != nil || record.Offset != int64(len(keys)) {
				t.Fatalf("after %d records, read the key %q at offset %d", len(keys), record.Key, record.Offset)
			}
			keys = append(keys, key)
		}
	}
	return keys
}

func checkAcknowledged(t *testing.T, report *paced.Report, load paced.Load) {
	if len(report.Acknowledged) != load.Records {
		t.Fatalf("%d records were acknowledged, want %d; %d failed, first with %q",
			len(report.Acknowledged), load.Records, len(report.Failures), report.Failures[:min(1, len(report.Failures))])
	}
}

// checkRecords takes the keys in each partition.
func checkRecords(t *testing.T, report *paced.Report, partitions ...[]int) {
	d := paced.FindDamage(partitions, report.Acknowledged)
	misplaced := 0
	for i, offset := range report.Offsets {
		keys := partitions[report.Acknowledged[i]%len(partitions)]
		if offset < 0 || offset >= int64(len(keys)) || keys[offset] != report.Acknowledged[i] {
			misplaced++
		}
	}

	if len(d.Lost)+len(d.Duplicated)+len(d.Reordered)+misplaced > 0 {
		t.Errorf("of %d records, %d are lost, %d duplicated, %d reordered, and %d not at their acknowledged offsets",
			len(report.Acknowledged), len(d.Lost), len(d.Duplicated), len(d.Reordered), misplaced)
	}
}

// checkFaults stops the service.
func checkFaults(t *testing.T, r *relay) {
	events := r.events()
	t.Log(events)
	for _, e := range allEvents {
		if events[e] == 0 {
			t.Errorf("no request was %s", e)
		}
	}

	logs, err := r.service.stop(syscall.SIGTERM)
	if err != nil {
		t.Errorf("the service did not shut down cleanly: %v\n%s", err, logs)
	}
	if !strings.Contains(logs, "dropping an incomplete batch") {
		t.Errorf("the service found no torn file:\n%s", logs)
	}
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
