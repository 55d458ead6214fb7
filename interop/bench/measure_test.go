package bench

import (
	"os"
	"runtime"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"
)

// liveHeapSize is the memory that stays in use during all benchmarks. Without it, the
// collector would run every few megabytes, which exaggerates the cost of allocating.
const liveHeapSize = 64 << 20

var liveHeap []byte

var growHeap = sync.OnceFunc(func() {
	liveHeap = make([]byte, liveHeapSize)
	// A program that has run for a while has touched the memory for its garbage. Otherwise
	// the first codec would pay for the page faults.
	bytesSink = make([]byte, liveHeapSize)
	for i := 0; i < liveHeapSize; i += os.Getpagesize() {
		bytesSink[i] = 1
	}
	bytesSink = nil
	runtime.GC()
})

// The sinks keep the compiler from omitting the work of a benchmark.
var (
	bytesSink   []byte
	buffersSink [][]byte
	sizeSink    int
)

// inOrder returns the codecs in a different order for each pass of the
// benchmark command. The first codec of a case is at a disadvantage, because
// caches and heap are still in the state that the previous case has left.
func inOrder[T any](b *testing.B, codecs []T) []T {
	pass := 0
	if number := os.Getenv(passVariable); number != "" {
		var err error
		if pass, err = strconv.Atoi(number); err != nil || pass < 0 {
			b.Fatalf("invalid %s %q: want a number from 0", passVariable, number)
		}
	}

	first := pass % len(codecs)
	return slices.Concat(codecs[first:], codecs[:first])
}

// passVariable is the environment variable for the number of the pass.
const passVariable = "KGEN_BENCH_PASS"

// yield lets the collector's worker run, as a server does whenever it waits for its socket. With one
// processor, the worker would otherwise wait up to 10 ms for a preemption, with write barriers on.
func yield() { runtime.Gosched() }

// shortSample reports the CPU time of op over the duration of -benchtime, with an estimate of the
// cost of its garbage. It suits any operation, even one that never causes a collection.
func shortSample(b *testing.B, op func() error) {
	warmUp(b, op)

	start := cpuTime(b)
	for b.Loop() {
		if err := op(); err != nil {
			b.Fatal(err)
		}
	}
	elapsed := cpuTime(b) - start

	b.ReportMetric(float64(elapsed+collectionShare(b))/float64(b.N), "ns/op")
}

func warmUp(b *testing.B, op func() error) {
	b.ReportAllocs()
	growHeap()
	runtime.GC() // op must not pay for the garbage of its setup

	// Fill buffers and pools. gzip's tables take two rounds to stop growing.
	repeat(b, op, 2)
}

func repeat(tb testing.TB, op func() error, times int) {
	for range times {
		if err := op(); err != nil {
			tb.Fatal(err)
		}
	}
}

// collectionShare returns the time that the collector still has to spend on the garbage
// in the heap. Most samples end before they have allocated enough to start a collection,
// so their garbage would otherwise be free.
//
// Sweeping takes time in proportion to the garbage, and counts in full. The rest of a
// collection is due once for every liveHeapSize bytes of garbage. A second collection,
// which finds no garbage, tells the two apart.
func collectionShare(b *testing.B) time.Duration {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	total, fixed := timeCollection(b), timeCollection(b)
	runtime.ReadMemStats(&after)

	garbage := max(float64(before.HeapAlloc)-float64(after.HeapAlloc), 0)
	return max(total-fixed, 0) + time.Duration(float64(fixed)*garbage/liveHeapSize)
}

func timeCollection(b *testing.B) time.Duration {
	start := cpuTime(b)
	runtime.GC()
	return cpuTime(b) - start
}
