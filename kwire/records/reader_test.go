package records

import (
	"encoding/binary"
	"errors"
	"iter"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/testing/alloc"
	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/kwire"
)

// threeBatches returns batches with offsets 0-2, 3 and 4-6. The second one is a
// control batch.
func threeBatches(t testing.TB, codec Codec) []byte {
	t.Helper()
	var src []byte
	b := newBuilder(t, &BuilderOptions{Codec: codec})
	control := newBuilder(t, &BuilderOptions{
		BaseOffset:    3,
		Control:       true,
		Transactional: true,
		Producer:      &Producer{ID: 1, BaseSequence: NoSequence},
	})

	for range 3 {
		if err := b.Append(Record{Timestamp: 7, Value: []byte("v")}); err != nil {
			t.Fatal(err)
		}
	}
	src = append(src, finish(t, b)...)

	if err := control.Append(EndTxnMarker{Type: Commit, CoordinatorEpoch: 5}.Record(8)); err != nil {
		t.Fatal(err)
	}
	src = append(src, finish(t, control)...)

	b = newBuilder(t, &BuilderOptions{Codec: codec, BaseOffset: 4})
	for range 3 {
		if err := b.Append(Record{Timestamp: 9, Value: []byte("w")}); err != nil {
			t.Fatal(err)
		}
	}
	return append(src, finish(t, b)...)
}

func offsets(recs []Record) []int64 {
	var out []int64
	for _, rec := range recs {
		out = append(out, rec.Offset)
	}
	return out
}

func TestStartOffset(t *testing.T) {
	src := threeBatches(t, Zstd)
	for _, c := range []struct {
		start   int64
		control bool
		want    []int64
		next    int64
	}{
		{0, false, []int64{0, 1, 2, 4, 5, 6}, 7},
		{0, true, []int64{0, 1, 2, 3, 4, 5, 6}, 7},
		{2, false, []int64{2, 4, 5, 6}, 7},
		{3, true, []int64{3, 4, 5, 6}, 7},
		{6, true, []int64{6}, 7},
		{7, true, nil, 7},
		{90, true, nil, 90},
	} {
		r := NewReader(src, &Options{StartOffset: c.start, ControlRecords: c.control})
		var recs []Record
		for rec, err := range r.Records() {
			if err != nil {
				t.Fatal(err)
			}
			recs = append(recs, rec)
		}

		if d := cmp.Diff(c.want, offsets(recs)); d != "" {
			t.Errorf("from offset %d (-want +got):\n%s", c.start, d)
		}
		if r.NextOffset() != c.next {
			t.Errorf("from offset %d: got next offset %d, want %d", c.start, r.NextOffset(), c.next)
		}
	}

	for start, want := range map[int64][]int64{0: {0, 3, 4}, 2: {0, 3, 4}, 3: {3, 4}, 6: {4}, 7: nil} {
		var got []int64
		for b, err := range NewReader(src, &Options{StartOffset: start}).Batches() {
			if err != nil {
				t.Fatal(err)
			}
			got = append(got, b.BaseOffset)
		}
		if !slices.Equal(got, want) {
			t.Errorf("from offset %d: got batches %v, want %v", start, got, want)
		}
	}
}

func TestStartOffsetInMessages(t *testing.T) {
	recs := []Record{{Offset: 5}, {Offset: 6}, {Offset: 7}}
	for _, codec := range []Codec{None, Snappy} {
		src, err := AppendMessages(nil, 1, codec, 0, recs)
		if err != nil {
			t.Fatal(err)
		}

		got, err := collect(src, &Options{StartOffset: 6})
		if err != nil {
			t.Fatal(err)
		}
		if d := cmp.Diff([]int64{6, 7}, offsets(got)); d != "" {
			t.Errorf("%v (-want +got):\n%s", codec, d)
		}
	}
}

