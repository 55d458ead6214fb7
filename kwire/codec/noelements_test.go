package codec_test

import (
	"bytes"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/kwire/codec"
)

// A classic count is an int32, and a compact one is a varint of the count plus one. Null has the count -1.

func TestNoElementsAcceptsOnlyEmptyAndAllowedNull(t *testing.T) {
	const classicNullable, compactNullable = codec.Classic | codec.Nullable, codec.Compact | codec.Nullable
	for name, test := range map[string]struct {
		form     codec.Form
		input    string
		want     bool
		wantList []int
	}{
		"ClassicEmpty":         {form: codec.Classic, input: "00000000", want: true, wantList: []int{}},
		"ClassicNullableEmpty": {form: classicNullable, input: "00000000", want: true, wantList: []int{}},
		"ClassicNull":          {form: classicNullable, input: "ffffffff", want: true},
		"ClassicRefusedNull":   {form: codec.Classic, input: "ffffffff"},
		"ClassicNegative":      {form: classicNullable, input: "fffffffe"},
		"ClassicOne":           {form: classicNullable, input: "00000001"},
		"ClassicTruncated":     {form: classicNullable, input: "000000"},

		"CompactEmpty":         {form: codec.Compact, input: "01", want: true, wantList: []int{}},
		"CompactNullableEmpty": {form: compactNullable, input: "01", want: true, wantList: []int{}},
		"CompactNull":          {form: compactNullable, input: "00", want: true},
		"CompactRefusedNull":   {form: codec.Compact, input: "00"},
		"CompactOne":           {form: compactNullable, input: "02"},
		"CompactPaddedEmpty":   {form: compactNullable, input: "8100"},
		"CompactMissing":       {form: compactNullable, input: ""},
	} {
		t.Run(name, func(t *testing.T) {
			src := hextest.Bytes(t, "09"+test.input) // the count follows another field
			var list []int

			got := codec.NoElements(src, 1, test.form, &list)

			if got != test.want || !cmp.Equal(list, test.wantList) {
				t.Errorf("got %t and %#v, want %t and %#v", got, list, test.want, test.wantList)
			}
		})
	}
}

// After an error, the offset is -1. A loop that added to it would go on at the start of the input.
func TestNoElementsIsFalseAfterAnError(t *testing.T) {
	for _, form := range []codec.Form{codec.Classic, codec.Compact} {
		var list []int
		if codec.NoElements(make([]byte, 8), -1, form|codec.Nullable, &list) {
			t.Errorf("form %d: got true", form)
		}
	}
}

func TestNilIsWrittenAsNullOnlyIfTheFormAllowsIt(t *testing.T) {
	for name, test := range map[string]struct {
		form  codec.Form
		isNil bool
		want  string
	}{
		"ClassicEmpty":         {form: codec.Classic, want: "00000000"},
		"ClassicNil":           {form: codec.Classic, isNil: true, want: "00000000"},
		"ClassicNullableEmpty": {form: codec.Classic | codec.Nullable, want: "00000000"},
		"ClassicNullableNil":   {form: codec.Classic | codec.Nullable, isNil: true, want: "ffffffff"},
		"CompactEmpty":         {form: codec.Compact, want: "01"},
		"CompactNil":           {form: codec.Compact, isNil: true, want: "01"},
		"CompactNullableEmpty": {form: codec.Compact | codec.Nullable, want: "01"},
		"CompactNullableNil":   {form: codec.Compact | codec.Nullable, isNil: true, want: "00"},
	} {
		t.Run(name, func(t *testing.T) {
			want := hextest.Bytes(t, "09"+test.want)

			if got := codec.AppendNoElements([]byte{9}, test.form, test.isNil); !bytes.Equal(got, want) {
				t.Errorf("AppendNoElements gives %x, want %x", got, want)
			}

			if test.form&codec.Compact != 0 {
				got := codec.Run{9, 9}
				got.PutNoElements(1, test.form, test.isNil)
				if !bytes.Equal(got, want) {
					t.Errorf("PutNoElements gives %x, want %x", []byte(got), want)
				}
			}
		})
	}
}
