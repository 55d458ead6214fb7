package codec_test

import (
	"bytes"
	"errors"
	"fmt"
	"math"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/codec"
)

// forms returns an array with n elements, given in hexadecimal, in each form.
func forms(t *testing.T, n int, elements string) map[codec.Form][]byte {
	t.Helper()
	return map[codec.Form][]byte{
		codec.Classic:                  hextest.Bytes(t, fmt.Sprintf("%08x", uint32(n))+elements),
		codec.Classic | codec.Nullable: hextest.Bytes(t, fmt.Sprintf("%08x", uint32(n))+elements),
		codec.Compact:                  hextest.Bytes(t, fmt.Sprintf("%02x", n+1)+elements),
		codec.Compact | codec.Nullable: hextest.Bytes(t, fmt.Sprintf("%02x", n+1)+elements),
	}
}

// checkInts encodes and decodes an array of integers.
func checkInts[T codec.Integer](t *testing.T, list []T, digits string) {
	t.Helper()
	for form, want := range forms(t, len(list), digits) {
		got := codec.AppendInts([]byte{9}, form, list)
		if !bytes.Equal(got, append([]byte{9}, want...)) {
			t.Errorf("%T: got %x, want 09 and %x", list, got, want)
		}

		for _, slab := range []*codec.Slab[T]{nil, new(codec.Slab[T])} {
			var d codec.Decoder
			d.Begin(nil, got, 0)
			var back []T
			if next := codec.Ints(&d, got, 1, form, &back, slab, 1, "Rows"); next != len(got) {
				t.Errorf("%T: decoding ends at byte %d, want %d", list, next, len(got))
			}
			if diff := cmp.Diff(list, back); diff != "" {
				t.Errorf("-want +got:\n%s", diff)
			}
		}
	}
}

func TestInts(t *testing.T) {
	checkInts(t, []int8{math.MinInt8, -1, math.MaxInt8}, "80 ff 7f")
	checkInts(t, []int16{math.MinInt16, -2, 258}, "8000 fffe 0102")
	checkInts(t, []uint16{0, 33000, math.MaxUint16}, "0000 80e8 ffff")
	checkInts(t, []int32{math.MinInt32, -2, 16909060}, "80000000 fffffffe 01020304")
	checkInts(t, []uint32{0, 1 << 31, math.MaxUint32}, "00000000 80000000 ffffffff")
	checkInts(t, []int64{math.MinInt64, -2, 72623859790382856}, "8000000000000000 fffffffffffffffe 0102030405060708")
	checkInts(t, []int64{}, "")
}

// TestInt32s: the fast functions for int32 must have the same result as those
// for all integers, no matter what the list contained before.
func TestInt32s(t *testing.T) {
	for n := range 200 {
		list := make([]int32, n)
		for j := range list {
			list[j] = int32(j) * -0x01020304
		}

		classic, compact := codec.AppendInts(nil, codec.Classic, list), codec.AppendInts(nil, codec.Compact, list)
		if got := codec.AppendClassicInt32s(nil, list); !bytes.Equal(got, classic) {
			t.Errorf("%d numbers are written as %x, want %x", n, got, classic)
		}
		if got := codec.AppendCompactInt32s(nil, list); !bytes.Equal(got, compact) {
			t.Errorf("%d numbers are written as %x, want %x", n, got, compact)
		}

		var d codec.Decoder
		var slab codec.Slab[int32]
		var fromClassic, fromCompact []int32
		if next := d.ClassicInt32s(classic, 0, &fromClassic, &slab, 2, "Rows"); next != len(classic) || !cmp.Equal(fromClassic, list) {
			t.Errorf("%d numbers are read as %v up to byte %d", n, fromClassic, next)
		}
		if next := d.CompactInt32s(compact, 0, &fromCompact, &slab, 2, "Rows"); next != len(compact) || !cmp.Equal(fromCompact, list) {
			t.Errorf("%d numbers are read as %v up to byte %d", n, fromCompact, next)
		}
	}
}

