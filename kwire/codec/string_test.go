package codec_test

import (
	"bytes"
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/codec"
)

// TestStringForms tests strings of different lengths and null in both forms.
func TestStringForms(t *testing.T) {
	tests := []struct {
		length           int // -1 for null
		classic, compact string
	}{
		{-1, "ffff", "00"},
		{0, "0000", "01"},
		{1, "0001", "02"},
		{126, "007e", "7f"},
		{127, "007f", "8001"},
		{128, "0080", "8101"},
		{16382, "3ffe", "ff7f"},
		{16383, "3fff", "808001"},
		{32767, "7fff", "808002"},
	}

	for _, test := range tests {
		s := kwire.NullString{}
		if test.length >= 0 {
			s = kwire.StringOf(strings.Repeat("x", test.length))
		}
		for form, length := range map[codec.Form]string{codec.Classic: test.classic, codec.Compact: test.compact} {
			want := append(hextest.Bytes(t, length), s.Value...)
			for name, got := range encodings(form, s) {
				if !bytes.Equal(got, want) {
					t.Errorf("length %d by %s: got %.10x, want %.10x", test.length, name, got, want)
				}
			}
			checkString(t, form, s, want)
		}
	}
}

// encodings encodes s with all functions for strings and returns the results by
// function name.
func encodings(form codec.Form, s kwire.NullString) map[string][]byte {
	var e codec.Encoder
	all := map[string][]byte{"NullString": e.NullString(nil, form, s, "Name")}
	if form == codec.Compact {
		all["CompactNullString"] = e.CompactNullString(nil, s, "Name")
		all["CompactStringLen"] = append(e.CompactStringLen(nil, codec.NullStringLen(s), "Name"), s.Value...)
	} else {
		all["ClassicNullString"] = e.ClassicNullString(nil, s, "Name")
		all["ClassicStringLen"] = append(e.ClassicStringLen(nil, codec.NullStringLen(s), "Name"), s.Value...)
	}
	if s.Valid {
		all["String"] = e.String(nil, form, s.Value, "Name")
		all["ValidString"] = e.ValidString(nil, form, s, "Name")
	}

	if e.Failed() {
		return map[string][]byte{"failed": nil}
	}
	return all
}

// TestLongStrings: all functions must return an error for a string that is too
// long. In an array, the error must contain its index.
func TestLongStrings(t *testing.T) {
	most, more := strings.Repeat("x", kwire.MaxStringLen), strings.Repeat("x", kwire.MaxStringLen+1)
	for _, form := range []codec.Form{codec.Classic, codec.Compact} {
		var fits codec.Encoder
		fits.Strings(nil, form, []string{"a", most}, "Names")
		if fits.Failed() {
			t.Error("got an error for a string of 32767 bytes")
		}

		for path, encode := range map[string]func(e *codec.Encoder) []byte{
			"Names[2]": func(e *codec.Encoder) []byte {
				return e.Strings(nil, form, []string{"a", most, more}, "Names")
			},
			"String": func(e *codec.Encoder) []byte {
				return e.String(nil, form, more, "String")
			},
			"Null": func(e *codec.Encoder) []byte {
				return e.NullString(nil, form, kwire.StringOf(more), "Null")
			},
			"Valid": func(e *codec.Encoder) []byte {
				return e.ValidString(nil, form, kwire.StringOf(more), "Valid")
			},
			"Classic": func(e *codec.Encoder) []byte { return e.ClassicStringLen(nil, len(more), "Classic") },
			"Compact": func(e *codec.Encoder) []byte { return e.CompactStringLen(nil, len(more), "Compact") },
		} {
			var e codec.Encoder
			b := encode(&e)
			_, err := e.End(nil, b, orders, 4)
			if e, isOurs := ourError(err); !isOurs || e.Err != kwire.ErrBadLength || e.Path != path {
				t.Errorf("got error %v, want %v for %s", err, kwire.ErrBadLength, path)
			}
		}
	}

	var e codec.Encoder
	e.ClassicStringLen(nil, 40000, "Name")
	if _, err := e.End(nil, nil, orders, 4); !strings.HasPrefix(err.Error(),
		"Orders v4: Name: a string of 40000 bytes") {
		t.Errorf("got error %v", err)
	}
}

