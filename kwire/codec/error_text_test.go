package codec_test

import (
	"testing"

	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/codec"
)

// TestErrorTexts: errors must contain the offset of the field, and what was
// found and wanted. In all tests, the field starts at byte 1.
func TestErrorTexts(t *testing.T) {
	const (
		classic         = codec.Classic
		compact         = codec.Compact
		nullableClassic = codec.Classic | codec.Nullable
	)
	type read func(d *codec.Decoder, b []byte) int
	bytes := func(form codec.Form) read {
		return func(d *codec.Decoder, b []byte) int { var v []byte; return d.Bytes(b, 1, form, &v, "F") }
	}
	text := func(form codec.Form) read {
		return func(d *codec.Decoder, b []byte) int { var v string; return d.String(b, 1, form, &v, "F") }
	}
	nullText := func(form codec.Form) read {
		return func(d *codec.Decoder, b []byte) int { var v kwire.NullString; return d.NullString(b, 1, form, &v, "F") }
	}
	count := func(form codec.Form, size int) read {
		return func(d *codec.Decoder, b []byte) int { _, i := d.ArrayLen(b, 1, form, size, "F"); return i }
	}
	present := func(d *codec.Decoder, b []byte) int { _, i := d.Present(b, 1, "F"); return i }
	tagPresent := func(d *codec.Decoder, b []byte) int { _, i := d.TagPresent(b, 1, "F"); return i }
	number := func(d *codec.Decoder, b []byte) int { _, i := d.Int64(b, 1, "F"); return i }
	tags := func(d *codec.Decoder, b []byte) int { var v kwire.Tags; return d.UnknownTags(b, 1, &v) }
	int32s := func(form codec.Form) read {
		return func(d *codec.Decoder, b []byte) int {
			var v []int32
			if form == codec.Compact {
				return d.CompactInt32s(b, 1, &v, new(codec.Slab[int32]), 1, "F")
			}
			return d.ClassicInt32s(b, 1, &v, new(codec.Slab[int32]), 1, "F")
		}
	}
	known := func(d *codec.Decoder, b []byte) int {
		var t codec.TagReader
		t.Begin(d, b, 1)
		for t.Next() {
			_, i := d.Int8(t.Bytes, t.Start, "F")
			t.Done(i, "F")
		}
		return t.End(d)
	}
	run := func(d *codec.Decoder, b []byte) int { return d.ShortRun(b, 1, "A:4 B:8 C:1") }

	for _, test := range []struct {
		read  read
		input string // after the first byte
		want  string
	}{
		{number, "", "F at byte 1: need 8 bytes, have 0"},
		{number, "01020304050607", "F at byte 1: need 8 bytes, have 7"},

		{bytes(classic), "0000", "F at byte 1: need 4 bytes, have 2"},
		{bytes(classic), "00000001", "F at byte 5: need 1 byte, have 0"},
		{bytes(classic), "00000003 aa", "F at byte 5: need 3 bytes, have 1"},
		{bytes(classic), "ffffffff", "F at byte 1: null, but the field cannot be null in this version"},
		{bytes(nullableClassic), "fffffffe", "F at byte 1: invalid length -2"},
		{bytes(nullableClassic), "80000000", "F at byte 1: invalid length -2147483648"},
		{bytes(compact), "", "F at byte 1: need 1 byte, have 0"},
		{bytes(compact), "80", "F at byte 1: need 2 bytes, have 1"},
		{bytes(compact), "8080", "F at byte 1: need 3 bytes, have 2"},
		{bytes(compact), "80808080", "F at byte 1: need 5 bytes, have 4"},
		{bytes(compact), "8080808080", "F at byte 1: varint of more than 5 bytes"},
		{bytes(compact), "8080808010", "F at byte 1: varint of more than 32 bits"},
		{bytes(compact), "ffffffff0f", "F at byte 1: invalid length -2"},
		{bytes(compact), "03 aa", "F at byte 2: need 2 bytes, have 1"},

		{text(classic), "00", "F at byte 1: need 2 bytes, have 1"},
		{text(classic), "0002 61", "F at byte 3: need 2 bytes, have 1"},
		{text(classic), "ffff", "F at byte 1: null, but the field cannot be null in this version"},
		{text(classic), "fffe", "F at byte 1: invalid length -2"},
		{text(compact), "00", "F at byte 1: null, but the field cannot be null in this version"},
		{text(compact), "818002", "F at byte 1: a string of 32768 bytes is too long: the limit is 32767"},
		{text(compact), "808002", "F at byte 4: need 32767 bytes, have 0"},
		{nullText(classic), "8000", "F at byte 1: invalid length -32768"},
		{nullText(classic), "ff", "F at byte 1: need 2 bytes, have 1"},
		{nullText(classic), "0001", "F at byte 3: need 1 byte, have 0"},
		{nullText(compact), "02", "F at byte 2: need 1 byte, have 0"},
		{nullText(compact), "8001 61", "F at byte 3: need 127 bytes, have 1"},

		{count(classic, 1), "000000", "F at byte 1: need 4 bytes, have 3"},
		{count(classic, 1), "00000002 00", "F at byte 1: 2 elements of at least 1 byte each, but 1 byte left"},
		{count(compact, 2), "02 00", "F at byte 1: 1 element of at least 2 bytes each, but 1 byte left"},
		{count(compact, 2), "03 000000", "F at byte 1: 2 elements of at least 2 bytes each, but 3 bytes left"},
		{count(compact, 1), "00", "F at byte 1: null, but the field cannot be null in this version"},

		{present, "", "F at byte 1: need 1 byte, have 0"},
		{present, "02", "F at byte 1: presence marker 2, want 1 or -1"},
		{present, "fe", "F at byte 1: presence marker -2, want 1 or -1"},
		{tagPresent, "", "F at byte 1: need 1 byte, have 0"},
		{tagPresent, "02", "F at byte 1: presence marker 2, want 1 or 0"},

		{tags, "", "at byte 1: need 1 byte, have 0"},
		{tags, "02 0000", "at byte 1: 2 tagged fields, but 2 bytes left"},
		{tags, "01 80", "at byte 1: 1 tagged field, but 1 byte left"},
		{tags, "01 8080", "at byte 2: need 3 bytes, have 2"},
		{tags, "01 0080", "at byte 3: need 2 bytes, have 1"},
		{tags, "01 0002 aa", "at byte 4: need 2 bytes, have 1"},
		{tags, "01 00ffffffff0f", "at byte 8: need 2147483646 bytes, have 0"},
		{tags, "02 0500 0500", "at byte 4: duplicate tagged field 5"},
		{tags, "02 0500 0400", "at byte 4: tagged field 4 comes after 5"},
		{tags, "01 ffffffff0700", "at byte 2: tagged field 2147483647: the limit is 2147483646"},

		{known, "01 0002 aabb", "F at byte 5: tagged field 0 has size 2, but its content has 1 byte"},
		{
			int32s(classic),
			"00000002 00000001 000000",
			"F at byte 1: 2 elements of at least 4 bytes each, but 7 bytes left",
		},
		{int32s(compact), "03 00000001 000000", "F at byte 1: 2 elements of at least 4 bytes each, but 7 bytes left"},

		{run, "010203", "A at byte 1: need 4 bytes, have 3"},
		{run, "01020304", "B at byte 5: need 8 bytes, have 0"},
		{run, "010203040102030405060708", "C at byte 13: need 1 byte, have 0"},
	} {
		b := append([]byte{9}, hextest.Bytes(t, test.input)...)
		var d codec.Decoder
		d.Begin(nil, b, 0)
		next := test.read(&d, b)
		if err := failure(&d, next); err == nil || err.Error() != "Orders v4: "+test.want {
			t.Errorf("%s: got error %v\nwant Orders v4: %s", test.input, err, test.want)
		}
	}
}