// Without a start offset, no record must be skipped. Producers of old formats
// write the offset -1.
func TestNegativeOffsets(t *testing.T) {
	batch, err := Build(&BuilderOptions{BaseOffset: -1}, Record{Value: []byte("hi")})
	if err != nil {
		t.Fatal(err)
	}

	for name, data := range map[string][]byte{
		"magic 0": hextest.Bytes(t, "ffffffffffffffff00000010fd6ebddb0000ffffffff000000026869"), // of a Kafka 0.8 producer
		"magic 2": batch,
	} {
		for _, o := range []*Options{nil, {}, {StartOffset: -1}} {
			recs, err := collect(data, o)
			if err != nil || len(recs) != 1 || recs[0].Offset != -1 || string(recs[0].Value) != "hi" {
				t.Errorf("%s with %+v: got %v, %v", name, o, recs, err)
			}
		}
		if recs, err := collect(data, &Options{StartOffset: 1}); err != nil || len(recs) > 0 {
			t.Errorf("%s from offset 1: got %v, %v", name, recs, err)
		}
	}
}

// The messages in a compressed message of magic 0 decide which of them are
// skipped, because their offsets are absolute.
func TestStartOffsetInsideMagic0(t *testing.T) {
	set, err := AppendMessages(nil, 0, Gzip, 0, []Record{{Offset: 40}, {Offset: 42}})
	if err != nil {
		t.Fatal(err)
	}

	binary.BigEndian.PutUint64(set, 3)
	if recs, err := collect(set, &Options{StartOffset: 41}); err != nil || !slices.Equal(offsets(recs), []int64{42}) {
		t.Errorf("got offsets %v, %v, want 42", offsets(recs), err)
	}
}

// If an iteration stops early, NextOffset must return the first batch that was
// not completely read.
func TestNextOffsetAfterStop(t *testing.T) {
	src := threeBatches(t, None)
	r := NewReader(src, nil)
	for rec, err := range r.Records() {
		if err != nil {
			t.Fatal(err)
		}
		if rec.Offset == 5 {
			break
		}
	}
	if r.NextOffset() != 4 {
		t.Errorf("got next offset %d after stopping in the last batch, want 4", r.NextOffset())
	}

	// A second iteration must start at the beginning.
	n := 0
	for _, err := range r.Batches() {
		if err != nil {
			t.Fatal(err)
		}
		n++
	}
	if n != 3 || r.NextOffset() != 7 {
		t.Errorf("second iteration: got %d batches, next offset %d, want 3 and 7", n, r.NextOffset())
	}

	for range r.Batches() {
		break
	}
	if r.NextOffset() != 0 {
		t.Errorf("got next offset %d after stopping in the first batch, want 0", r.NextOffset())
	}

	// After an error in the last batch, the next offset must be its start.
	src[len(src)-1]++
	r = NewReader(src, nil)
	var failed error
	for _, err := range r.Records() {
		failed = err
	}
	if !errors.Is(failed, ErrChecksum) || r.NextOffset() != 4 {
		t.Errorf("Records: got error %v, next offset %d", failed, r.NextOffset())
	}

	n = 0
	for _, err := range r.Batches() {
		failed = err
		n++
	}
	if !errors.Is(failed, ErrChecksum) || n != 3 || r.NextOffset() != 4 {
		t.Errorf("Batches: got error %v at index %d, next offset %d", failed, n, r.NextOffset())
	}
}

// The caller may change the offsets of a Batch. This must not affect
// NextOffset.
func TestNextOffsetOfChangedBatches(t *testing.T) {
	r := NewReader(threeBatches(t, None), nil)
	for b, err := range r.Batches() {
		if err != nil {
			t.Fatal(err)
		}
		b.BaseOffset += 1000
	}
	if r.NextOffset() != 7 {
		t.Errorf("got next offset %d, want 7", r.NextOffset())
	}
}

