package codec_test

import (
	"errors"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/codec"
)

// Generated code sizes a slice by the result, so a wrong count would panic or exhaust memory.
func TestArrayLenOfOneFormRejectsBadCounts(t *testing.T) {
	const elementSize = 2
	for name, test := range map[string]struct {
		form  codec.Form
		input string
		want  error
	}{
		"ClassicNull":             {codec.Classic, "ffffffff", kwire.ErrNullNotAllowed},
		"ClassicTruncated":        {codec.Classic, "000000", kwire.ErrShortBuffer},
		"ClassicOneByteShort":     {codec.Classic, "00000002 aabb cc", kwire.ErrBadLength},
		"ClassicTooMany":          {codec.Classic, "7fffffff", kwire.ErrBadLength},
		"ClassicNullableTooMany":  {codec.Classic | codec.Nullable, "7fffffff", kwire.ErrBadLength},
		"ClassicNullableOne":      {codec.Classic | codec.Nullable, "00000001", kwire.ErrBadLength},
		"ClassicNullableNegative": {codec.Classic | codec.Nullable, "fffffffe", kwire.ErrBadLength},

		"CompactNull":             {codec.Compact, "00", kwire.ErrNullNotAllowed},
		"CompactMissing":          {codec.Compact, "", kwire.ErrShortBuffer},
		"CompactTruncated":        {codec.Compact, "80", kwire.ErrShortBuffer},
		"CompactOneByteShort":     {codec.Compact, "03 aabb cc", kwire.ErrBadLength},
		"CompactTooMany":          {codec.Compact, "8080808008", kwire.ErrBadLength},
		"CompactNullableTooMany":  {codec.Compact | codec.Nullable, "7f", kwire.ErrBadLength},
		"CompactNullableNegative": {codec.Compact | codec.Nullable, "ffffffff0f", kwire.ErrBadLength},
	} {
		t.Run(name, func(t *testing.T) {
			src := hextest.Bytes(t, "09"+test.input) // the count follows another field
			var d codec.Decoder
			d.Begin(src, 0)
			arrayLen := d.ClassicArrayLen
			if test.form&codec.Compact != 0 {
				arrayLen = d.CompactArrayLen
			}

			n, next := arrayLen(src, 1, test.form, elementSize, "Items")
			err := failure(&d, next)

			if n != 0 || !errors.Is(err, test.want) {
				t.Errorf("got %d elements and error %v, want 0 and %v", n, err, test.want)
			}
		})
	}
}
