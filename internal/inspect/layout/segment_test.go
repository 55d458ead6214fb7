package layout_test

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/kwire/records"
)

// readSegment describes the contents of a segment, one line for each.
func readSegment(t *testing.T, segment []byte) []string {
	t.Helper()
	var found []string
	err := layout.ReadSegment(bytes.NewReader(segment), &layout.SegmentReader{
		Batch: func(at int64, batch []byte) error {
			found = append(found, fmt.Sprintf("batch at %d", at))
			if !bytes.Equal(batch, segment[at:at+int64(len(batch))]) {
				t.Errorf("the batch at %d has other bytes than the segment", at)
			}
			return nil
		},
		Corruption: func(text string) { found = append(found, text) },
		Zeros:      func(at int64) { found = append(found, fmt.Sprintf("zeros from %d", at)) },
	})
	if err != nil {
		t.Error(err)
	}
	return found
}

func TestReadSegment(t *testing.T) {
	one := batchOf(t, nil, []byte("k"), []byte("v")) // 70 bytes
	zeros := func(n int) []byte { return make([]byte, n) }
	// claim returns the start of a batch with the given length, and more zeros.
	claim := func(length uint32, more int) []byte {
		return append(binary.BigEndian.AppendUint32([]byte{7, 7, 7, 7, 7, 7, 7, 7}, length), make([]byte, more)...)
	}

	tests := map[string]struct {
		segment []byte
		want    []string
	}{
		"empty": {nil, nil},
		"two":   {slices.Concat(one, one), []string{"batch at 0", "batch at 70"}},
		"cut": {
			slices.Concat(one, one[:69]),
			[]string{
				"batch at 0",
				"at byte 70: the segment ends within a batch, with 69 of 70 bytes; its base offset is 0",
			},
		},
		"a byte": {slices.Concat(one, []byte{7}),
			[]string{"batch at 0", "at byte 70: the segment ends with 1 byte of a batch"}},
		"a batch without length": {slices.Concat(one, []byte("\x00\x00\x00\x00\x00\x00\x00\x09\x00")),
			[]string{"batch at 0", "at byte 70: the segment ends with 9 bytes of a batch; its base offset is 9"}},
		"a few bytes": {slices.Concat(one, []byte{0, 0, 0, 0, 7}),
			[]string{"batch at 0", "at byte 70: the segment ends with 5 bytes of a batch"}},
		"zeros at the end":      {slices.Concat(one, zeros(50)), []string{"batch at 0", "zeros from 70"}},
		"many zeros at the end": {slices.Concat(one, zeros(200_000)), []string{"batch at 0", "zeros from 70"}},
		"zeros alone":           {zeros(5), []string{"zeros from 0"}},
		"zeros within": {slices.Concat(one, zeros(50), one),
			[]string{"batch at 0", "at byte 70: 50 bytes of zeros before the next batch", "batch at 120"}},
		"many zeros within": {slices.Concat(one, zeros(200_000), one),
			[]string{"batch at 0", "at byte 70: 200000 bytes of zeros before the next batch", "batch at 200070"}},
		"zeros and no batch": {slices.Concat(one, zeros(50), []byte("text")),
			[]string{"batch at 0", "at byte 70: zeros, followed by bytes that are not a batch; cannot read the rest"}},
		"no batch": {[]byte("this is no log segment"),
			[]string{"at byte 0: invalid batch size 1852776568; cannot read the rest"}},
		"a negative length": {claim(0xffff_ffec, 20),
			[]string{"at byte 0: invalid batch size -8; cannot read the rest"}},
		"too short":        {claim(4, 20), []string{"at byte 0: invalid batch size 16; cannot read the rest"}},
		"just long enough": {claim(5, 5), []string{"batch at 0"}}, // for the magic
		"as long as can be": {claim(256<<20-12, 8), []string{
			"at byte 0: the segment ends within a batch, with 20 of 268435456 bytes; its base offset is 506381209866536711",
		}},
		"too long": {claim(256<<20-11, 8),
			[]string{"at byte 0: invalid batch size 268435457; cannot read the rest"}},
	}

	for name, test := range tests {
		if d := cmp.Diff(test.want, readSegment(t, test.segment)); d != "" {
			t.Errorf("%s (-want +got):\n%s", name, d)
		}
	}
}

