// Package alloc measures allocated memory.
package alloc

import (
	"runtime"
	"runtime/metrics"
)

// Bound returns the maximum number of bytes that decoding may allocate for any
// input of n bytes.
func Bound(n int) uint64 { return uint64(64*n + 64<<10) }

// Meter detects functions that allocate too much. The zero value is ready to
// use.
type Meter struct {
	sample [1]metrics.Sample
}

// Exceeds runs f and reports whether it allocates more than bound bytes. If so,
// it also returns the number of bytes. Exceeds may run f twice. It includes
// what other goroutines allocate concurrently.
func (m *Meter) Exceeds(bound uint64, f func()) (bytes uint64, exceeds bool) {
	before := m.estimate()
	f()
	// The estimate omits memory in spans that are still being filled, so any result
	// near the bound is measured exactly.
	if m.estimate()-before <= bound/4 {
		return 0, false
	}
	bytes = Bytes(f)
	return bytes, bytes > bound
}

// Bytes runs f and returns the number of bytes that it allocates. It includes
// what other goroutines allocate concurrently.
func Bytes(f func()) uint64 {
	before := total()
	f()
	return total() - before
}

// estimate is like total but takes a twentieth of the time.
func (m *Meter) estimate() uint64 {
	m.sample[0].Name = "/gc/heap/allocs:bytes"
	metrics.Read(m.sample[:])
	return m.sample[0].Value.Uint64()
}

// total returns the number of bytes allocated since the program started.
func total() uint64 {
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return stats.TotalAlloc
}
