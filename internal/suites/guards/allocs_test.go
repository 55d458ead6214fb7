// Package guards tests what makes generated code fast, apart from the time
// itself: how often and how much it allocates, and how much a program links to
// use it. The benchmarks in interop/bench measure the time. It also
// tests that the Makefile does not hide failures.
package guards

import (
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/alloc"
	"github.com/kgen-go/kgen/internal/testing/workload"
	"github.com/kgen-go/kgen/kwire"
)

const (
	// runs is large enough that the runtime's own allocations round down to zero.
	runs = 20
	// chunk is the maximum size of an allocation for slices inside array
	// elements.
	chunk = 14 << 10
	// textChunk is the maximum size of an allocation for strings.
	textChunk = 4 << 10
	// smallChunks is the number of smaller chunks that precede full-size ones.
	smallChunks = 5
	// kinds limits the allocations for a small message: the message itself, its
	// arrays, and the first chunk for each type.
	kinds = 8
)

// hasUnknownTags contains the workloads with unknown tagged fields. Decoding
// allocates their list each time, because the caller may still use a copy of
// the previous one.
var hasUnknownTags = map[string]bool{"metadata-unknowntags-100x10": true}

func forEachCase(t *testing.T, test func(t *testing.T, c workload.Case)) {
	t.Helper()
	cases, err := workload.Cases()
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range cases {
		t.Run(c.String(), func(t *testing.T) { test(t, c) })
	}
}

func TestEncodeAllocations(t *testing.T) {
	if alloc.Race {
		t.Skip("the race detector allocates, too")
	}

	forEachCase(t, func(t *testing.T, c workload.Case) {
		buf := make([]byte, 0, len(c.Wire))
		atMost(t, "Encode into a large enough buffer", 0, func() error {
			var err error
			buf, err = c.Message.Encode(buf[:0], c.Version)
			return err
		})

		var fresh []byte
		atMost(t, "Encode(nil)", 1, func() error {
			var err error
			fresh, err = c.Message.Encode(nil, c.Version)
			return err
		})
		if cap(fresh) != len(c.Wire) {
			t.Errorf("Encode(nil) allocates %d bytes, want %d", cap(fresh), len(c.Wire))
		}
	})
}

// vectored is implemented by messages with bytes fields.
type vectored interface {
	EncodeBuffers(v *kwire.Vector, version int16) ([][]byte, error)
}

func TestVectoredEncodeAllocations(t *testing.T) {
	tested := false
	forEachCase(t, func(t *testing.T, c workload.Case) {
		m, ok := c.Message.(vectored)
		if !ok {
			return
		}
		tested = true

		var v kwire.Vector
		// The first call allocates a growing buffer for the bytes that it copies. Bytes
		// that it only refers to must not need memory.
		memory := memoryOf(func() error {
			v = kwire.Vector{}
			_, err := m.EncodeBuffers(&v, c.Version)
			return err
		})
		if copied := len(c.Wire) - v.Len(); memory > 6*copied+16<<10 {
			t.Errorf("EncodeBuffers allocates %d bytes to copy %d, limit %d", memory, copied, 6*copied+16<<10)
		}

		atMost(t, "EncodeBuffers", 0, func() error {
			_, err := m.EncodeBuffers(&v, c.Version)
			return err
		})
	})

	if !tested {
		t.Error("no message has EncodeBuffers")
	}
}

func TestDecodeAllocations(t *testing.T) {
	forEachCase(t, func(t *testing.T, c workload.Case) {
		decode := func(flags kwire.DecodeFlags) func() error {
			return func() error { return c.New().DecodeWith(c.Wire, c.Version, flags) }
		}
		footprint := workload.FootprintOf(c.Message)
		// Chunks are rounded up, and the end of a chunk may remain unused.
		memory := 2*footprint.Structs() + 1024

		alias := decode(kwire.AliasStrings)
		used := memoryOf(alias)
		if used > memory {
			t.Errorf("Decode with aliased strings allocates %d bytes, limit %d", used, memory)
		}

		// The chunks for lists of unknown tagged fields start small and grow.
		limit := kinds
		if hasUnknownTags[c.Name] {
			limit += smallChunks
		}
		atMost(t, "Decode with aliased strings", limit+used/chunk, alias)

		// Decode also copies strings: either into chunks that grow up to textChunk, or
		// together with all bytes around them except bytes fields.
		memory += len(c.Wire) - footprint.Data + textChunk
		safe := decode(0)
		used = memoryOf(safe)
		if used > memory {
			t.Errorf("Decode allocates %d bytes, limit %d", used, memory)
		}
		atMost(t, "Decode", limit+used/chunk+smallChunks+footprint.Text/textChunk, safe)
	})
}

