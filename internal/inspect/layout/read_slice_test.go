package layout_test

import (
	"bytes"
	"encoding/binary"
	"encoding/hex"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/testing/hextest"
)

// snapshot decodes a FetchSnapshotResponse that contains slice. It also returns
// the outline of the tree.
func snapshot(t *testing.T, slice []byte) (*layout.Decoded, string) {
	t.Helper()
	catalog := embedded(t)
	src := hextest.Bytes(t, "00000000 0000 02 13"+hex.EncodeToString([]byte("__cluster_metadata"))+"02 00000000 0000 0000000000000001 00000001 00 0000000000000001 0000000000000000")
	src = binary.AppendUvarint(src, uint64(len(slice)+1))
	src = append(append(src, slice...), 0, 0, 0)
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

// TestSnapshotSlices cuts slices out of a file with two batches. None may have
// a fault, and complete batches must be decoded.
func TestSnapshotSlices(t *testing.T) {
	one := batchOf(t, nil, nil, hextest.Bytes(t, "01 14 00 00"))
	file := slices.Concat(one, one)
	for from := range len(file) + 1 {
		for _, to := range []int{from, from + 30, len(one) - 1, len(one), len(one) + 1, len(file) - 1, len(file)} {
			if to < from || to > len(file) {
				continue
			}
			d, text := snapshot(t, file[from:to])
			whole := 0
			if from == 0 && to >= len(one) {
				whole++
			}
			if from <= len(one) && to == len(file) {
				whole++
			}
			if got := strings.Count(text, "NoOpRecord struct"); got != whole || !d.OK() {
				t.Fatalf("%d to %d: found %d decoded batches, want %d; corruption: %v\n%s", from, to, got, whole, d.RecordFaults, text)
			}
		}
	}
}

// TestSliceBegins: the tree must show whether a slice begins with a batch or
// within one.
func TestSliceBegins(t *testing.T) {
	empty := hextest.Bytes(t, emptyBatch)
	changed := func(at int, to byte) []byte {
		b := bytes.Clone(empty)
		b[at] = to
		return b
	}
	for name, test := range map[string]struct {
		slice []byte
		want  bool
	}{
		"smallest batch":      {empty, true},
		"less than that":      {changed(11, 0x30), false},
		"negative offset":     {changed(0, 0x80), false},
		"greatest offset":     {changed(0, 0x7f), true},
		"other magic":         {changed(16, 1), false},
		"all attributes":      {changed(22, 0x7f), true},
		"one too many":        {changed(22, 0x80), false},
		"one far too many":    {changed(21, 1), false},
		"up to attributes":    {empty[:23], true},
		"without attributes":  {empty[:22], false},
		"not even its length": {empty[:9], false},
		"a byte":              {empty[:1], false},
	} {
		d, text := snapshot(t, test.slice)
		if got := strings.Contains(text, "RecordBatch[0]"); got != test.want || strings.Contains(text, "part of a batch = ") == test.want {
			t.Errorf("%s: begins with a batch: found %v\n%s", name, got, text)
		}
		if part := named(d.Root, "part of a batch"); len(part) > 0 && part[0].Category != layout.RecordBatch {
			t.Errorf("%s: found the category %s, want RecordBatch", name, part[0].Category)
		}
	}
}

func TestEmptySlice(t *testing.T) {
	if _, text := snapshot(t, nil); strings.Contains(text, "part of a batch") {
		t.Errorf("an empty slice has a part of a batch:\n%s", text)
	}
}

// TestFalseBatches: a batch must be found after others with a wrong checksum,
// but only if these are fewer than 64.
func TestFalseBatches(t *testing.T) {
	one := batchOf(t, nil, nil, hextest.Bytes(t, "01 14 00 00"))
	wrong := bytes.Clone(one)
	wrong[17] ^= 1
	for count, want := range map[int]bool{63: true, 64: false} {
		_, text := snapshot(t, slices.Concat([]byte{0xff}, bytes.Repeat(wrong, count), one))
		if got := strings.Contains(text, "NoOpRecord struct"); got != want {
			t.Errorf("after %d others: found %v, want %v", count, got, want)
		}
	}
}
