package records

import (
	"errors"
	"math"
	"testing"
	"unsafe"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/kwire"
)

// oneRecord is an encoded record at offset delta 0 with null key and value.
const oneRecord = "\x0c\x00\x00\x00\x01\x01\x00"

// The payload must end with the batch. Appending to it must not change the
// bytes after the batch.
func TestPayload(t *testing.T) {
	b, rest, err := ReadBatch(append(seal(0, 1, []byte(oneRecord)), "rest"...), nil)
	if err != nil || string(rest) != "rest" || string(b.Payload) != oneRecord || cap(b.Payload) != len(oneRecord) {
		t.Errorf("got payload %x with capacity %d, rest %q, %v", b.Payload, cap(b.Payload), rest, err)
	}
}

// Appending to a key or a value must not change the bytes after it.
func TestRecordsDoNotOverlap(t *testing.T) {
	recs := []Record{
		{Offset: 0, Key: []byte("k"), Value: []byte("v")},
		{Offset: 1, Key: []byte("l"), Value: []byte("w")},
	}
	b := newBuilder(t, nil)
	for _, rec := range recs {
		if err := b.Append(rec); err != nil {
			t.Fatal(err)
		}
	}
	messages, err := AppendMessages(nil, 0, None, 0, recs)
	if err != nil {
		t.Fatal(err)
	}

	for _, src := range [][]byte{finish(t, b), messages} {
		before := string(src)
		for _, rec := range mustCollect(t, src) {
			_, _ = append(rec.Key, "xxx"...), append(rec.Value, "xxx"...)
		}
		if string(src) != before {
			t.Errorf("appending to a record has changed the data from %x to %x", before, src)
		}
	}
}

// SkipChecksum must work for all formats.
func TestSkipChecksum(t *testing.T) {
	for magic, src := range [][]byte{
		sealMessage(0, 0, "\xff\xff\xff\xff\xff\xff\xff\xff"),
		sealMessage(1, 0, "\x00\x00\x00\x00\x00\x00\x00\x01\xff\xff\xff\xff\xff\xff\xff\xff"),
		seal(0, 1, []byte(oneRecord)),
	} {
		at := 12
		if magic == 2 {
			at = 17
		}
		src[at] ^= 1

		if _, err := collect(src, nil); !errors.Is(err, ErrChecksum) {
			t.Errorf("magic %d: got error %v, want ErrChecksum", magic, err)
		}
		if recs, err := collect(src, &Options{SkipChecksum: true}); err != nil || len(recs) != 1 {
			t.Errorf("magic %d with SkipChecksum: got %d records, %v", magic, len(recs), err)
		}
	}
}

// Compaction can leave batches without records. They are valid, unless their
// count is wrong.
func TestNoRecords(t *testing.T) {
	for _, codec := range codecs {
		empty := seal(Attributes(codec), 0, nil)
		if got := offsets(mustCollect(t, append(empty, seal(0, 1, []byte(oneRecord))...))); !cmp.Equal(got,
			[]int64{0}) {
			t.Errorf("%v: got offsets %v", codec, got)
		}

		want := ErrDecompress
		if codec == None {
			want = kwire.ErrBadLength
		}
		if _, err := collect(seal(Attributes(codec), 3, nil), nil); !errors.Is(err, want) {
			t.Errorf("%v, count 3 without records: got error %v", codec, err)
		}
	}
}

func TestDeleteHorizon(t *testing.T) {
	b := Batch{BaseTimestamp: 7}
	if ms, ok := b.DeleteHorizon(); ms != 0 || ok {
		t.Errorf("got %d, %v, want no delete horizon", ms, ok)
	}

	b.Attributes = HasDeleteHorizon
	if ms, ok := b.DeleteHorizon(); ms != 7 || !ok {
		t.Errorf("got delete horizon %d, %v", ms, ok)
	}
}

// fakeSlice returns a slice of length n that only has memory for its first
// byte. Tests use it to avoid large allocations.
//
//go:nocheckptr
func fakeSlice(t *testing.T, n int) []byte {
	t.Helper()
	if math.MaxInt == math.MaxInt32 {
		t.Skip("32-bit systems do not support slices of this length")
	}
	return unsafe.Slice(new(byte), n)
}

// AppendTo must reject a payload that is too long for its length field, before
// it copies anything.
func TestPayloadTooLong(t *testing.T) {
	b := Batch{Magic: 2, Payload: fakeSlice(t, math.MaxInt32-48)}
	got, err := b.AppendTo([]byte("before"))
	if !errors.Is(err, kwire.ErrBadLength) || string(got) != "before" {
		t.Errorf("got %d bytes, %v, want ErrBadLength", len(got), err)
	}
}