// withLengthChanged returns count batches of 70 bytes, in which the bits of mask are flipped in one length.
func withLengthChanged(t *testing.T, count, index int, mask uint32) (segment []byte) {
	t.Helper()
	for offset := range int64(count) {
		segment = append(segment, batchOf(t, &records.BuilderOptions{BaseOffset: offset}, []byte("k"), []byte("v"))...)
	}
	length := segment[70*index+8:]
	binary.BigEndian.PutUint32(length, binary.BigEndian.Uint32(length)^mask)
	return segment
}

func TestSegmentWithCorruptLength(t *testing.T) {
	for name, test := range map[string]struct {
		segment []byte
		want    []string
	}{
		"beyond_the_file": {
			withLengthChanged(t, 4, 1, 1<<16),
			[]string{"batch at 0", "at byte 70: invalid batch size 65606; cannot read the rest"},
		},
		"within_the_file": {
			withLengthChanged(t, 4, 1, 1<<7),
			[]string{"batch at 0", "at byte 70: invalid batch size 198; cannot read the rest"},
		},
		"too_short": {
			withLengthChanged(t, 2, 1, 1<<3),
			[]string{"batch at 0", "batch at 70", "at byte 70: the length of this corrupt batch may be wrong; cannot read the rest"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			if d := cmp.Diff(test.want, readSegment(t, test.segment)); d != "" {
				t.Errorf("(-want +got):\n%s", d)
			}
		})
	}
}

// An operator cuts off a torn write, and would lose the whole batches behind a corrupt length.
func TestCorruptLengthIsNoTornWrite(t *testing.T) {
	for _, zeros := range []int{0, 4096} { // a preallocated segment ends with zeros
		for index := range 4 {
			for bit := range 32 {
				got := readSegment(t, append(withLengthChanged(t, 4, index, 1<<bit), make([]byte, zeros)...))

				if last := got[len(got)-1]; strings.Contains(last, "the segment ends") {
					t.Errorf("bit %d of batch %d, before %d zeros: %s", bit, index, zeros, last)
				}
			}
		}
	}
}