// All sequences must allow the caller to stop after the first element.
func TestStop(t *testing.T) {
	for _, v := range kafkaVectors(t) {
		r := NewReader(v.Data, &Options{ControlRecords: true})
		var offsets []int64 // of the first record of each batch that has records
		for _, b := range v.Batches {
			if len(b.Records) > 0 {
				offsets = append(offsets, b.Records[0].Offset)
			}
		}

		b, found := firstOf(t, r.Batches())
		if !found || b.Magic != v.Batches[0].Magic {
			t.Fatalf("%s: found a batch: %t, with magic %d, want magic %d", v.Name, found, b.Magic, v.Batches[0].Magic)
		}

		rec, found := firstOf(t, b.Records())
		if found != (len(v.Batches[0].Records) > 0) || (found && rec.Offset != offsets[0]) {
			t.Errorf("%s: found a record in the first batch: %t, with offset %d", v.Name, found, rec.Offset)
		}

		rec, found = firstOf(t, r.Records())
		if found != (len(offsets) > 0) || (found && rec.Offset != offsets[0]) {
			t.Errorf("%s: found a record with the reader: %t, with offset %d", v.Name, found, rec.Offset)
		}
	}
}

// firstOf stops a sequence after its first element, and returns that element.
func firstOf[T any](t *testing.T, seq iter.Seq2[T, error]) (first T, found bool) {
	t.Helper()
	for element, err := range seq {
		if err != nil {
			t.Fatal(err)
		}
		return element, true
	}
	return first, false
}

func TestControlRecords(t *testing.T) {
	recs, err := collect(threeBatches(t, None), &Options{StartOffset: 3, ControlRecords: true})
	if err != nil {
		t.Fatal(err)
	}

	if want := "\x00\x00\x00\x01"; string(recs[0].Key) != want { // version 0 and the type
		t.Errorf("got key %x, want %x", recs[0].Key, want)
	}
	marker, err := recs[0].EndTxnMarker()
	if want := "\x00\x00\x00\x00\x00\x05"; string(recs[0].Value) != want { // version 0 and the epoch
		t.Errorf("got value %x, want %x", recs[0].Value, want)
	}
	if want := (EndTxnMarker{Commit, 5}); err != nil || marker != want {
		t.Errorf("got %+v, %v, want %+v", marker, err, want)
	}

	for _, c := range []struct {
		key, value string
		want       string
	}{
		{"\x00\x00\x00\x00", "\x00\x00\x00\x00\x00\x07", "{ABORT 7} <nil>"},
		{"\x00\x03\x00\x01more", "\x00\x02\xff\xff\xff\xffmore", "{COMMIT -1} <nil>"},
		{
			"\x00\x00\x00\x02",
			"",
			"{ABORT 0} records: control record at offset 8 has type LEADER_CHANGE, want COMMIT or ABORT",
		},
		{"\x00\x00\x00", "", "{ABORT 0} records: control record at offset 8: input too short: key of 3 bytes"},
		{"\xff\xff\x00\x00", "", "{ABORT 0} records: control record at offset 8: invalid version: key version -1"},
		{
			"\x00\x00\x00\x01",
			"\x00\x00\x00\x00\x00",
			"{ABORT 0} records: control record at offset 8: input too short: value of 5 bytes",
		},
		{
			"\x00\x00\x00\x01",
			"\x80\x00\x00\x00\x00\x00",
			"{ABORT 0} records: control record at offset 8: invalid version: value version -32768",
		},
	} {
		rec := Record{Offset: 8, Attributes: Control, Key: []byte(c.key), Value: []byte(c.value)}
		marker, err := rec.EndTxnMarker()
		if got := sprint(marker, err); got != c.want {
			t.Errorf("key %x, value %x:\ngot  %s\nwant %s", c.key, c.value, got, c.want)
		}
	}

	names := []string{
		"ABORT", "COMMIT", "LEADER_CHANGE", "SNAPSHOT_HEADER", "SNAPSHOT_FOOTER",
		"KRAFT_VERSION", "KRAFT_VOTERS", "control type 7",
	}
	for i, want := range names {
		rec := Record{Attributes: Control, Key: controlKey(ControlType(i))}
		got, err := rec.ControlType()
		if err != nil || got.String() != want {
			t.Errorf("type %d: got %v, %v, want %s", i, got, err, want)
		}
	}
}

