package codec_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"unsafe"

	"github.com/kgen-go/kgen/internal/testing/alloc"
	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/codec"
	"github.com/kgen-go/kgen/kwire/internal/taglist"
)

// A fieldReader decodes the field at b[i], and returns the offset after it.
type fieldReader func(d *codec.Decoder, b []byte, i int) int

// manySlices is an estimate for a Slab that no input in this file justifies.
const manySlices = 1000

func readerOf[T any](method func(*codec.Decoder, []byte, int, *T, string) int) fieldReader {
	return func(d *codec.Decoder, b []byte, i int) int { return method(d, b, i, new(T), "F") }
}

func readerInForm[T any](method func(*codec.Decoder, []byte, int, codec.Form, *T, string) int, form codec.Form) fieldReader {
	return func(d *codec.Decoder, b []byte, i int) int { return method(d, b, i, form, new(T), "F") }
}

// arrayReader skips an array whose elements have one byte.
func arrayReader(method func(*codec.Decoder, []byte, int, codec.Form, int, string) (int, int), form codec.Form) fieldReader {
	return func(d *codec.Decoder, b []byte, i int) int {
		n, next := method(d, b, i, form, 1, "F")
		return next + n
	}
}

func readClassicInt32s(d *codec.Decoder, b []byte, i int) int {
	return d.ClassicInt32s(b, i, new([]int32), new(codec.Slab[int32]), manySlices, "F")
}

func readCompactInt32s(d *codec.Decoder, b []byte, i int) int {
	return d.CompactInt32s(b, i, new([]int32), new(codec.Slab[int32]), manySlices, "F")
}

func readInts(d *codec.Decoder, b []byte, i int) int {
	return codec.Ints(d, b, i, codec.Compact, new([]int32), new(codec.Slab[int32]), manySlices, "F")
}

func readTagSection(d *codec.Decoder, b []byte, i int) int {
	return d.Tags(b, i, codec.Compact, new(kwire.Tags))
}

func readUnknownTags(d *codec.Decoder, b []byte, i int) int {
	return d.UnknownTags(b, i, new(kwire.Tags))
}

// atOffset returns an input in which field starts at offset. It has no spare capacity, so
// slicing beyond its end panics.
func atOffset(offset int, field []byte) []byte {
	return slices.Clip(append(make([]byte, offset), field...))
}

// Each method has bounds checks of its own, and often one for each width of the length.
func TestFieldsNeedExactlyTheirBytes(t *testing.T) {
	var (
		classic       = []string{"00000000", "00000001 aa", "00000003 aabbcc"}
		classicString = []string{"0000", "0003 aabbcc"}
		compact       = []string{
			"01",
			"04 aabbcc",
			"8001" + strings.Repeat("aa", 127),
			// The remaining lengths are padded.
			"8400 aabbcc",
			"848000 aabbcc",
			"84808000 aabbcc",
			"81808000",
		}
		compactInts = []string{"01", "02 aabbccdd", "8001" + strings.Repeat("aabbccdd", 127)}
		tagSections = []string{"00", "01 05 00", "02 05 01 aa 8001 02 aabb"}
	)
	for name, test := range map[string]struct {
		read   fieldReader
		fields []string
	}{
		"ArrayLen.Classic":  {arrayReader((*codec.Decoder).ArrayLen, codec.Classic), classic},
		"ArrayLen.Compact":  {arrayReader((*codec.Decoder).ArrayLen, codec.Compact), compact},
		"ArrayLen.Nullable": {arrayReader((*codec.Decoder).ArrayLen, codec.Nullable), classic},
		"Bytes.Classic":     {readerInForm((*codec.Decoder).Bytes, codec.Classic), classic},
		"Bytes.Compact":     {readerInForm((*codec.Decoder).Bytes, codec.Compact), compact},
		"ClassicBytes":      {readerInForm((*codec.Decoder).ClassicBytes, codec.Classic), classic},
		"CompactBytes":      {readerInForm((*codec.Decoder).CompactBytes, codec.Compact), compact},
		"String.Classic":    {readerInForm((*codec.Decoder).String, codec.Classic), classicString},
		"String.Compact":    {readerInForm((*codec.Decoder).String, codec.Compact), compact},
		"ClassicString":     {readerOf((*codec.Decoder).ClassicString), classicString},
		"CompactString":     {readerOf((*codec.Decoder).CompactString), compact},
		"ClassicNullString": {readerOf((*codec.Decoder).ClassicNullString), append(classicString, "ffff")},
		"CompactNullString": {readerOf((*codec.Decoder).CompactNullString), append(compact, "00")},
		"ClassicInt32s":     {readClassicInt32s, []string{"00000000", "00000001 aabbccdd"}},
		"CompactInt32s":     {readCompactInt32s, compactInts},
		"Ints":              {readInts, compactInts},
		"Tags":              {readTagSection, tagSections},
		"UnknownTags":       {readUnknownTags, tagSections},
	} {
		t.Run(name, func(t *testing.T) {
			for _, digits := range test.fields {
				for _, offset := range []int{0, 9} {
					checkTruncations(t, test.read, offset, hextest.Bytes(t, digits))
				}
			}
		})
	}
}