// TestInt32Failures: the error for an invalid array must contain its offset.
func TestInt32Failures(t *testing.T) {
	for _, test := range []struct {
		bytes   string
		compact bool
		want    error
	}{
		{"000000", false, kwire.ErrShortBuffer},
		{"ffffffff", false, kwire.ErrNullNotAllowed},
		{"fffffffe", false, kwire.ErrBadLength},
		{"00000002 00000001 000000", false, kwire.ErrBadLength},
		{"7fffffff 00000001", false, kwire.ErrBadLength},
		{"", true, kwire.ErrShortBuffer},
		{"00", true, kwire.ErrNullNotAllowed},
		{"03 00000001 000000", true, kwire.ErrBadLength},
		{"ffffffff07 00000001", true, kwire.ErrBadLength},
		{"ffffffffff 00000001", true, kwire.ErrBadVarint},
	} {
		input := append([]byte{9}, hextest.Bytes(t, test.bytes)...)
		var d codec.Decoder
		var slab codec.Slab[int32]
		var list []int32
		read := d.ClassicInt32s
		if test.compact {
			read = d.CompactInt32s
		}

		next := read(input, 1, &list, &slab, 1, "Rows")
		err := failure(&d, next)
		if e, isOurs := ourError(err); !isOurs || e.Err != test.want || e.Path != "Rows" || e.Offset != 1 || next >= 0 {
			t.Errorf("%s: got %v up to byte %d, %v, want %v", test.bytes, list, next, err, test.want)
		}

		// After an error, nothing must be read, and the error must not change.
		if next = read(input, next, &list, &slab, 1, "Later"); next >= 0 || failure(&d, next).Error() != err.Error() {
			t.Errorf("%s: after an error: got offset %d, %v", test.bytes, next, failure(&d, next))
		}
	}
}

func TestOtherElements(t *testing.T) {
	var d codec.Decoder
	for form, digits := range forms(t, 4, "00 01 02 ff") {
		var flags []bool
		if next := d.Bools(digits, 0, form, &flags, nil, 1, "Rows"); next != len(digits) ||
			!cmp.Equal(flags, []bool{false, true, true, true}) {
			t.Errorf("got %v up to byte %d", flags, next)
		}
		want := append(bytes.Clone(digits[:len(digits)-4]), 0, 1, 1, 1)
		if got := codec.AppendBools(nil, form, flags); !bytes.Equal(got, want) {
			t.Errorf("booleans are written as %x", got)
		}
	}

	// The bits of NaN must not change.
	for form, digits := range forms(t, 3, "8000000000000000 3ff8000000000000 7ff8000000000123") {
		var floats []float64
		if next := d.Floats(digits, 0, form, &floats, nil, 1, "Rows"); next != len(digits) ||
			len(floats) != 3 || floats[1] != 1.5 || !math.Signbit(floats[0]) || !math.IsNaN(floats[2]) {
			t.Errorf("got %v up to byte %d", floats, next)
		}
		if got := codec.AppendFloats(nil, form, floats); !bytes.Equal(got, digits) {
			t.Errorf("floats are written as %x", got)
		}
	}

	for form, digits := range forms(t, 2, "0102030405060708090a0b0c0d0e0f10 00000000000000000000000000000000") {
		var ids []kwire.UUID
		if next := d.UUIDs(digits, 0, form, &ids, nil, 1, "Rows"); next != len(digits) ||
			len(ids) != 2 || ids[0][15] != 16 || ids[1] != (kwire.UUID{}) {
			t.Errorf("got %v up to byte %d", ids, next)
		}
		if got := codec.AppendUUIDs(nil, form, ids); !bytes.Equal(got, digits) {
			t.Errorf("UUIDs are written as %x", got)
		}
	}
}