func TestValueWithoutValidIsNotNull(t *testing.T) {
	s := kwire.NullString{Value: "lost"}
	var classic, compact codec.Encoder
	classic.ClassicNullString(nil, s, "Name")
	compact.CompactNullString(nil, s, "Name")

	for _, e := range []*codec.Encoder{&classic, &compact} {
		if _, err := e.End(nil, nil, orders, 4); !errors.Is(err, kwire.ErrNullNotAllowed) {
			t.Errorf("got error %v, want %v", err, kwire.ErrNullNotAllowed)
		}
	}
}

// checkString decodes s from input with all methods, and also from truncated
// input.
func checkString(t *testing.T, form codec.Form, s kwire.NullString, input []byte) {
	t.Helper()
	methods := func(d *codec.Decoder, b []byte, i int) (
		null,
		valid kwire.NullString,
		plain string,
		err [3]error,
		next [3]int,
	) {
		next[0] = d.NullString(b, i, form, &null, "Null")
		err[0] = failure(d, next[0])
		d.Begin(nil, b, 0)
		next[1] = d.ValidString(b, i, form, &valid, "Valid")
		err[1] = failure(d, next[1])
		d.Begin(nil, b, 0)
		next[2] = d.String(b, i, form, &plain, "Plain")
		err[2] = failure(d, next[2])
		return null, valid, plain, err, next
	}

	whole := append(append([]byte{9}, input...), 9)
	end := len(whole) - 1
	var d codec.Decoder
	d.Begin(nil, whole, 0)
	null, valid, plain, errs, next := methods(&d, whole, 1)

	if errs[0] != nil || next[0] != end || null != s {
		t.Errorf("%.10x decodes to %.10q up to byte %d, %v", input, null.Value, next[0], errs[0])
	}
	switch {
	case s.Valid && (errs[1] != nil || errs[2] != nil || next[1] != end || next[2] != end ||
		valid != s || plain != s.Value):
		t.Errorf("%.10x decodes to %.10q and %.10q up to byte %d, %v", input, valid.Value, plain, next, errs)
	case !s.Valid && (!errors.Is(errs[1], kwire.ErrNullNotAllowed) || !errors.Is(errs[2], kwire.ErrNullNotAllowed)):
		t.Errorf("%.10x: errors %v", input, errs)
	}

	for n := 0; n < len(input); n += 1 + n/100 {
		var d codec.Decoder
		cut := input[:n]
		d.Begin(nil, cut, 0)
		_, _, _, errs, _ := methods(&d, cut, 0)
		for j, name := range []string{"Null", "Valid", "Plain"} {
			if e, isOurs := ourError(errs[j]); !isOurs || e.Err != kwire.ErrShortBuffer || e.Path != name {
				t.Errorf("%d of %d bytes: error %v", n, len(input), errs[j])
			}
		}
	}
}

// The string is at the start and end of the input, and is decoded with and without copying.
func TestStringsOfEveryLength(t *testing.T) {
	values := []kwire.NullString{{}, kwire.StringOf("")}
	for _, n := range []int{1, 2, 126, 127, 128, 1025} {
		values = append(values, kwire.StringOf(strings.Repeat("a", n)))
	}

	for _, form := range []codec.Form{codec.Classic, codec.Compact} {
		for _, flags := range []kwire.DecodeFlags{0, kwire.AliasStrings} {
			for _, value := range values {
				var e codec.Encoder
				input := e.NullString(nil, form, value, "Name")
				check := func(method string, got kwire.NullString, next int) {
					if next != len(input) || got != value {
						t.Errorf("%s, form %d, flags %d: got %.3v up to byte %d, want %.3v up to %d",
							method, form, flags, got, next, value, len(input))
					}
				}
				var d codec.Decoder
				d.Begin(nil, input, flags)
				var null, valid kwire.NullString
				var plain string

				next := d.NullString(input, 0, form, &null, "Name")
				check("NullString", null, next)
				if value.Valid {
					next = d.ValidString(input, 0, form, &valid, "Name")
					check("ValidString", valid, next)
					next = d.String(input, 0, form, &plain, "Name")
					check("String", kwire.StringOf(plain), next)
				}
			}
		}
	}
}