// checkTruncations checks that read consumes field but nothing after it, and rejects each
// shorter part of it.
func checkTruncations(t *testing.T, read fieldReader, offset int, field []byte) {
	t.Helper()
	followed := slices.Concat(field, make([]byte, 4))
	for n := range len(followed) + 1 {
		input := atOffset(offset, followed[:n])
		var d codec.Decoder
		d.Begin(nil, input, 0)

		next := read(&d, input, offset)
		err := failure(&d, next)

		if n < len(field) && err == nil {
			t.Errorf("%x at offset %d: got no error for its first %d bytes", field, offset, n)
		}
		if end := offset + len(field); n >= len(field) && next != end {
			t.Errorf("%x at offset %d: got offset %d and error %v, want %d", field, offset, next, err, end)
		}
	}
}

func TestPaddedLengthsOfBytes(t *testing.T) {
	// With this much input, a misread length fits too.
	input := make([]byte, 1<<21+16)
	for _, digits := range []string{"8100", "818000", "81808000"} {
		end := copy(input, hextest.Bytes(t, digits))
		var got []byte

		next := new(codec.Decoder).CompactBytes(input, 0, codec.Compact, &got, "F")

		if got == nil || len(got) != 0 || next != end {
			t.Errorf("%s: got %d bytes (null: %t) and offset %d, want empty bytes and %d", digits, len(got), got == nil, next, end)
		}
	}
}

func TestEmptyInt32sAtEndOfInputClearTheList(t *testing.T) {
	list := []int32{1}

	next := new(codec.Decoder).ClassicInt32s(make([]byte, 4), 0, &list, new(codec.Slab[int32]), 1, "F")

	if len(list) != 0 || next != 4 {
		t.Errorf("got %v and offset %d, want an empty list and 4", list, next)
	}
}

func TestLenientStringSkipsNegativeLength(t *testing.T) {
	for _, digits := range []string{"fffe", "8000"} {
		input := hextest.Bytes(t, digits)
		var d codec.Decoder
		d.Begin(nil, input, kwire.Lenient)
		var s kwire.NullString

		next := d.ClassicNullString(input, 0, &s, "F")

		if next != len(input) || s.Valid {
			t.Errorf("%s: got %+v and offset %d, want null and %d", digits, s, next, len(input))
		}
	}
}

// Only a negative offset means that the Decoder has an error to return.
func TestOffsetZeroIsNoFailure(t *testing.T) {
	input := []byte{1}
	t.Run("End", func(t *testing.T) {
		if err := new(codec.Decoder).End(input, 0, orders, 4); !errors.Is(err, kwire.ErrTrailingBytes) {
			t.Errorf("got error %v, want %v", err, kwire.ErrTrailingBytes)
		}
	})
	t.Run("EndPrefix", func(t *testing.T) {
		if n, err := new(codec.Decoder).EndPrefix(0, orders, 4); n != 0 || err != nil {
			t.Errorf("got length %d and error %v, want 0 and no error", n, err)
		}
	})
	t.Run("ShortRun", func(t *testing.T) {
		var d codec.Decoder
		next := d.ShortRun(input, 0, "F:4")
		if err := failure(&d, next); !errors.Is(err, kwire.ErrShortBuffer) {
			t.Errorf("got error %v, want %v", err, kwire.ErrShortBuffer)
		}
	})
}

