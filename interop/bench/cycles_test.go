package bench

import (
	"runtime"
	"runtime/metrics"
	"testing"
	"time"
)

const (
	// minCycles is the least number of garbage collections in a sample of wholeCycles.
	minCycles = 2
	// pollInterval is the approximate time between two checks for the end of a collection.
	// A check takes about a microsecond, and a cycle at least ten milliseconds.
	pollInterval = 200 * time.Microsecond
	// maxCycleTime ends the wait for an operation that allocates too little for wholeCycles.
	maxCycleTime = time.Minute
)

// wholeCycles times op from the end of one garbage collection to the end of a later one.
// op itself causes these collections, so the sample has all the marking and sweeping that
// its garbage needs, and nothing is estimated. op must allocate.
func wholeCycles(b *testing.B, op func() error) {
	warmUp(b, op)

	// This loop provides only the allocations, and a rough time.
	for b.Loop() {
		repeat(b, op, 1)
	}
	callsPerPoll := max(1, int(float64(b.N)*float64(pollInterval)/float64(max(b.Elapsed(), 1))))

	// The first cycle does not count, because warmUp has left it nothing to sweep.
	untilCollection(b, op, callsPerPoll)

	start, calls := cpuTime(b), 0
	earliestEnd := time.Now().Add(b.Elapsed()) // the loop above has run for -benchtime
	for cycles := 0; cycles < minCycles || time.Now().Before(earliestEnd); cycles++ {
		calls += untilCollection(b, op, callsPerPoll)
	}
	elapsed := cpuTime(b) - start

	b.ReportMetric(float64(elapsed)/float64(calls), "ns/op")
}

// untilCollection calls op until a garbage collection ends, and returns the number of calls.
func untilCollection(tb testing.TB, op func() error, callsPerPoll int) (calls int) {
	deadline := time.Now().Add(maxCycleTime)
	for before := finishedCollections(); finishedCollections() == before; calls += callsPerPoll {
		if time.Now().After(deadline) {
			tb.Fatalf("no garbage collection in %v: the operation allocates too little, or GOGC is off", maxCycleTime)
		}
		repeat(tb, op, callsPerPoll)
		yield()
	}
	return calls
}

// collections is a variable of the package so that reading it does not allocate.
var collections = []metrics.Sample{{Name: "/gc/cycles/total:gc-cycles"}}

func finishedCollections() uint64 {
	metrics.Read(collections)
	return collections[0].Value.Uint64()
}

func TestSampleEndsWithACollectionThatTheOperationCaused(t *testing.T) {
	calls := 0
	allocate := func() error {
		calls++
		bytesSink = make([]byte, 1<<10)
		return nil
	}
	var before, after runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&before)

	got := untilCollection(t, allocate, 7)

	runtime.ReadMemStats(&after)
	if got != calls {
		t.Errorf("untilCollection = %d, but it made %d calls", got, calls)
	}
	if after.NumGC == before.NumGC {
		t.Error("untilCollection returned before a collection")
	}
	if after.NumForcedGC != before.NumForcedGC {
		t.Error("untilCollection forced a collection")
	}
}
