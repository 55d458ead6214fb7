package bench

import (
	"runtime"
	"runtime/debug"
	"testing"
)

func BenchmarkDecodeLargeHeap(b *testing.B)    { withLargeHeap(b, BenchmarkDecode) }
func BenchmarkEncodeNewLargeHeap(b *testing.B) { withLargeHeap(b, BenchmarkEncodeNew) }
func BenchmarkConsumeLargeHeap(b *testing.B)   { withLargeHeap(b, BenchmarkConsume) }

// withLargeHeap runs a benchmark beside a live buffer, as in a broker with a cache of
// records. Collections are then rare, and have no more pointers to mark than before.
func withLargeHeap(b *testing.B, benchmark func(*testing.B)) {
	const size = 256 << 20
	b.Cleanup(debug.FreeOSMemory)
	live := make([]byte, size)
	// A program that has run for a while has touched the memory for its garbage. Otherwise
	// the first codec would pay for the page faults.
	bytesSink = make([]byte, size)
	for i := 0; i < size; i += 4096 {
		bytesSink[i] = 1
	}
	bytesSink = nil
	benchmark(b)
	runtime.KeepAlive(live)
}