func TestFrameErrorHintsOnlyAtSizePrefix(t *testing.T) {
	for name, test := range map[string]struct {
		frame    string
		wantHint bool
	}{
		"Empty":      {"", false},
		"ThreeBytes": {"000000", false},
		"FourZeros":  {"00000000", false},
		"OtherSize":  {"00000002 aa", false},
		"OwnSize":    {"00000001 aa", true},
	} {
		t.Run(name, func(t *testing.T) {
			err := codec.FrameError(hextest.Bytes(t, test.frame), &kwire.Error{Err: kwire.ErrShortBuffer})

			if !errors.Is(err, kwire.ErrShortBuffer) || strings.Contains(err.Error(), "size prefix") != test.wantHint {
				t.Errorf("got error %v, want %v (with a hint: %t)", err, kwire.ErrShortBuffer, test.wantHint)
			}
		})
	}
}

// The Decoder stores the length of a small input in 16 bits.
func TestExpectShortIgnoresLongInput(t *testing.T) {
	const offset = 1 << 16
	input := atOffset(offset, []byte("\x04abc"))
	var d codec.Decoder
	d.Begin(nil, input, 0)
	var s string

	d.ExpectShort(input)
	d.CompactString(input, offset, &s, "F")

	if s != "abc" {
		t.Errorf("got %q, want abc", s)
	}
}

func TestOuterArrayHasEveryElement(t *testing.T) {
	for n := range 4 {
		input := append([]byte{byte(n + 1)}, make([]byte, n)...)
		var list []int64

		codec.OuterArray(new(codec.Decoder), input, 0, codec.Compact, 1, &list, new(codec.Slab[int32]), "F")

		if len(list) != n || list == nil {
			t.Errorf("got %#v, want %d elements", list, n)
		}
	}
}

func TestStringsRejectCountBeforeAllocating(t *testing.T) {
	const offset = 100
	input := atOffset(offset, hextest.Bytes(t, "00000003 0000 0000"))
	var d codec.Decoder
	d.Begin(nil, input, 0)
	var list []string

	err := failure(&d, d.Strings(input, offset, codec.Classic, &list, nil, 1, "F"))

	if list != nil || !errors.Is(err, kwire.ErrBadLength) {
		t.Errorf("got %d elements and error %v, want none and %v", len(list), err, kwire.ErrBadLength)
	}
}

// allocatedToEnd returns the bytes that read allocates for the fields from offset to the end of input.
func allocatedToEnd(t *testing.T, read fieldReader, input []byte, offset int) int {
	t.Helper()
	d := new(codec.Decoder)
	return int(alloc.MinBytes(func() {
		*d = codec.Decoder{}
		for i := offset; i < len(input); {
			if i = read(d, input, i); i < 0 {
				t.Fatal(failure(d, i))
			}
		}
	}))
}

// Neither a high estimate nor the bytes before a field justify a chunk that the input cannot fill.
func TestChunksFitTheRestOfTheInput(t *testing.T) {
	const offset, size = 4096, 64
	for name, test := range map[string]struct {
		read   fieldReader
		length string
	}{
		"ClassicInt32s": {readClassicInt32s, "00000010"},
		"CompactInt32s": {readCompactInt32s, "11"},
		"Ints":          {readInts, "11"},
		"ClassicString": {readerOf((*codec.Decoder).ClassicString), "0040"},
	} {
		t.Run(name, func(t *testing.T) {
			input := atOffset(offset, hextest.Bytes(t, test.length+strings.Repeat("aa", size)))

			got := allocatedToEnd(t, test.read, input, offset)

			if limit := 4 * size; got > limit { // the reader's own variables count too
				t.Errorf("allocated %d bytes for a field of %d, want at most %d", got, size, limit)
			}
		})
	}
}

func TestTagChunkFitsTheRestOfTheInput(t *testing.T) {
	const filled = 2 + 8 // the lists in the first two chunks; the third could have 32
	section := hextest.Bytes(t, "01 05 08 0102030405060708")

	before := allocatedToEnd(t, readUnknownTags, slices.Repeat(section, filled), 0)
	after := allocatedToEnd(t, readUnknownTags, slices.Repeat(section, filled+1), 0)

	// The last eight bytes justify four lists. The rest of the limit allows for rounding.
	if got, limit := after-before, 8*int(unsafe.Sizeof(taglist.List{})); got > limit {
		t.Errorf("allocated %d bytes for the last section, want at most %d", got, limit)
	}
}
