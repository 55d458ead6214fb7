package codec_test

import (
	"errors"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/codec"
)

// Generated code sizes a slice by the result, so a wrong count would panic or exhaust memory.
func TestClassicArrayLenRejectsBadCounts(t *testing.T) {
	for name, test := range map[string]struct {
		form  codec.Form
		input string
		want  error
	}{
		"Null":             {codec.Classic, "ffffffff", kwire.ErrNullNotAllowed},
		"TooMany":          {codec.Classic, "7fffffff", kwire.ErrBadLength},
		"NullableTooMany":  {codec.Classic | codec.Nullable, "7fffffff", kwire.ErrBadLength},
		"NullableNegative": {codec.Classic | codec.Nullable, "fffffffe", kwire.ErrBadLength},
	} {
		t.Run(name, func(t *testing.T) {
			src := hextest.Bytes(t, test.input)
			var d codec.Decoder
			d.Begin(src, 0)

			n, next := d.ClassicArrayLen(src, 0, test.form, 1, "Items")
			err := d.End(src, next, &kwire.Info{Name: "Test"}, 0)

			if n != 0 || !errors.Is(err, test.want) {
				t.Errorf("got %d elements and error %v, want 0 and %v", n, err, test.want)
			}
		})
	}
}