// TestStringElements tests arrays of strings and bytes in both forms. Errors
// must contain the index of the element.
func TestStringElements(t *testing.T) {
	words := []string{"", "a", "bc"}
	for _, test := range []struct {
		form   codec.Form
		bytes  string
		null   string
		offset int // of the element that is null
	}{
		{codec.Classic, "00000003 0000 0001 61 0002 6263", "00000002 0001 61 ffff", 7},
		{codec.Compact, "04 01 02 61 03 6263", "03 02 61 00", 3},
	} {
		var e codec.Encoder
		want := hextest.Bytes(t, test.bytes)
		if got := e.Strings(nil, test.form, words, "Words"); !bytes.Equal(got, want) || e.Failed() {
			t.Errorf("got %x, want %x", got, want)
		}

		var d codec.Decoder
		var back []string
		if next := d.Strings(want, 0, test.form, &back, nil, 1, "Words"); next != len(want) || !cmp.Equal(back, words) {
			t.Errorf("got %q up to byte %d", back, next)
		}

		err := failure(&d, d.Strings(hextest.Bytes(t, test.null), 0, test.form, &back, nil, 1, "Words"))
		if e, isOurs := ourError(err); !isOurs || e.Err != kwire.ErrNullNotAllowed ||
			e.Path != "Words[1]" || e.Offset != test.offset {
			t.Errorf("element that is null: got error %v", err)
		}
	}

	blobs := [][]byte{{}, {0xaa}}
	for _, test := range []struct {
		form        codec.Form
		bytes, null string
	}{
		{codec.Classic, "00000002 00000000 00000001 aa", "00000002 00000000 ffffffff"},
		{codec.Compact, "03 01 02 aa", "03 01 00"},
	} {
		want := hextest.Bytes(t, test.bytes)
		if got := codec.AppendByteStrings(nil, test.form, blobs); !bytes.Equal(got, want) {
			t.Errorf("got %x, want %x", got, want)
		}

		var d codec.Decoder
		var back [][]byte
		if next := d.ByteStrings(want, 0, test.form, &back, nil, 1, "Blobs"); next != len(want) ||
			!cmp.Equal(back, blobs) {
			t.Errorf("got %x up to byte %d", back, next)
		}

		err := failure(&d, d.ByteStrings(hextest.Bytes(t, test.null), 0, test.form, &back, nil, 1, "Blobs"))
		if e, isOurs := ourError(err); !isOurs || e.Err != kwire.ErrNullNotAllowed || e.Path != "Blobs[1]" {
			t.Errorf("element that is null: got error %v", err)
		}
	}
}

// checkLengths decodes arrays of zeros. Null must be nil, and an empty array must not.
func checkLengths[T any](t *testing.T, size int,
	decode func(d *codec.Decoder, b []byte, form codec.Form, list *[]T, slab *codec.Slab[T]) int) {
	t.Helper()
	for _, slab := range []*codec.Slab[T]{nil, new(codec.Slab[T])} {
		for n := range 6 {
			for form, input := range forms(t, n, strings.Repeat("00", n*size)) {
				var d codec.Decoder
				var got []T
				next := decode(&d, input, form, &got, slab)
				if next != len(input) || got == nil || len(got) != n || cap(got) != n {
					t.Errorf("%T, form %d, %d elements: got %#v with capacity %d, up to byte %d", got, form, n, got, cap(got), next)
				}
			}
		}

		for form, input := range forms(t, -1, "") {
			if form&codec.Nullable == 0 {
				continue
			}
			var d codec.Decoder
			var got []T
			if next := decode(&d, input, form, &got, slab); next != len(input) || got != nil {
				t.Errorf("%T, form %d, null: got %d elements up to byte %d, want nil",
					got, form, len(got), next)
			}
		}
	}
}

func TestListsHaveExactlyTheirLength(t *testing.T) {
	checkLengths(t, 1, func(d *codec.Decoder, b []byte, form codec.Form, list *[]int8, slab *codec.Slab[int8]) int {
		return codec.Ints(d, b, 0, form, list, slab, 2, "Rows")
	})
	checkLengths(t, 8, func(d *codec.Decoder, b []byte, form codec.Form, list *[]int64, slab *codec.Slab[int64]) int {
		return codec.Ints(d, b, 0, form, list, slab, 2, "Rows")
	})
	checkLengths(t, 1, func(d *codec.Decoder, b []byte, form codec.Form, list *[]bool, slab *codec.Slab[bool]) int {
		return d.Bools(b, 0, form, list, slab, 2, "Rows")
	})
	checkLengths(t, 8, func(d *codec.Decoder, b []byte, form codec.Form, list *[]float64, slab *codec.Slab[float64]) int {
		return d.Floats(b, 0, form, list, slab, 2, "Rows")
	})
	checkLengths(t, 16,
		func(d *codec.Decoder, b []byte, form codec.Form, list *[]kwire.UUID, slab *codec.Slab[kwire.UUID]) int {
			return d.UUIDs(b, 0, form, list, slab, 2, "Rows")
		})
}

