package slowstorage_test

import (
	"testing"
	"time"
)

// BenchmarkFlushes counts the batches in a flush of 100 ms, with and without kapi.Later.
// No write fails.
func BenchmarkFlushes(b *testing.B) {
	loads := []struct {
		name string
		load load
	}{
		{"1 partition, 25 records a second", load{partitions: 1, records: 150, size: 100, pause: 40 * time.Millisecond}},
		{"1 partition, 500 records a second", load{partitions: 1, records: 3000, size: 100, pause: 2 * time.Millisecond}},
		{"8 partitions, 500 records a second", load{partitions: 8, records: 3000, size: 100, pause: 2 * time.Millisecond}},
		{"8 partitions, 5 MB a second", load{partitions: 8, records: 1500, size: 10_000, pause: 2 * time.Millisecond}},
	}

	for _, c := range clients {
		for _, l := range loads {
			b.Run(c.name+"/"+l.name, func(b *testing.B) { compareFlushes(b, c, l.load) })
		}
	}
}

func compareFlushes(b *testing.B, c client, l load) {
	noneFail := func(int) int { return 0 }
	without := newStorage(l.partitions, 100*time.Millisecond, noneFail)
	with := newStorage(l.partitions, 100*time.Millisecond, noneFail)
	addrs := []string{
		startBroker(b, without, blocking, failure{}).addr(),
		startBroker(b, with, laterWithEarlier, failure{}).addr(),
	}

	for b.Loop() {
		reports := c.send(b, l, addrs)
		for _, addr := range addrs {
			if r := reports[addr]; len(r.acknowledged) != l.records {
				b.Fatalf("%d records were acknowledged, want %d; failures: %q", len(r.acknowledged), l.records, r.failures)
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
