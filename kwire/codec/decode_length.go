package codec

import (
	"encoding/binary"
	"fmt"

	"github.com/kgen-go/kgen/kwire"
)

// length reads a length or count. The result is -1 for null.
func (d *Decoder) length(b []byte, i int, form Form) (n, next int, err *kwire.Error) {
	if form&Compact != 0 {
		return d.compactLen(b, i)
	}
	return d.classicLen(b, i)
}

// compactLen reads a length in compact form. The result is -1 for null.
func (d *Decoder) compactLen(b []byte, i int) (n, next int, err *kwire.Error) {
	v, next, err := uvarint(b, i, d.lenient())
	if err != nil {
		return 0, i, err
	}

	// Like Kafka, subtract with 32 bits, so that 2^31 is the highest valid
	// value.
	n = int(int32(v - 1))
	if n < 0 {
		return d.nullLen(n, i, next)
	}
	return n, next, nil
}

// classicLen reads a length in classic form. The result is -1 for null.
func (d *Decoder) classicLen(b []byte, i int) (n, next int, err *kwire.Error) {
	if len(b)-i < 4 {
		return 0, i, short(b, i, 4)
	}
	n = int(int32(binary.BigEndian.Uint32(b[i:])))
	if n < 0 {
		return d.nullLen(n, i, i+4)
	}
	return n, i + 4, nil
}

// nullLen handles a negative length. Only -1 means null, but in lenient mode
// all negative lengths do, as in Kafka.
func (d *Decoder) nullLen(n, i, next int) (int, int, *kwire.Error) {
	if n != -1 && !d.lenient() {
		return 0, i, badLength(i, "invalid length %d", n)
	}
	return -1, next, nil
}

// count decodes the number of elements of an array. Every array that has elements starts here.
//
// The parameter size is the smallest encoded size of an element. If the rest of the input is too
// short for all elements, this is an error, so nothing is allocated for them. The result is -1
// after an error and for null, which the form must allow.
func (d *Decoder) count(b []byte, i int, form Form, size int, name string) (n, next int) {
	return inlineCount(func() (n, next int) {
		if form&Compact != 0 {
			n, next = compactCount(b, i)
		} else {
			n, next = classicCount(b, i)
		}

		if n >= 0 && int64(n)*int64(size) <= int64(len(b)-next) && d.flags < oneElement {
			return n, next
		}
		if n == -1 && form&Nullable != 0 {
			return n, next
		}
		return d.countSlow(b, i, form, size, name)
	})
}

// unread is what compactCount and classicCount return instead of a count. It differs from -1, which is null.
const unread = -2

// compactCount reads the count of an array or of bytes in compact form, unless it is truncated or a multibyte varint.
func compactCount(b []byte, i int) (n, next int) {
	if uint(i) < uint(len(b)) && b[i] < 0x80 {
		return int(b[i]) - 1, i + 1
	}
	return unread, i
}

// classicCount is like compactCount for classic forms.
func classicCount(b []byte, i int) (n, next int) {
	if i >= 0 && i <= len(b)-4 {
		return int(Run(b).Int32(i)), i + 4
	}
	return unread, i
}

// countSlow handles multibyte varints, negative lengths, the limit on elements, and errors.
func (d *Decoder) countSlow(b []byte, i int, form Form, size int, name string) (n, next int) {
	if i < 0 {
		return -1, i
	}

	n, next, err := d.length(b, i, form)
	switch {
	case err != nil:
	case n < 0 && form&Nullable == 0:
		err = nullAt(i)
	case n > 0 && n > (len(b)-next)/size:
		err = tooMany(b, i, next, n, size)
	case n > 0 && !d.takeElements(n):
		err = overLimit(i)
	default:
		return n, next
	}
	return -1, d.fail(i, err, name)
}

// oneElement is the unit in which the flags hold the limit of [kwire.MaxElements], plus one.
const oneElement kwire.DecodeFlags = 1 << 4

// takeElements deducts n elements from the limit, if there is one, and reports whether they fit.
func (d *Decoder) takeElements(n int) bool {
	if d.flags < oneElement {
		return true
	}
	if n >= int(d.flags/oneElement) {
		return false
	}
	d.flags -= kwire.DecodeFlags(n) * oneElement
	return true
}

func overLimit(i int) *kwire.Error { return &kwire.Error{Offset: i, Err: kwire.ErrTooManyElements} }

// tooMany returns the error for an array with more elements than the rest of
// the input can contain. Checking this before memory is allocated protects
// against invalid input.
func tooMany(b []byte, i, next, n, size int) *kwire.Error {
	return badLength(i, "%s of at least %s each, but %s left",
		plural(n, "element"), plural(size, "byte"), plural(len(b)-next, "byte"))
}

// Present decodes the byte before a nullable struct. It is -1 for null,
// and 1 if the struct follows.
func (d *Decoder) Present(b []byte, i int, name string) (present bool, next int) {
	if uint(i) >= uint(len(b)) {
		return false, d.short(b, i, 1, name)
	}
	marker := int8(b[i])
	if marker != 1 && marker != -1 && !d.lenient() {
		return false, d.badMarker(i, int(marker), -1, name)
	}
	return marker >= 0, i + 1
}

// TagPresent decodes the varint before a nullable struct in a tagged
// field. It is 0 for null, and 1 if the struct follows.
func (d *Decoder) TagPresent(b []byte, i int, name string) (present bool, next int) {
	v, next, err := uvarint(b, i, d.lenient())
	if err != nil {
		return false, d.fail(i, err, name)
	}
	if v > 1 && !d.lenient() {
		return false, d.badMarker(i, int(v), 0, name)
	}
	return int32(v) > 0, next
}

func (d *Decoder) badMarker(i, marker, null int, name string) int {
	return d.fail(i, &kwire.Error{
		Offset: i,
		Err:    kwire.ErrBadMarker,
		Detail: fmt.Sprintf("presence marker %d, want 1 or %d", marker, null),
	}, name)
}