// A record of an application may have a key that looks like that of a control
// record.
func TestControlKeyOfApplication(t *testing.T) {
	rec := Record{
		Offset:     8,
		Attributes: Transactional,
		Key:        controlKey(Commit),
		Value:      []byte("\x00\x00\x00\x00\x00\x05"),
	}
	if kind, err := rec.ControlType(); !errors.Is(err, ErrNotControl) {
		t.Errorf("got type %v, error %v, want ErrNotControl", kind, err)
	}
	if marker, err := rec.EndTxnMarker(); !errors.Is(err, ErrNotControl) {
		t.Errorf("got marker %v, error %v, want ErrNotControl", marker, err)
	}
}

// Reading and writing a batch must not allocate memory for each record.
func TestAllocations(t *testing.T) {
	b := newBuilder(t, nil)
	for range 1000 {
		if err := b.Append(Record{Key: []byte("key"), Value: []byte("value")}); err != nil {
			t.Fatal(err)
		}
	}
	src := finish(t, b)

	n := 0
	got := testing.AllocsPerRun(20, func() {
		for rec, err := range Iterate(src, nil) {
			if err != nil {
				t.Fatal(err)
			}
			n += len(rec.Value)
		}
	})
	if n != 21*5000 {
		t.Errorf("got values of %d bytes", n)
	}
	if got > 2 {
		t.Errorf("got %v allocations for a batch of 1000 records, want at most 2", got)
	}

	dst := make([]byte, 0, 1<<16)
	rec := Record{Key: []byte("key"), Value: []byte("value")}
	got = testing.AllocsPerRun(20, func() {
		b.Reset(dst)
		for range 1000 {
			if err := b.Append(rec); err != nil {
				t.Fatal(err)
			}
		}
		if _, err := b.Finish(); err != nil {
			t.Fatal(err)
		}
	})
	if got > 0 {
		t.Errorf("got %v allocations for writing to a large enough buffer, want 0", got)
	}
}

// Headers of different records must share the strings of their keys, but the
// memory of their slices must not overlap.
func TestHeadersShareKeys(t *testing.T) {
	b := newBuilder(t, nil)
	for i := range 300 {
		value := []byte{byte(i), byte(i >> 8)}
		if err := b.Append(Record{Headers: []Header{{"trace", value}, {"span", nil}}}); err != nil {
			t.Fatal(err)
		}
	}
	src := finish(t, b)

	recs := mustCollect(t, src)
	_ = append(recs[0].Headers, Header{Key: "overwrites?"})
	for i, rec := range recs {
		want := []Header{{"trace", []byte{byte(i), byte(i >> 8)}}, {"span", nil}}
		if d := cmp.Diff(want, rec.Headers); d != "" {
			t.Fatalf("record %d (-want +got):\n%s", i, d)
		}
	}

	got := testing.AllocsPerRun(20, func() {
		for rec, err := range Iterate(src, nil) {
			if err != nil {
				t.Fatal(err)
			}
			// The caller may change the headers while the next record is read.
			rec.Headers[0].Key = "changed"
		}
	})
	// There are 600 headers, allocated in groups of 256, and two keys.
	if got > 7 {
		t.Errorf("got %v allocations for 300 records with two headers, want at most 7", got)
	}
}