func TestInt32sHaveExactlyTheirLength(t *testing.T) {
	for n := range 6 {
		for form, input := range forms(t, n, strings.Repeat("00", 4*n)) {
			var slab codec.Slab[int32]
			for range 4 { // the later lists come from the chunk of the first
				var d codec.Decoder
				var got []int32
				read := d.ClassicInt32s
				if form&codec.Compact != 0 {
					read = d.CompactInt32s
				}

				next := read(append(input, 1), 0, &got, &slab, 4, "Rows")
				if next != len(input) || got == nil || !cmp.Equal(got, make([]int32, n)) {
					t.Errorf("form %d, %d elements: got %v up to byte %d", form, n, got, next)
				}
				if cap(got) != n {
					t.Errorf("new memory for %d elements has capacity %d", n, cap(got))
				}
			}
		}
	}
}

// TestInt32sApart: lists from the same chunk must not overlap, even if they
// grow.
func TestInt32sApart(t *testing.T) {
	var slab codec.Slab[int32]
	input := append(hextest.Bytes(t, "03 00000001 00000002"), make([]byte, 400)...)
	var lists [4][]int32
	for j := range lists {
		var d codec.Decoder
		if next := d.CompactInt32s(input, 0, &lists[j], &slab, 4, "Rows"); next != 9 {
			t.Errorf("list %d ends at byte %d, want 9", j, next)
		}
	}

	for j := range lists {
		lists[j][0] = int32(j)
	}
	for j := range lists {
		lists[j] = append(lists[j], int32(10+j))
	}

	for j, list := range lists {
		if want := []int32{int32(j), 2, int32(10 + j)}; !cmp.Equal(list, want) {
			t.Errorf("list %d is %v, want %v", j, list, want)
		}
	}
}

// TestListRoom: an array that fills the input must be decoded. If a byte is
// missing, this must be an error before memory is allocated.
func TestListRoom(t *testing.T) {
	var (
		bools  []bool
		floats []float64
		ids    []kwire.UUID
		words  []string
		blobs  [][]byte
		nums   []uint16
	)

	for name, test := range map[string]struct {
		classic, compact int // smallest size of an element
		read             func(d *codec.Decoder, b []byte, form codec.Form) int
	}{
		"booleans": {1, 1, func(d *codec.Decoder, b []byte, form codec.Form) int {
			return d.Bools(b, 0, form, &bools, nil, 1, "Rows")
		}},
		"numbers": {2, 2, func(d *codec.Decoder, b []byte, form codec.Form) int {
			return codec.Ints(d, b, 0, form, &nums, nil, 1, "Rows")
		}},
		"floats": {8, 8, func(d *codec.Decoder, b []byte, form codec.Form) int {
			return d.Floats(b, 0, form, &floats, nil, 1, "Rows")
		}},
		"UUIDs": {16, 16, func(d *codec.Decoder, b []byte, form codec.Form) int {
			return d.UUIDs(b, 0, form, &ids, nil, 1, "Rows")
		}},
		"strings": {2, 1, func(d *codec.Decoder, b []byte, form codec.Form) int {
			return d.Strings(b, 0, form, &words, nil, 1, "Rows")
		}},
		"bytes": {4, 1, func(d *codec.Decoder, b []byte, form codec.Form) int {
			return d.ByteStrings(b, 0, form, &blobs, nil, 1, "Rows")
		}},
	} {
		for form, count := range forms(t, 3, "") {
			size, content := test.classic, "00"
			if form&codec.Compact != 0 {
				size, content = test.compact, "01" // an empty string or bytes
			}
			input := append(count, hextest.Bytes(t, strings.Repeat(content, 3*size))...)

			var d codec.Decoder
			if next := test.read(&d, input, form); next != len(input) {
				t.Errorf("%s, form %d: read up to byte %d of %d, %v", name, form, next, len(input), failure(&d, next))
			}
			if err := failure(&d, test.read(&d, input[:len(input)-1], form)); !errors.Is(err, kwire.ErrBadLength) {
				t.Errorf("%s, form %d, last byte missing: got error %v, want %v", name, form, err, kwire.ErrBadLength)
			}
		}
	}
}
