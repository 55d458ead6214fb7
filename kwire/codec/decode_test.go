package codec_test

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/codec"
)

// orders is the message in the errors of these tests.
var orders = &kwire.Info{Name: "Orders", Highest: 4}

// failure returns the error of d, given the last offset.
func failure(d *codec.Decoder, next int) error {
	_, err := d.EndPrefix(next, orders, 4)
	return err
}

// TestArrayLen tests counts in both forms, null, and counts for which the input
// is too short.
func TestArrayLen(t *testing.T) {
	tests := []struct {
		bytes   string
		compact bool
		size    int
		n       int // -1 for null
		next    int
		strict  error
		lenient error
	}{
		{"00000000", false, 1, 0, 4, nil, nil},
		{"00000002 0102", false, 1, 2, 4, nil, nil},
		{"00000002 01020304", false, 2, 2, 4, nil, nil},
		{"00000003 01020304", false, 2, 0, 0, kwire.ErrBadLength, kwire.ErrBadLength},
		{"7fffffff 01020304", false, 1, 0, 0, kwire.ErrBadLength, kwire.ErrBadLength},
		{"10000000 01020304", false, 16, 0, 0, kwire.ErrBadLength, kwire.ErrBadLength}, // 2^32 bytes
		{"ffffffff", false, 1, -1, 4, nil, nil},
		{"fffffffe", false, 1, -1, 4, kwire.ErrBadLength, nil},
		{"80000000", false, 1, -1, 4, kwire.ErrBadLength, nil},
		{"000000", false, 1, 0, 0, kwire.ErrShortBuffer, kwire.ErrShortBuffer},
		{"01", true, 1, 0, 1, nil, nil},
		{"03 0102", true, 1, 2, 1, nil, nil},
		{"04 0102", true, 1, 0, 0, kwire.ErrBadLength, kwire.ErrBadLength},
		{"7f 0102", true, 4, 0, 0, kwire.ErrBadLength, kwire.ErrBadLength},
		{"8001 0102", true, 1, 0, 0, kwire.ErrBadLength, kwire.ErrBadLength},
		{"838000 0102", true, 1, 2, 3, nil, nil}, // padded
		{"00", true, 1, -1, 1, nil, nil},
		{"8000", true, 1, -1, 2, nil, nil},
		{"ffffffff07 01", true, 1, 0, 0, kwire.ErrBadLength, kwire.ErrBadLength},
		{"8080808008 01", true, 1, 0, 0, kwire.ErrBadLength, kwire.ErrBadLength},
		{"ffffffff0f 01", true, 1, -1, 5, kwire.ErrBadLength, nil},
		{"ffffffff1f 01", true, 1, -1, 5, kwire.ErrBadVarint, nil},
		{"ffffffffff01", true, 1, 0, 0, kwire.ErrBadVarint, kwire.ErrBadVarint},
		{"", true, 1, 0, 0, kwire.ErrShortBuffer, kwire.ErrShortBuffer},
		{"80", true, 1, 0, 0, kwire.ErrShortBuffer, kwire.ErrShortBuffer},
	}

	for _, test := range tests {
		input := append([]byte{9}, hextest.Bytes(t, test.bytes)...)
		for flags, want := range map[kwire.DecodeFlags]error{0: test.strict, kwire.Lenient: test.lenient} {
			for _, form := range []codec.Form{codec.FormOf(test.compact) | codec.Nullable, codec.FormOf(test.compact)} {
				if want == nil && test.n < 0 && form&codec.Nullable == 0 {
					want = kwire.ErrNullNotAllowed
				}

				var d codec.Decoder
				d.Begin(nil, input, flags)
				n, next := d.ArrayLen(input, 1, form, test.size, "Rows")
				err := failure(&d, next)

				if !errors.Is(err, want) || want == nil && (err != nil || n != test.n || next != 1+test.next) {
					t.Errorf("%s (flags %d, form %d): got %d up to byte %d, %v, want %d up to %d, %v",
						test.bytes, flags, form, n, next, err, test.n, 1+test.next, want)
				}
				if want != nil {
					checkFailed(t, err, n, next)
				}
			}
		}
	}
}