// TestStringsInRow: strings must be correct if they are copied to the same
// chunk as a previous one.
func TestStringsInRow(t *testing.T) {
	for _, form := range []codec.Form{codec.Classic, codec.Compact} {
		for _, n := range []int{1, 126, 127, 200} {
			var e codec.Encoder
			want := strings.Repeat("b", n)
			input := e.String(e.String(nil, form, "first", "First"), form, want, "Second")

			var d codec.Decoder
			var first, second string
			var null kwire.NullString
			i := d.String(input, 0, form, &first, "First")
			if next := d.NullString(input, i, form, &null, "Second"); next != len(input) ||
				null != kwire.StringOf(want) {
				t.Errorf("form %d, %d bytes: got %v up to byte %d", form, n, null, next)
			}
			if next := d.String(input, i, form, &second, "Second"); next != len(input) || second != want {
				t.Errorf("form %d, %d bytes: got %q up to byte %d", form, n, second, next)
			}
		}
	}
}

// TestFullChunk: strings must be correct if they fill the rest of a chunk
// exactly, or are one byte longer.
func TestFullChunk(t *testing.T) {
	const chunk = 512 // size of the first chunk
	for _, form := range []codec.Form{codec.Classic, codec.Compact} {
		for first := 380; first < chunk; first++ {
			for more := range 3 {
				want := []string{strings.Repeat("a", first), strings.Repeat("b", chunk-first+more), "c"}
				var e codec.Encoder
				input := append(e.Strings(nil, form, want, "Words"), make([]byte, 1000)...)

				var d codec.Decoder
				d.Begin(nil, input, 0)
				var got []string
				if d.Strings(input, 0, form, &got, nil, 1, "Words"); !slices.Equal(got, want) {
					t.Fatalf("form %d: strings of %d and %d bytes became %d and %d",
						form, first, len(want[1]), len(got[0]), len(got[1]))
				}
			}
		}
	}
}

// TestPaddedStrings: lengths with more bytes than necessary must be accepted,
// as in Kafka.
func TestPaddedStrings(t *testing.T) {
	for text, want := range map[string]kwire.NullString{
		"8000":      {},
		"808000":    {},
		"8100":      kwire.StringOf(""),
		"8200 61":   kwire.StringOf("a"),
		"828000 61": kwire.StringOf("a"),
	} {
		input := hextest.Bytes(t, text)
		var d codec.Decoder
		var got kwire.NullString
		if next := d.NullString(input, 0, codec.Compact, &got, "Name"); next != len(input) || got != want {
			t.Errorf("%s: got %v up to byte %d, want %v", text, got, next, want)
		}

		var plain string
		next := d.String(input, 0, codec.Compact, &plain, "Name")
		if (want.Valid && (next != len(input) || plain != want.Value)) ||
			(!want.Valid && !errors.Is(failure(&d, next), kwire.ErrNullNotAllowed)) {
			t.Errorf("%s: got %q up to byte %d", text, plain, next)
		}
	}
}

// TestNullStringInVersion: null must be an error if the string can only be null
// in other versions.
func TestNullStringInVersion(t *testing.T) {
	for _, form := range []codec.Form{codec.Classic, codec.Compact} {
		var e codec.Encoder
		b := e.ValidString(nil, form, kwire.NullString{}, "Name")
		_, err := e.End(nil, b, orders, 4)
		if e, isOurs := ourError(err); !isOurs || e.Err != kwire.ErrNullNotAllowed || e.Path != "Name" {
			t.Errorf("form %d: got error %v, want %v", form, err, kwire.ErrNullNotAllowed)
		}
	}
}

// TestStringChunks: strings that are copied to the same chunks must not
// overwrite each other, and must not alias the input.
func TestStringChunks(t *testing.T) {
	letters := strings.Repeat("abcdefghijklmnopqrstuvwxyz", 80)
	var want []string
	for _, n := range []int{1, 0, 300, 511, 512, 513, 1000, 1024, 1025, 2000, 3, 700, 900, 1023, 5} {
		want = append(want, letters[n%26:n%26+n])
	}
	var e codec.Encoder
	input, err := e.End(nil, e.Strings(nil, codec.Classic, want, "Words"), orders, 4)
	if err != nil {
		t.Fatal(err)
	}

	var d codec.Decoder
	d.Begin(nil, input, 0)
	var got []string
	if i := d.Strings(input, 0, codec.Classic, &got, nil, 1, "Words"); i != len(input) || len(got) != len(want) {
		t.Fatal(i, len(got))
	}

	clear(input)
	for j := range want {
		if got[j] != want[j] {
			t.Errorf("string %d of %d bytes became %d bytes, %.20q", j, len(want[j]), len(got[j]), got[j])
		}
	}
}
