package slowstorage_test

import (
	"testing"
	"time"

	"github.com/kgen-go/kgen/conformance/internal/paced"
)

// BenchmarkFlushes counts the batches in a flush of 100 ms, with and without kapi.Later.
// No write fails. One idempotent producer sends with its default batching, and the storage runs one flush
// at a time, which takes all waiting batches. librdkafka gains nothing on one busy partition, because it
// sends no further batch while five of that partition's records are in flight.
//
// interop/bench/README.md has the medians of three runs of this command in conformance:
//
//	go test ./slowstorage -run '^$' -bench Flushes
func BenchmarkFlushes(b *testing.B) {
	loads := []struct {
		name string
		load paced.Load
	}{
		{"1 partition, 25 records a second", paced.Load{Topic: topicName, Partitions: 1, Records: 150, Size: 100, Pause: 40 * time.Millisecond}},
		{"1 partition, 500 records a second", paced.Load{Topic: topicName, Partitions: 1, Records: 3000, Size: 100, Pause: 2 * time.Millisecond}},
		{"8 partitions, 500 records a second", paced.Load{Topic: topicName, Partitions: 8, Records: 3000, Size: 100, Pause: 2 * time.Millisecond}},
		{"8 partitions, 5 MB a second", paced.Load{Topic: topicName, Partitions: 8, Records: 1500, Size: 10_000, Pause: 2 * time.Millisecond}},
	}

	for _, c := range paced.Clients {
		for _, l := range loads {
			b.Run(c.Name+"/"+l.name, func(b *testing.B) { compareFlushes(b, c, l.load) })
		}
	}
}

func compareFlushes(b *testing.B, c paced.Client, l paced.Load) {
	noneFail := func(int) int { return 0 }
	without := newStorage(l.Partitions, 100*time.Millisecond, noneFail)
	with := newStorage(l.Partitions, 100*time.Millisecond, noneFail)
	addrs := []string{
		startBroker(b, without, blocking, failure{}).addr(),
		startBroker(b, with, laterWithEarlier, failure{}).addr(),
	}

	for b.Loop() {
		reports := c.Send(b, l, addrs)
		for _, addr := range addrs {
			if r := reports[addr]; len(r.Acknowledged) != l.Records {
				b.Fatalf("%d records were acknowledged, want %d; failures: %q", len(r.Acknowledged), l.Records, r.Failures)
			}
		}
	}

	b.ReportMetric(0, "ns/op") // hides it, because the pauses decide the time
	b.ReportMetric(batchesPerFlush(without), "blocking-batches/flush")
	b.ReportMetric(batchesPerFlush(with), "Later-batches/flush")
	b.ReportMetric(batchesPerFlush(with)/batchesPerFlush(without), "ratio")
}

func batchesPerFlush(s *storage) float64 {
	_, counts := s.contents()
	return float64(counts.batches) / float64(counts.flushes)
}
