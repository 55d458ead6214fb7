package layout_test

import (
	"bytes"
	"encoding/binary"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/testing/hextest"
)

// Offsets in the header of a batch.
const (
	baseOffsetHighByte = 0
	lengthHighByte     = 8
	lengthLowByte      = 11
	magicByte          = 16
	checksumHighByte   = 17
	attributesHighByte = 21
	attributesLowByte  = 22
	attributesEnd      = 23
)

// What the outline of a snapshot shows.
const (
	firstBatch   = "RecordBatch[0]"
	partialBatch = "part of a batch"
	decodedNoOp  = "NoOpRecord struct"
)

// noOpBatch returns a batch with one NoOpRecord.
func noOpBatch(t *testing.T) []byte {
	t.Helper()
	return batchOf(t, nil, nil, hextest.Bytes(t, "01 14 00 00")) // frame version, type, version, no tags
}

// snapshotResponse returns the body of a FetchSnapshotResponse v0 that contains slice.
func snapshotResponse(t *testing.T, slice []byte) []byte {
	t.Helper()
	return slices.Concat(
		hextest.Bytes(t, "00000000 0000"), // ThrottleTimeMs, ErrorCode
		hextest.Bytes(t, "02 13"),         // one topic, the length of its name
		[]byte("__cluster_metadata"),
		hextest.Bytes(t, "02 00000000 0000"),                  // one partition, Index, ErrorCode
		hextest.Bytes(t, "0000000000000001 00000001 00"),      // SnapshotId
		hextest.Bytes(t, "0000000000000001 0000000000000000"), // Size, Position
		binary.AppendUvarint(nil, uint64(len(slice)+1)),
		slice,
		hextest.Bytes(t, "00 00 00"), // no tags in the partition, the topic or the response
	)
}

// decodeSnapshot decodes a response that contains slice, and also returns the outline of
// the tree. Whatever the slice holds, the response itself must have no fault.
func decodeSnapshot(t *testing.T, slice []byte) (*layout.Decoded, string) {
	t.Helper()
	catalog := embedded(t)
	src := snapshotResponse(t, slice)

	d, err := catalog.Decode(src, find(t, catalog, "FetchSnapshotResponse"), 0, layout.BodyOnly, layout.Options{})
	if err != nil {
		t.Fatal(err)
	}

	var text strings.Builder
	outline(&text, "", d.Root)
	if d.Fault != nil || d.Leftover > 0 {
		t.Fatalf("found the fault %v and %d bytes left over\n%s", d.Fault, d.Leftover, text.String())
	}
	checkNodes(t.Errorf, d.Root, len(src))
	return d, text.String()
}

// No slice of a file with two batches may have a fault, and complete batches must be decoded.
func TestSnapshotSlices(t *testing.T) {
	batch := noOpBatch(t)
	file := slices.Concat(batch, batch)
	wholeBatches := func(from, to int) (n int) {
		for _, start := range []int{0, len(batch)} {
			if from <= start && start+len(batch) <= to {
				n++
			}
		}
		return n
	}

	tests := []struct {
		name string
		end  func(from int) int
	}{
		{"empty", func(from int) int { return from }},
		{"shorter than a header", func(from int) int { return from + 30 }},
		{"ends within the first batch", func(int) int { return len(batch) - 1 }},
		{"ends with the first batch", func(int) int { return len(batch) }},
		{"ends early in the second batch", func(int) int { return len(batch) + 1 }},
		{"ends late in the second batch", func(int) int { return len(file) - 1 }},
		{"ends with the file", func(int) int { return len(file) }},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			for from := range len(file) + 1 {
				to := test.end(from)
				if to < from || to > len(file) {
					continue
				}

				d, text := decodeSnapshot(t, file[from:to])

				if !d.OK() {
					t.Fatalf("file[%d:%d]: found corruption: %v\n%s", from, to, d.RecordFaults, text)
				}
				if got, want := strings.Count(text, decodedNoOp), wholeBatches(from, to); got != want {
					t.Fatalf("file[%d:%d]: decoded %d batches, want %d\n%s", from, to, got, want, text)
				}
			}
		})
	}
}

// The tree must show whether a slice begins with a batch or within one.
func TestSliceBegins(t *testing.T) {
	smallest := hextest.Bytes(t, emptyBatch)
	with := func(offset int, value byte) []byte {
		b := bytes.Clone(smallest)
		b[offset] = value
		return b
	}

	tests := []struct {
		name      string
		slice     []byte
		wantBatch bool
	}{
		{"smallest batch", smallest, true},
		{"greatest base offset", with(baseOffsetHighByte, 0x7f), true},
		{"all known attributes", with(attributesLowByte, 0x7f), true},
		{"cut after the attributes", smallest[:attributesEnd], true},

		{"length below the smallest", with(lengthLowByte, smallest[lengthLowByte]-1), false},
		{"negative base offset", with(baseOffsetHighByte, 0x80), false},
		{"older format", with(magicByte, 1), false},
		{"unknown attribute bit 7", with(attributesLowByte, 0x80), false},
		{"unknown attribute bit 8", with(attributesHighByte, 0x01), false},
		{"cut within the attributes", smallest[:attributesEnd-1], false},
		{"cut within the length", smallest[:lengthHighByte+1], false},
		{"one byte", smallest[:1], false},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			d, text := decodeSnapshot(t, test.slice)

			if got := strings.Contains(text, firstBatch); got != test.wantBatch {
				t.Errorf("shows a batch: %v, want %v\n%s", got, test.wantBatch, text)
			}
			if got, want := strings.Contains(text, partialBatch+" = "), !test.wantBatch; got != want {
				t.Errorf("shows a part of a batch: %v, want %v\n%s", got, want, text)
			}
			for _, part := range named(d.Root, partialBatch) {
				if part.Category != layout.RecordBatch {
					t.Errorf("the part has the category %s, want RecordBatch", part.Category)
				}
			}
		})
	}
}

func TestEmptySlice(t *testing.T) {
	_, text := decodeSnapshot(t, nil)

	if strings.Contains(text, partialBatch) {
		t.Errorf("an empty slice has a part of a batch:\n%s", text)
	}
}

// The search for the first batch must pass those with a wrong checksum, but only up to a limit.
func TestFalseBatches(t *testing.T) {
	const maxChecksums = 64
	notABatch := []byte{0xff} // starts the search
	valid := noOpBatch(t)
	corrupt := bytes.Clone(valid)
	corrupt[checksumHighByte] ^= 1

	tests := []struct {
		name       string
		numCorrupt int
		wantFound  bool
	}{
		{"last attempt", maxChecksums - 1, true},
		{"no attempt left", maxChecksums, false},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			slice := slices.Concat(notABatch, bytes.Repeat(corrupt, test.numCorrupt), valid)

			_, text := decodeSnapshot(t, slice)

			if got := strings.Contains(text, decodedNoOp); got != test.wantFound {
				t.Errorf("found the valid batch: %v, want %v", got, test.wantFound)
			}
		})
	}
}