// checkFailed checks that an invalid count is returned as 0, so that a loop
// over the elements does nothing, and that the error contains the path and the
// offset.
func checkFailed(t *testing.T, err error, n, next int) {
	t.Helper()
	e, isOurs := ourError(err)
	if !isOurs || n != -1 || next >= 0 || e.Path != "Rows" || e.Message != "Orders" || e.Version != 4 || e.Offset < 1 {
		t.Errorf("got %d and offset %d, error %v", n, next, err)
	}
}

// TestBytes tests bytes in both forms, null, and invalid lengths.
func TestBytes(t *testing.T) {
	tests := []struct {
		bytes   string
		compact bool
		want    []byte // nil for null
		next    int
		err     error
	}{
		{"00000000", false, []byte{}, 4, nil},
		{"00000002 aabb cc", false, []byte{0xaa, 0xbb}, 6, nil},
		{"ffffffff", false, nil, 4, nil},
		{"fffffffe", false, nil, 0, kwire.ErrBadLength},
		{"00000002 aa", false, nil, 0, kwire.ErrShortBuffer},
		{"7fffffff aa", false, nil, 0, kwire.ErrShortBuffer},
		{"0000", false, nil, 0, kwire.ErrShortBuffer},
		{"01", true, []byte{}, 1, nil},
		{"03 aabb cc", true, []byte{0xaa, 0xbb}, 3, nil},
		{"8300 aabb cc", true, []byte{0xaa, 0xbb}, 4, nil},
		{"838000 aabb cc", true, []byte{0xaa, 0xbb}, 5, nil},
		{"00 cc", true, nil, 1, nil},
		{"8000 cc", true, nil, 2, nil},
		{"03 aa", true, nil, 0, kwire.ErrShortBuffer},
		{"8001 aa", true, nil, 0, kwire.ErrShortBuffer},
		{"ffffffff0f aa", true, nil, 0, kwire.ErrBadLength},
		{"8080808008 aa", true, nil, 0, kwire.ErrShortBuffer},
		{"ffffffffff01", true, nil, 0, kwire.ErrBadVarint},
		{"", true, nil, 0, kwire.ErrShortBuffer},
	}

	for _, test := range tests {
		input := append([]byte{9}, hextest.Bytes(t, test.bytes)...)
		for _, form := range []codec.Form{codec.FormOf(test.compact) | codec.Nullable, codec.FormOf(test.compact)} {
			want := test.err
			if want == nil && test.want == nil && form&codec.Nullable == 0 {
				want = kwire.ErrNullNotAllowed
			}

			var d codec.Decoder
			d.Begin(nil, input, 0)
			var got []byte
			next := d.Bytes(input, 1, form, &got, "Content")
			err := failure(&d, next)

			same := bytes.Equal(got, test.want) && (got == nil) == (test.want == nil) &&
				next == 1+test.next && len(got) == cap(got)
			if !errors.Is(err, want) || want == nil && (err != nil || !same) {
				t.Errorf("%s, form %d: got %x up to byte %d, %v, want %x up to %d, %v",
					test.bytes, form, got, next, err, test.want, 1+test.next, want)
			}
			if e, isOurs := ourError(err); want != nil && (!isOurs || e.Path != "Content" || e.Offset < 1) {
				t.Errorf("%s, form %d: error %v", test.bytes, form, err)
			}
		}
	}
}