// An error must end the sequence, even if a valid batch follows.
func TestErrorEndsSequence(t *testing.T) {
	good := seal(0, 1, []byte("\x0c\x00\x00\x00\x01\x01\x00"))
	badChecksum := append([]byte(nil), good...)
	badChecksum[17] ^= 1

	for name, test := range map[string]struct {
		batch []byte
		kind  error
		count int // records before the error
	}{
		"checksum":         {badChecksum, ErrChecksum, 0},
		"magic":            {append(append([]byte(nil), good[:16]...), 3), ErrMagic, 0},
		"compression":      {seal(Attributes(Gzip), 1, []byte("no gzip")), ErrDecompress, 0},
		"too many records": {seal(0, 3, []byte("\x0c\x00\x00\x00\x01\x01\x00")), kwire.ErrBadLength, 0},
		"a record":         {seal(0, 1, []byte("\x0c\x00\x00\x00\x01\x08\x00")), kwire.ErrBadLength, 0},
		"left over":        {seal(0, 1, []byte("\x0c\x00\x00\x00\x01\x01\x00\x00")), kwire.ErrTrailingBytes, 1},
		"a message":        {sealMessage(0, 0, "\x00\x00\x00\x09\x00\x00\x00\x00"), kwire.ErrBadLength, 0},
		"compressed messages": {
			sealMessage(0, byte(Gzip), "\xff\xff\xff\xff\x00\x00\x00\x07no gzip"),
			ErrDecompress,
			0,
		},
		// Snappy data with 26 uncompressed bytes
		"a message inside": {
			sealMessage(0, byte(Snappy), "\xff\xff\xff\xff\x00\x00\x00\x1c\x1a\x64"+
				string(sealMessage(0, 0, "\x00\x00\x00\x09\xff\xff\xff\xff"))),
			kwire.ErrBadLength,
			0,
		},
		"nothing in messages": {
			sealMessage(0, byte(Snappy), "\xff\xff\xff\xff\x00\x00\x00\x01\x00"),
			kwire.ErrShortBuffer,
			0,
		},
	} {
		src := append(append([]byte(nil), test.batch...), good...)
		var errs []error
		count := 0
		for _, err := range NewReader(src, nil).Records() {
			if err != nil {
				errs = append(errs, err)
			} else {
				count++
			}
		}

		if len(errs) != 1 || !errors.Is(errs[0], test.kind) || count != test.count {
			t.Errorf("%s: got %d records and errors %v, want one %v after %d records",
				name, count, errs, test.kind, test.count)
		}
	}
}

// Appending to the headers of a record must not change the headers of another
// one.
func TestHeadersDoNotOverlap(t *testing.T) {
	b := newBuilder(t, nil)
	for _, key := range []string{"a", "b", "c"} {
		if err := b.Append(Record{Headers: []Header{{Key: key}, {Key: key + key}}}); err != nil {
			t.Fatal(err)
		}
	}

	var all [][]Header
	for _, rec := range mustCollect(t, finish(t, b)) {
		all = append(all, append(rec.Headers, Header{Key: "mine"}))
	}

	want := [][]Header{
		{{Key: "a"}, {Key: "aa"}, {Key: "mine"}},
		{{Key: "b"}, {Key: "bb"}, {Key: "mine"}},
		{{Key: "c"}, {Key: "cc"}, {Key: "mine"}},
	}
	if d := cmp.Diff(want, all); d != "" {
		t.Errorf("(-want +got):\n%s", d)
	}
}

// After a record with many headers, the next records must not allocate memory
// for as many.
func TestManyHeaders(t *testing.T) {
	b := newBuilder(t, nil)
	want := make([]Header, 1000)
	for i := range want {
		want[i].Key = "k"
	}
	if err := b.Append(Record{Headers: want}); err != nil {
		t.Fatal(err)
	}
	for range 1000 {
		if err := b.Append(Record{}); err != nil {
			t.Fatal(err)
		}
	}
	src := finish(t, b)

	var recs []Record
	n := alloc.Bytes(func() { recs = mustCollect(t, src) })
	if d := cmp.Diff(want, recs[0].Headers); d != "" {
		t.Errorf("(-want +got):\n%s", d)
	}
	if n > 4<<20 {
		t.Errorf("allocated %d bytes", n)
	}
}

func TestPartialString(t *testing.T) {
	for p, want := range map[Partial]string{
		{}:                     "no partial batch",
		{Bytes: 5}:             "5 bytes of a batch of unknown size",
		{Bytes: 12, Needs: 70}: "12 bytes of a batch of 70",
	} {
		if got := p.String(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestKeptBatchesStayDistinct(t *testing.T) {
	var data []byte
	for _, value := range []string{"a", "b", "c"} {
		data = append(data, buildWith(t, Gzip, []Record{{Value: []byte(value)}})...)
	}

	var kept []*Batch
	for batch, err := range NewReader(data, nil).Batches() {
		if err != nil {
			t.Fatal(err)
		}
		kept = append(kept, batch)
	}

	got := ""
	for _, batch := range kept {
		rec, _ := firstOf(t, batch.Records())
		got += string(rec.Value)
	}
	if got != "abc" {
		t.Errorf("the kept batches have the values %q, want abc", got)
	}
}
