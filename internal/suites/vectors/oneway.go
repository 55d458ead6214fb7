package vectors

import (
	"errors"
	"fmt"
	"strings"

	"github.com/kgen-go/kgen/internal/model/value"
	"github.com/kgen-go/kgen/internal/testing/values"
	"github.com/kgen-go/kgen/internal/testvector"
	"github.com/kgen-go/kgen/kwire"
)

// encodeOnly checks a vector whose value causes an error, or does not come back from its body.
func (c *Checker) encodeOnly(v *testvector.Vector, want *value.Struct) {
	if v.Error == "" {
		c.build(v, want)
		return
	}

	m := c.pkg.New(v.Message)
	if err := values.Fill(m, want); err != nil {
		c.problem("filling: %v", err)
		return
	}

	got, err := m.Encode(nil, v.Version)
	if wrong := CheckError(err, v.Error, v.Mentions); wrong != "" {
		c.problem("encoding: %s", wrong)
	}
	if len(got) > 0 {
		c.problem("encoding returns bytes and an error: %x", got)
	}

	if got, _ := m.Encode([]byte("before"), v.Version); string(got) != "before" {
		c.problem("an error changes the buffer to %x", got)
	}
}

// decodeOnly decodes into m a body that causes an error, or that encoding the value would not return.
func (c *Checker) decodeOnly(m kwire.Message, v *testvector.Vector, want *value.Struct) {
	var flags kwire.DecodeFlags
	if v.Lenient {
		flags = kwire.Lenient
	}

	if v.Error != "" {
		if wrong := CheckError(m.DecodeWith(v.Hex, v.Version, flags), v.Error, v.Mentions); wrong != "" {
			c.problem("decoding: %s", wrong)
		}
		return
	}

	c.decode("decoding", m, v, want, flags)
	again := *v
	if v.EncodeAgain != nil {
		again.Hex = v.EncodeAgain
	}
	c.encode("after decoding", m, &again)
}

// classes has the error for each class.
var classes = map[string]error{
	"short-buffer":         kwire.ErrShortBuffer,
	"bad-length":           kwire.ErrBadLength,
	"bad-varint":           kwire.ErrBadVarint,
	"bad-marker":           kwire.ErrBadMarker,
	"null-not-allowed":     kwire.ErrNullNotAllowed,
	"unsupported-version":  kwire.ErrUnsupportedVersion,
	"field-not-in-version": kwire.ErrFieldNotInVersion,
	"tag-not-in-version":   kwire.ErrTagNotInVersion,
	"tag-clash":            kwire.ErrTagOrder,
	"tag-size":             kwire.ErrTagSize,
	"tags-not-in-version":  kwire.ErrTagsNotInVersion,
	"trailing":             kwire.ErrTrailingBytes,
}

// CheckError checks the class and the text of an error. It returns the problem,
// or an empty string.
func CheckError(err error, class string, mentions []string) string {
	want := classes[class]
	if want == nil {
		return fmt.Sprintf("unknown error class %q", class)
	}

	if !errors.Is(err, want) {
		return fmt.Sprintf("got error %v, want %s", err, class)
	}
	for _, word := range mentions {
		if !strings.Contains(err.Error(), word) {
			return fmt.Sprintf("error %q does not contain %q", err, word)
		}
	}
	return ""
}