// TestBytesLengths: the content must be decoded correctly for lengths of all
// sizes, in particular those before and after the size of the length changes.
func TestBytesLengths(t *testing.T) {
	for _, test := range []struct {
		n       int
		compact string
	}{
		{0, "01"},
		{1, "02"},
		{126, "7f"},
		{127, "8001"},
		{128, "8101"},
		{254, "ff01"},
		{255, "8002"},
		{16382, "ff7f"},
		{16383, "808001"},
		{16384, "818001"},
		{32766, "ffff01"},
		{32767, "808002"},
		{2097150, "ffff7f"},
		{2097151, "80808001"},
		{2097152, "81808001"},
		{1 << 24, "81808008"},
	} {
		content := make([]byte, test.n)
		for i := range min(test.n, 1<<16) {
			content[i], content[test.n-1-i] = byte(i)^byte(i>>8), byte(i)
		}

		for form, length := range map[codec.Form][]byte{
			codec.Compact: hextest.Bytes(t, test.compact),
			codec.Classic: binary.BigEndian.AppendUint32(nil, uint32(test.n)),
		} {
			whole := append(append([]byte{9, 9}, length...), content...)
			// The result must not depend on the number of bytes that follow.
			for _, more := range []int{0, 2, 70_000, 5 << 20} {
				input := slices.Concat(whole, bytes.Repeat([]byte{0xff}, more))
				var d codec.Decoder
				d.Begin(nil, input, 0)
				var got []byte
				next := d.Bytes(input, 2, form, &got, "Content")
				if next != len(whole) || !bytes.Equal(got, content) || cap(got) != test.n {
					t.Errorf("form %d, %d bytes: got %d with room for %d up to byte %d, %v",
						form, test.n, len(got), cap(got), next, failure(&d, next))
				}
			}

			if test.n == 0 {
				continue
			}
			var d codec.Decoder
			input := whole[:len(whole)-1]
			d.Begin(nil, input, 0)
			var got []byte
			err := failure(&d, d.Bytes(input, 2, form, &got, "Content"))
			want := fmt.Sprintf("Orders v4: Content at byte %d: need %d byte", 2+len(length), test.n)
			if err == nil || !strings.HasPrefix(err.Error(), want) ||
				!strings.HasSuffix(err.Error(), fmt.Sprintf(", have %d", test.n-1)) {
				t.Errorf("form %d, last of %d bytes missing: got error %v, want %q", form, test.n, err, want)
			}
		}
	}
}

// TestArrayLens tests counts of all encoded sizes, with many bytes after them.
func TestArrayLens(t *testing.T) {
	for n, compact := range map[int]string{
		0:     "01",
		126:   "7f",
		127:   "8001",
		128:   "8101",
		255:   "8002",
		300:   "ad02",
		16383: "808001",
		40000: "c1b802",
	} {
		for form, count := range map[codec.Form][]byte{
			codec.Compact: hextest.Bytes(t, compact),
			codec.Classic: binary.BigEndian.AppendUint32(nil, uint32(n)),
		} {
			input := slices.Concat([]byte{9}, count, make([]byte, 100_000))
			var d codec.Decoder
			if got, next := d.ArrayLen(input, 1, form, 2, "Rows"); got != n || next != 1+len(count) {
				t.Errorf("form %d, %d elements: got %d up to byte %d", form, n, got, next)
			}
		}
	}
}

// TestNullAtStart: null must be recognized at the start of the input, even if
// the following bytes could belong to a length.
func TestNullAtStart(t *testing.T) {
	for form, null := range map[codec.Form][]byte{codec.Compact: {0}, codec.Classic: {0xff, 0xff, 0xff, 0xff}} {
		for _, filler := range []string{"00", "0002", "000002", "01", "80", "81", "8101", "0181", "ff"} {
			input := append(bytes.Clone(null), bytes.Repeat(hextest.Bytes(t, filler), 20000)...)
			var d codec.Decoder
			var got []byte
			if next := d.Bytes(input, 0, form|codec.Nullable, &got, "Content"); next != len(null) || got != nil {
				t.Errorf("form %d before %s: got %d bytes up to byte %d", form, filler, len(got), next)
			}
			if err := failure(&d, d.Bytes(input, 0, form, &got, "Content")); !errors.Is(err, kwire.ErrNullNotAllowed) {
				t.Errorf("form %d before %s: got error %v, want %v", form, filler, err, kwire.ErrNullNotAllowed)
			}
			if n, next := d.ArrayLen(input, 0, form|codec.Nullable, 1, "Rows"); n != -1 || next != len(null) {
				t.Errorf("form %d before %s: got count %d up to byte %d, want -1", form, filler, n, next)
			}
		}
	}

	var d codec.Decoder
	if i := d.InField(0, "Empty"); i != 0 {
		t.Errorf("InField(0) = %d, want 0", i)
	}
}

