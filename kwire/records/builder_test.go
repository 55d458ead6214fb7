package records

import (
	"bytes"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/kgen-go/kgen/internal/testing/hextest"
)

func newBuilder(t testing.TB, o *BuilderOptions) *Builder {
	t.Helper()
	b, err := NewBuilder(nil, o)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func finish(t testing.TB, b *Builder) []byte {
	t.Helper()
	out, err := b.Finish()
	if err != nil {
		t.Fatal(err)
	}
	return out
}

func TestBuilderRoundTrip(t *testing.T) {
	want := []Record{
		{Offset: 70, Timestamp: 5000, Key: []byte("k"), Value: []byte("v")},
		{Offset: 71, Timestamp: NoTimestamp, Value: bytes.Repeat([]byte("long "), 4000)},
		{Offset: 72, Timestamp: 4_102_444_800_000, Key: []byte{}, Headers: []Header{
			{"a", []byte("1")}, {"a", nil}, {"", []byte{}},
		}},
		{Offset: 73, Timestamp: 5000},
	}

	for _, codec := range codecs {
		b := newBuilder(t, &BuilderOptions{BaseOffset: 70, Codec: codec})
		for i := range want {
			want[i].Attributes = Attributes(codec)
			if err := b.Append(want[i]); err != nil {
				t.Fatal(err)
			}
		}
		batch := finish(t, b)

		if d := cmp.Diff(want, mustCollect(t, batch)); d != "" {
			t.Errorf("%v: -want +got:\n%s", codec, d)
		}

		head, _, err := ReadBatch(batch, nil)
		if err != nil {
			t.Fatal(err)
		}
		head.Payload, head.CRC, head.location = nil, 0, location{}
		wantHead := Batch{
			BaseOffset:      70,
			LeaderEpoch:     -1,
			Magic:           2,
			Attributes:      Attributes(codec),
			LastOffsetDelta: 3,
			BaseTimestamp:   5000,
			MaxTimestamp:    4_102_444_800_000,
			ProducerID:      -1,
			ProducerEpoch:   -1,
			BaseSequence:    -1,
			Count:           4,
		}
		if d := cmp.Diff(wantHead, head, cmp.AllowUnexported(Batch{}, location{})); d != "" {
			t.Errorf("%v: -want +got:\n%s", codec, d)
		}
	}
}

// A batch can be filled up to exactly MaxBytes.
func TestBuilderLimit(t *testing.T) {
	// A header of 61 bytes, and 5 records of 10 bytes each.
	const limit = 61 + 5*10
	for _, codec := range []Codec{None, Gzip} {
		b := newBuilder(t, &BuilderOptions{Codec: codec, MaxBytes: limit})
		for i := range 5 {
			if err := b.Append(Record{Timestamp: 1, Value: []byte("abc")}); err != nil {
				t.Fatalf("%v: record %d: %v", codec, i, err)
			}
		}

		if b.Size() != limit || b.Len() != 5 {
			t.Errorf("%v: got size %d with %d records", codec, b.Size(), b.Len())
		}
		if err := b.Append(Record{Timestamp: 1}); err != ErrFull {
			t.Errorf("%v: appending a sixth record: got error %v, want ErrFull", codec, err)
		}

		batch := finish(t, b)
		if codec == None && len(batch) != limit {
			t.Errorf("got a batch of %d bytes, want %d", len(batch), limit)
		}
		if got := len(mustCollect(t, batch)); got != 5 {
			t.Errorf("%v: read %d records, want 5", codec, got)
		}

		b.Reset(nil)
		if err := b.Append(Record{Timestamp: 1, Value: make([]byte, 44)}); err != ErrTooLarge {
			t.Errorf("%v: appending a record that is too large: got error %v, want ErrTooLarge", codec, err)
		}
		if err := b.Append(Record{Timestamp: 1, Value: make([]byte, 43)}); err != nil {
			t.Errorf("%v: appending a record that just fits: %v", codec, err)
		}
	}
}

// Compression makes random data larger. If the batch then exceeds MaxBytes, it
// must stay uncompressed.
func TestBuilderLimitAfterCompression(t *testing.T) {
	noise := make([]byte, 1000)
	rand.NewChaCha8([32]byte{}).Read(noise)
	const full = 61 + 9 + 1000

	for _, codec := range codecs {
		compressed, err := Build(&BuilderOptions{Codec: codec}, Record{Value: noise})
		if err != nil {
			t.Fatal(err)
		}
		for limit, want := range map[int]Codec{full: None, len(compressed): codec} {
			const before = 500 // bytes that do not count
			b, err := NewBuilder(make([]byte, before), &BuilderOptions{Codec: codec, MaxBytes: limit})
			if err != nil {
				t.Fatal(err)
			}
			if err := b.Append(Record{Timestamp: 1, Value: noise}); err != nil {
				t.Fatalf("%v: %v", codec, err)
			}
			batch := finish(t, b)[before:]

			if len(batch) > limit {
				t.Errorf("%v: got a batch of %d bytes, want at most %d", codec, len(batch), limit)
			}
			rec := mustCollect(t, batch)[0]
			if got := rec.Attributes.Codec(); got != want || !bytes.Equal(rec.Value, noise) {
				t.Errorf("%v with MaxBytes %d: got codec %v, want %v with the original value", codec, limit, got, want)
			}
		}
	}
}

// MaxBytes 1 is a valid limit, although no record fits. MaxBytes 0 means the
// default.
func TestBuilderSmallestLimit(t *testing.T) {
	for limit, want := range map[int]error{1: ErrTooLarge, 67: ErrTooLarge, 68: nil, 0: nil, -1: nil} {
		b := newBuilder(t, &BuilderOptions{MaxBytes: limit})
		if err := b.Append(Record{Timestamp: 1}); err != want { // needs 68 bytes: 61 for the header, 7 for the record
			t.Errorf("MaxBytes %d: got error %v, want %v", limit, err, want)
		}
	}
}

// The size of a batch must not include the data before it in dst. The batch
// must overwrite the unused capacity of dst.
func TestBuilderAfterData(t *testing.T) {
	dst := bytes.Repeat([]byte{0xff}, 200)[:20]
	b, err := NewBuilder(dst, &BuilderOptions{MaxBytes: 68 + 8})
	if err != nil {
		t.Fatal(err)
	}

	if err := b.Append(Record{Timestamp: 1, Value: []byte{1}}); err != nil || b.Size() != 61+8 {
		t.Errorf("first record: got size %d, %v", b.Size(), err)
	}
	if err := b.Append(Record{Timestamp: 1}); err != nil || b.Size() != 61+8+7 {
		t.Errorf("second record: got size %d, %v", b.Size(), err)
	}
	if err := b.Append(Record{Timestamp: 1}); err != ErrFull {
		t.Errorf("third record: got error %v, want ErrFull", err)
	}

	batch := finish(t, b)[20:]
	// The records have lengths 7 and 6, no attributes, offset deltas 0 and 1,
	// and null keys.
	if want := hextest.Bytes(t, "0e000000010201000c000002010100"); !bytes.Equal(batch[61:], want) {
		t.Errorf("got records %x, want %x", batch[61:], want)
	}
}

// The timestamps of a batch must not depend on earlier batches. Without a
// producer, a batch must not have a sequence number.
func TestBuilderTimestamps(t *testing.T) {
	b, offset := newBuilder(t, nil), int64(0)
	for _, test := range []struct{ timestamps, want []int64 }{
		{[]int64{50, 70, 60}, []int64{50, 70}},
		{[]int64{40, 30}, []int64{40, 40}},
		{[]int64{-9, -7, -8}, []int64{-9, -7}},
		{[]int64{0}, []int64{0, 0}},
	} {
		for _, timestamp := range test.timestamps {
			offset++
			if err := b.AppendWithOffset(Record{Offset: offset, Timestamp: timestamp}); err != nil {
				t.Fatal(err)
			}
		}

		batch, _, err := ReadBatch(finish(t, b), nil)
		if err != nil {
			t.Fatal(err)
		}
		if got := []int64{batch.BaseTimestamp, batch.MaxTimestamp}; !slices.Equal(got, test.want) ||
			batch.BaseSequence != NoSequence {
			t.Errorf("timestamps %v: got base and maximum %v, sequence %d", test.timestamps, got, batch.BaseSequence)
		}
	}
}

// Offsets and sequence numbers must continue in the next batch. One slice can
// contain several batches.
func TestBuilderContinues(t *testing.T) {
	b := newBuilder(t, &BuilderOptions{
		Transactional: true,
		Producer:      &Producer{ID: 9, Epoch: 2, BaseSequence: 2147483646},
	})
	dst := []byte("head")
	for range 3 {
		b.Reset(dst)
		for range 2 {
			if err := b.Append(Record{Timestamp: 1}); err != nil {
				t.Fatal(err)
			}
		}
		dst = finish(t, b)
	}

	rest, ok := bytes.CutPrefix(dst, []byte("head"))
	if !ok {
		t.Fatalf("the data before the batches has changed to %q", dst[:4])
	}
	var got []string
	for batch, err := range NewReader(rest, nil).Batches() {
		if err != nil {
			t.Fatal(err)
		}
		got = append(got, fmt.Sprint(batch.BaseOffset, batch.LastOffset(), batch.ProducerID, batch.ProducerEpoch,
			batch.BaseSequence, batch.Attributes.IsTransactional()))
	}

	// After the largest sequence number comes 0.
	want := []string{"0 1 9 2 2147483646 true", "2 3 9 2 0 true", "4 5 9 2 2 true"}
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("-want +got:\n%s", d)
	}
}

