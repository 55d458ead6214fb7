package layout_test

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/testing/compresstest"
	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/kwire/records"
)

// checkFaultsOnly compares the faults of a body with and without its tree, and reports whether it has any.
func checkFaultsOnly(t *testing.T, name string, version int16, src []byte) (isDamaged bool) {
	t.Helper()
	catalog := embedded(t)
	decode := func(faultsOnly bool) (*layout.Decoded, []string) {
		opts := layout.Options{HideSecrets: true, FaultsOnly: faultsOnly}
		d, err := catalog.Decode(src, find(t, catalog, name), version, layout.BodyOnly, opts)
		if err != nil {
			t.Fatal(err)
		}
		if d.OK() {
			return d, nil
		}
		faults := []string{d.Problem()}
		for _, fault := range d.RecordFaults {
			faults = append(faults, fmt.Sprintf("%v at %d", fault, fault.Offset))
		}
		return d, faults
	}

	_, want := decode(false)
	d, got := decode(true)

	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("%s %.200x (-tree +FaultsOnly):\n%s", name, src, diff)
	}
	if d.OK() && len(d.Root.Children) > 0 {
		t.Errorf("%s %.200x: FaultsOnly has created the node %s", name, src, d.Root.Children[0].Name)
	}
	return len(want) > 0
}

// resealed returns batch with one byte inverted, and with a checksum that hides the change.
func resealed(batch []byte, at int) []byte {
	batch = slices.Clone(batch)
	batch[at] ^= 0xff
	binary.BigEndian.PutUint32(batch[17:], crc32.Checksum(batch[21:], crc32.MakeTable(crc32.Castagnoli)))
	return batch
}

func TestFaultsOnlyFindsTheFaultsOfTheTree(t *testing.T) {
	plain := batchOf(t, nil, []byte("k"), []byte("v"))
	commit := batchOf(t, &records.BuilderOptions{Control: true}, []byte{0, 0, 0, 1}, []byte{0, 0, 0, 0, 0, 7})
	cutCommit := batchOf(t, &records.BuilderOptions{Control: true}, []byte{0, 0, 0, 1}, []byte{0, 0, 0})
	badRecord := resealed(plain, 61)

	batches := [][]byte{cutCommit}
	for _, test := range batchCases(t) {
		batches = append(batches, test.batch)
	}
	for _, malformed := range compresstest.MalformedFrames {
		batches = append(batches, malformed.Batch())
	}
	for _, batch := range [][]byte{plain, commit} {
		for at := range batch {
			batches = append(batches, resealed(batch, at))
		}
	}

	t.Run("batches", func(t *testing.T) {
		for _, batch := range batches {
			checkFaultsOnly(t, produceV3.name, 3, produceV3.encode(t, batch, plain))
			checkFaultsOnly(t, fetchV4.name, 4, fetchV4.encode(t, plain, batch))
		}
	})

	t.Run("cut or extended message", func(t *testing.T) {
		src := append(fetchV4.encode(t, plain, badRecord), 0)
		for size := range len(src) + 1 {
			checkFaultsOnly(t, fetchV4.name, 4, src[:size])
		}
	})

	// A tree reads no records beyond its limits, and that keeps the listing of a large Fetch fast.
	for name, test := range map[string]struct {
		fields [][]byte
		want   bool
	}{
		"in partition 99":     {append(make([][]byte, 99), badRecord, nil, nil), true},
		"in partition 100":    {append(make([][]byte, 100), badRecord, nil), false},
		"checksum beyond 100": {append(make([][]byte, 100), batchCases(t)["wrong checksum"].batch, nil), true},
		"after 1,000 batches": {[][]byte{append(bytes.Repeat(plain, 1000), badRecord...)}, true},
		"after 2,500 batches": {[][]byte{append(bytes.Repeat(plain, 2500), badRecord...)}, false},
	} {
		t.Run(name, func(t *testing.T) {
			if got := checkFaultsOnly(t, fetchV4.name, 4, fetchV4.encode(t, test.fields...)); got != test.want {
				t.Errorf("found a fault: %t, want %t", got, test.want)
			}
		})
	}

	t.Run("forwarded request", func(t *testing.T) {
		request := slices.Concat(hextest.Bytes(t, "0000 0003 00000001 ffff"), produceV3.encode(t, badRecord))
		src := slices.Concat(binary.AppendUvarint(nil, uint64(len(request)+1)), request, hextest.Bytes(t, "00 01 00"))

		if !checkFaultsOnly(t, "EnvelopeRequest", 0, src) {
			t.Error("found no fault in the forwarded records")
		}
	})
}