func TestCorruptLengthIsFoundIfTheBatchEndsWithZerosToo(t *testing.T) {
	segment := append(batchOf(t, nil, []byte("k"), make([]byte, 40)), make([]byte, 4096)...)
	segment[9] ^= 1 // adds 65,536 to the length

	got := readSegment(t, segment)

	if want := "at byte 0: invalid batch size"; len(got) != 1 || !strings.HasPrefix(got[0], want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestCorruptLengthIsFoundBeforeATornWriteAndZeros(t *testing.T) {
	segment := append(withLengthChanged(t, 2, 0, 1<<16)[:70+16], make([]byte, 500)...) // the second batch lacks its magic

	got := readSegment(t, segment)

	if d := cmp.Diff([]string{"at byte 0: invalid batch size 65606; cannot read the rest"}, got); d != "" {
		t.Errorf("(-want +got):\n%s", d)
	}
}

func TestTornWriteIsFoundAfterAnEarlierCorruptBatch(t *testing.T) {
	segment := withLengthChanged(t, 3, 0, 0)[:200]
	segment[68] ^= 1 // in the first value

	got := readSegment(t, segment)

	want := []string{"batch at 0", "batch at 70", "at byte 140: the segment ends within a batch, with 60 of 70 bytes; its base offset is 2"}
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("(-want +got):\n%s", d)
	}
}

// TestAfterZeros: after 100 zeros, a batch must be found, but not bytes that
// only look like one.
func TestAfterZeros(t *testing.T) {
	// The offset could be mistaken for a size.
	one := batchOf(t, &records.BuilderOptions{BaseOffset: 0x20000000}, []byte("k"), []byte("v"))
	changed := func(b []byte, at int, to byte) []byte {
		b = bytes.Clone(b)
		b[at] = to
		return b
	}
	messages := func(magic int8, codec records.Codec) []byte {
		set, err := records.AppendMessages(nil, magic, codec, 0, []records.Record{{}})
		if err != nil {
			t.Fatal(err)
		}
		return set
	}
	small := messages(0, records.None) // 26 bytes

	for name, test := range map[string]struct {
		behind []byte
		found  bool
	}{
		"batch":                           {one, true},
		"batch from the first offset on":  {changed(one, 4, 0), true},
		"batch with the greatest offset":  {changed(one, 0, 0x7f), true},
		"batch with a wrong checksum":     {changed(one, 17, one[17]^1), false},
		"start of a batch":                {changed(one[:30], 4, 0), true},
		"batch of more than there can be": {changed(one, 8, 0x10), false},
		"message of magic 0":              {small, true},
		"message of magic 1":              {messages(1, records.None), true},
		"compressed message":              {messages(0, records.Gzip), true},
		"message with a wrong checksum":   {changed(small, 12, small[12]^1), false},
		"start of a message":              {small[:18], true},
		"start without attributes":        {small[:17], false},
		"start with unknown attributes":   {changed(small[:18], 17, 0x10), false},
		"message that is too short":       {changed(small, 11, 13), false},
	} {
		got := readSegment(t, append(make([]byte, 100), test.behind...))
		want := "at byte 0: zeros, followed by bytes that are not a batch; cannot read the rest"
		if test.found {
			want = "at byte 0: 100 bytes of zeros before the next batch"
		}
		if got[0] != want {
			t.Errorf("%s: found %s, want %s", name, got[0], want)
		}
	}
}

// TestSegmentErrors: ReadSegment must return the errors of the file and of the
// function that receives the batches.
func TestSegmentErrors(t *testing.T) {
	one := batchOf(t, nil, []byte("k"), []byte("v"))
	broken := errors.New("broken")

	for name, start := range map[string][]byte{
		"at once":           nil,
		"after a batch":     one,
		"after a few bytes": []byte("few"),
		"in a batch":        one[:30],
		"in a few zeros":    make([]byte, 5),
		"in zeros":          make([]byte, 50),
	} {
		file := io.MultiReader(bytes.NewReader(start), iotest.ErrReader(broken))
		err := layout.ReadSegment(file, &layout.SegmentReader{
			Batch:      func(int64, []byte) error { return nil },
			Corruption: func(text string) { t.Errorf("%s: %s", name, text) },
			Zeros:      func(at int64) { t.Errorf("%s: zeros from %d", name, at) },
		})
		if err != broken {
			t.Errorf("%s: found the error %v, want %v", name, err, broken)
		}
	}

	stop := errors.New("stop")
	calls := 0
	err := layout.ReadSegment(bytes.NewReader(slices.Concat(one, one)), &layout.SegmentReader{
		Batch: func(int64, []byte) error { calls++; return stop },
	})
	if err != stop || calls != 1 {
		t.Errorf("found the error %v after %d calls, want the first one", err, calls)
	}
}

// A batch after zeros must be found even if it does not end in the same buffer.
func TestBatchBeyondBuffer(t *testing.T) {
	for _, test := range []struct{ zeros, size int }{{65_520, 1}, {53_248, 16_000}, {4096, 100_000}} {
		batch := batchOf(t, nil, nil, make([]byte, test.size))
		batch[7] = 1 // the base offset, which the checksum does not cover

		var starts []int64
		err := layout.ReadSegment(bytes.NewReader(append(make([]byte, test.zeros), batch...)), &layout.SegmentReader{
			Batch:      func(at int64, _ []byte) error { starts = append(starts, at); return nil },
			Corruption: func(string) {},
		})

		if err != nil || !slices.Equal(starts, []int64{int64(test.zeros)}) {
			t.Errorf("%+v: batches at %v, error %v", test, starts, err)
		}
	}
}