// Brokers only accept base offset 0 from producers. The sequence numbers must
// continue.
func TestBuilderForProduce(t *testing.T) {
	b := newBuilder(t, &BuilderOptions{ForProduce: true, Producer: &Producer{ID: 9, BaseSequence: 5}})
	for i := range int32(3) {
		for range 2 {
			if err := b.Append(Record{}); err != nil {
				t.Fatal(err)
			}
		}

		batch, _, err := ReadBatch(finish(t, b), nil)
		if err != nil || batch.BaseOffset != 0 || batch.LastOffset() != 1 || batch.BaseSequence != 5+2*i {
			t.Errorf("batch %d: got offsets %d to %d, sequence %d, %v",
				i, batch.BaseOffset, batch.LastOffset(), batch.BaseSequence, err)
		}
	}
}

// A copy must have the offsets of the original batch, even if the last records,
// or all of them, were removed. Otherwise consumers would ask for the missing
// offsets again and again.
func TestBuilderLastOffset(t *testing.T) {
	for _, codec := range codecs {
		b := newBuilder(t, &BuilderOptions{BaseOffset: 10, Codec: codec, Producer: &Producer{ID: 1}})
		if err := b.SetLastOffset(10 + 1<<31 - 1); err != nil { // the highest possible offset
			t.Error(err)
		}

		b.Reset(nil)
		if err := b.AppendWithOffset(Record{Offset: 12}); err != nil {
			t.Fatal(err)
		}
		for offset, want := range map[int64]error{11: ErrOffset, 10 + 1<<31: ErrOffset, 19: nil} {
			if err := b.SetLastOffset(offset); err != want {
				t.Errorf("last offset %d: got error %v, want %v", offset, err, want)
			}
		}
		data := finish(t, b)

		b.Reset(data)
		if err := b.SetLastOffset(29); err != nil { // all records of this batch were removed
			t.Fatal(err)
		}
		data = finish(t, b)

		b.Reset(data)
		if err := b.SetLastOffset(30); err != nil {
			t.Fatal(err)
		}
		if err := b.Append(Record{}); err != nil {
			t.Fatal(err)
		}
		data = finish(t, b)

		var got []string
		r := NewReader(data, nil)
		for batch, err := range r.Batches() {
			if err != nil {
				t.Fatal(err)
			}
			if batch.Count == 0 && batch.Attributes != 0 {
				t.Errorf("%v: a batch without records has attributes %#x", codec, batch.Attributes)
			}
			got = append(got, fmt.Sprint(batch.BaseOffset, batch.LastOffset(), batch.Count, batch.BaseSequence))
		}

		if d := cmp.Diff([]string{"10 19 1 0", "20 29 0 10", "30 31 1 20"}, got); d != "" {
			t.Errorf("%v (-want +got):\n%s", codec, d)
		}
		if recs := offsets(mustCollect(t, data)); !slices.Equal(recs, []int64{12, 31}) || r.NextOffset() != 32 {
			t.Errorf("%v: got records %v, next offset %d", codec, recs, r.NextOffset())
		}
	}
}