// A small message takes one allocation for itself, one for its topic and partition,
// and one for its strings. None of them grows with the records.
func TestSmallDecodeAllocations(t *testing.T) {
	forEachCase(t, func(t *testing.T, c workload.Case) {
		if !c.Small {
			return
		}
		decode := func() error { return c.New().Decode(c.Wire, c.Version) }
		atMost(t, "Decode", 3, decode)
		if used := memoryOf(decode); used > 512 {
			t.Errorf("Decode allocates %d bytes, limit 512", used)
		}
	})
}

// The client ID is the only string of a header, so the body behind it must not affect its allocation.
func TestHeaderAllocatesOnlyItsClientID(t *testing.T) {
	req := &kafka.SaslAuthenticateRequest{AuthBytes: make([]byte, 1000)}
	frame, err := kafka.AppendRequest(nil, 1, "client", req, 1)
	if err != nil {
		t.Fatal(err)
	}

	var header kafka.RequestHeader
	used := memoryOf(func() error {
		header.SetDefaults()
		_, err := header.DecodePrefix(frame[4:], 1, 0)
		return err
	})

	if header.ClientId.Value != "client" || used > 16 {
		t.Errorf("decoding the client ID %q allocates %d bytes, limit 16", header.ClientId.Value, used)
	}
}

// inArena returns a function that decodes into m, each time with the same memory.
func inArena(m kwire.Message, body []byte, version int16, flags kwire.DecodeFlags) func() error {
	var arena kwire.Arena
	return func() error {
		arena.Reset()
		return m.DecodeIn(&arena, body, version, flags)
	}
}

// An arena allocates only for strings, which outlast it, and for unknown tagged fields.
func TestArenaAllocations(t *testing.T) {
	forEachCase(t, func(t *testing.T, c workload.Case) {
		alias, limit := inArena(c.New(), c.Wire, c.Version, kwire.AliasStrings), 0
		if hasUnknownTags[c.Name] {
			limit = kinds + memoryOf(alias)/chunk
		}
		atMost(t, "DecodeIn with aliased strings", limit, alias)

		limit += workload.FootprintOf(c.Message).Text / (textChunk * 3 / 4) // the end of a chunk may remain unused
		atMost(t, "DecodeIn", limit, inArena(c.New(), c.Wire, c.Version, 0))
	})
}

// The strings of a short message share one allocation even if they are in several tagged fields.
func TestStringsInTaggedFieldsShareAnAllocation(t *testing.T) {
	const version = 3
	m := kafka.NewApiVersionsResponse()
	kwire.Add(&m.SupportedFeatures).Name = "group.version"
	kwire.Add(&m.FinalizedFeatures).Name = "kraft.version"
	body := encode(t, m, version)

	atMost(t, "Decode of two arrays and their strings", 3, func() error { return m.Decode(body, version) })
}

// atMost fails if f allocates more often than limit. It counts neither the first
// call nor sporadic allocations.
func atMost(t *testing.T, name string, limit int, f func() error) {
	t.Helper()
	allocations := alloc.MinPerRun(runs, func() {
		if err := f(); err != nil {
			t.Fatal(err)
		}
	})
	if int(allocations) > limit {
		t.Errorf("%s: %.0f allocations, limit %d", name, allocations, limit)
	}
}

// memoryOf returns the number of bytes that a call of f allocates.
func memoryOf(f func() error) int {
	return int(alloc.MinBytes(func() { _ = f() }))
}