// TestMarkers tests the markers before nullable structs. Kafka and lenient
// decoding accept any value.
func TestMarkers(t *testing.T) {
	tests := []struct {
		bytes   string
		tagged  bool
		present bool
		strict  error
		lenient error
	}{
		{"01", false, true, nil, nil},
		{"ff", false, false, nil, nil},
		{"00", false, true, kwire.ErrBadMarker, nil},
		{"7f", false, true, kwire.ErrBadMarker, nil},
		{"80", false, false, kwire.ErrBadMarker, nil},
		{"", false, false, kwire.ErrShortBuffer, kwire.ErrShortBuffer},
		{"01", true, true, nil, nil},
		{"00", true, false, nil, nil},
		{"02", true, true, kwire.ErrBadMarker, nil},
		{"ffffffff0f", true, false, kwire.ErrBadMarker, nil},
		{"80", true, false, kwire.ErrShortBuffer, kwire.ErrShortBuffer},
		{"ffffffffff01", true, false, kwire.ErrBadVarint, kwire.ErrBadVarint},
	}

	for _, test := range tests {
		input := hextest.Bytes(t, test.bytes)
		for flags, want := range map[kwire.DecodeFlags]error{0: test.strict, kwire.Lenient: test.lenient} {
			var d codec.Decoder
			d.Begin(nil, input, flags)
			read := d.Present
			if test.tagged {
				read = d.TagPresent
			}

			present, next := read(input, 0, "Leader")
			err := failure(&d, next)
			if !errors.Is(err, want) || want != nil && present ||
				want == nil && (err != nil || present != test.present || next != len(input)) {
				t.Errorf("%q (flags %d): got %v up to byte %d, %v, want %v, %v",
					test.bytes, flags, present, next, err, test.present, want)
			}
		}
	}
}

// TestAppendLengths tests the encoding of counts, lengths and null.
func TestAppendLengths(t *testing.T) {
	for n, want := range map[int][2]string{
		0:         {"00000000", "01"},
		126:       {"0000007e", "7f"},
		127:       {"0000007f", "8001"},
		1<<31 - 2: {"7ffffffe", "ffffffff07"},
	} {
		classic, compact := hextest.Bytes(t, want[0]), hextest.Bytes(t, want[1])
		if got := codec.AppendClassicLen(nil, n); !bytes.Equal(got, classic) {
			t.Errorf("%d is written as %x, want %x", n, got, classic)
		}
		if got := codec.AppendLen(nil, codec.Classic, n); !bytes.Equal(got, classic) {
			t.Errorf("%d is written as %x, want %x", n, got, classic)
		}
		if got := codec.AppendCompactLen(nil, n); !bytes.Equal(got, compact) {
			t.Errorf("%d is written as %x, want %x", n, got, compact)
		}
		if got := codec.AppendLen(nil, codec.Compact, n); !bytes.Equal(got, compact) {
			t.Errorf("%d is written as %x, want %x", n, got, compact)
		}
	}

	null := codec.NullableLen([]byte(nil))
	for form, want := range map[codec.Form]string{codec.Classic: "ffffffff", codec.Compact: "00"} {
		got := codec.AppendLen(nil, form, null)
		if !bytes.Equal(got, hextest.Bytes(t, want)) || codec.NullWidth(form) != len(got) {
			t.Errorf("null is written as %x, NullWidth(%d) = %d", got, form, codec.NullWidth(form))
		}
	}
	if n := codec.NullableLen([]byte{}); n != 0 {
		t.Errorf("NullableLen of an empty slice = %d, want 0", n)
	}
}