// Without Reset, each batch must go into a new slice.
func TestBuilderWithoutReset(t *testing.T) {
	for _, codec := range codecs {
		b := newBuilder(t, &BuilderOptions{Codec: codec})
		var batches [][]byte
		for i := range 3 {
			if b.Size() != headerSize || b.Len() != 0 {
				t.Errorf("%v: got size %d and %d records before the first record", codec, b.Size(), b.Len())
			}
			if err := b.Append(Record{Value: []byte{byte(i)}}); err != nil {
				t.Fatal(err)
			}
			batches = append(batches, finish(t, b))
		}

		for i, batch := range batches {
			recs := mustCollect(t, batch)
			if len(recs) != 1 || recs[0].Offset != int64(i) || recs[0].Value[0] != byte(i) {
				t.Errorf("%v: got records %[3]v in batch %[2]d", codec, i, recs)
			}
		}
	}
}

// A record whose length does not fit into its field must be rejected, whatever
// MaxBytes is.
func TestBuilderLongestRecord(t *testing.T) {
	b := newBuilder(t, &BuilderOptions{MaxBytes: math.MaxInt})
	if err := b.Append(Record{Value: fakeSlice(t, math.MaxInt32)}); err != ErrTooLarge {
		t.Errorf("got error %v, want ErrTooLarge", err)
	}
}

// Kafka derives sequence numbers from offsets, so they must also count the
// records that compaction has removed.
func TestBuilderSequenceAfterGaps(t *testing.T) {
	b := newBuilder(t, &BuilderOptions{BaseOffset: 100, Producer: &Producer{ID: 1, BaseSequence: 50}})
	for _, offset := range []int64{103, 107} {
		if err := b.AppendWithOffset(Record{Offset: offset}); err != nil {
			t.Fatal(err)
		}
	}
	finish(t, b)

	if err := b.Append(Record{}); err != nil {
		t.Fatal(err)
	}
	next, _, err := ReadBatch(finish(t, b), nil)
	if err != nil || next.BaseOffset != 108 || next.BaseSequence != 58 {
		t.Errorf("next batch: got offset %d, sequence %d, %v, want 108 and 58", next.BaseOffset, next.BaseSequence, err)
	}
}

func TestBuilderOffsets(t *testing.T) {
	b := newBuilder(t, &BuilderOptions{BaseOffset: 10})
	for _, c := range []struct {
		offset int64
		want   error
	}{
		{9, ErrOffset},
		{10, nil},
		{10, ErrOffset},
		{15, nil},
		{10 + 1<<31, ErrOffset}, // the delta must fit into an int32
		{10 + 1<<31 - 1, nil},
	} {
		if err := b.AppendWithOffset(Record{Offset: c.offset}); err != c.want {
			t.Errorf("offset %d: got error %v, want %v", c.offset, err, c.want)
		}
	}

	if err := b.Append(Record{}); err != ErrOffset {
		t.Errorf("largest possible offset delta: %v", err)
	}

	var got []int64
	for _, rec := range mustCollect(t, finish(t, b)) {
		got = append(got, rec.Offset)
	}
	if d := cmp.Diff([]int64{10, 15, 2147483657}, got); d != "" {
		t.Errorf("-want +got:\n%s", d)
	}
}

func TestBuilderWithoutRecords(t *testing.T) {
	for _, codec := range codecs {
		b, err := NewBuilder([]byte("x"), &BuilderOptions{Codec: codec})
		if err != nil {
			t.Fatal(err)
		}
		if got := finish(t, b); string(got) != "x" {
			t.Errorf("%v: got %x, want no data for an empty batch", codec, got)
		}
	}
}

func TestBuilderRefuses(t *testing.T) {
	for words, o := range map[string]BuilderOptions{
		"codec 6":                       {Codec: 6},
		"level 10 for gzip":             {Codec: Gzip, Level: 10},
		"level 1 for snappy":            {Codec: Snappy, Level: 1},
		"level -1 for lz4":              {Codec: LZ4, Level: -1},
		"level 23 for zstd":             {Codec: Zstd, Level: 23},
		"needs a producer":              {Transactional: true},
		"do not accept a base offset":   {ForProduce: true, BaseOffset: 1},
		"or control records":            {ForProduce: true, Control: true},
		"level 3 for none, want 0 to 0": {Level: 3},
	} {
		if _, err := NewBuilder(nil, &o); err == nil || !strings.Contains(err.Error(), words) {
			t.Errorf("%+v: got error %v, want it to contain %q", o, err, words)
		}
	}
}

func TestAppendMessages(t *testing.T) {
	recs := []Record{
		{Offset: 20, Timestamp: 1000, Key: []byte("k"), Value: []byte("v")},
		{Offset: 23, Timestamp: 900, Key: []byte{}},
	}

	for magic := range int8(2) {
		for _, codec := range codecs[:4] {
			set, err := AppendMessages([]byte("x"), magic, codec, 0, recs)
			if err != nil {
				t.Fatal(err)
			}

			want := make([]Record, len(recs))
			for i, rec := range recs {
				rec.Attributes = Attributes(codec)
				if magic == 0 {
					rec.Timestamp = NoTimestamp
				}
				want[i] = rec
			}
			if d := cmp.Diff(want, mustCollect(t, set[1:])); d != "" {
				t.Errorf("magic %d, %v (-want +got):\n%s", magic, codec, d)
			}
		}
	}

	for _, c := range []struct {
		magic int8
		codec Codec
		want  error
	}{{2, None, ErrMagic}, {-1, None, ErrMagic}, {1, Zstd, ErrCodec}, {0, 7, ErrCodec}} {
		if _, err := AppendMessages(nil, c.magic, c.codec, 0, recs); !errors.Is(err, c.want) {
			t.Errorf("magic %d, %v: got error %v, want %v", c.magic, c.codec, err, c.want)
		}
	}

	if set, err := AppendMessages(nil, 1, Gzip, 0, nil); err != nil || len(set) != 0 {
		t.Errorf("no records: got %x, %v, want no data", set, err)
	}
}
