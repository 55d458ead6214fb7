package kframe

import (
	"bytes"
	"encoding/binary"
	"errors"
	"math"
	"reflect"
	"unsafe"

	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// set stores a value in the rows. The content has no length and is nil for null.
func (b *binding) set(rows unsafe.Pointer, content []byte) {
	p := unsafe.Add(rows, b.offset)
	switch b.storage {
	case text:
		*(*string)(p) = string(content)
		if b.recordsNull {
			(*hidden)(unsafe.Add(p, -int(b.column.offset))).isNull = content == nil
		}
	case slice:
		*(*[]byte)(p) = content
	case integer4:
		*(*uint32)(p) = uint32(b.integer(content))
	case integer2:
		*(*uint16)(p) = uint16(b.integer(content))
	case integer1:
		*(*uint8)(p) = uint8(b.integer(content))
	case integer8:
		*(*uint64)(p) = b.integer(content)
	case floating:
		*(*uint64)(p) = binary.BigEndian.Uint64(content)
	case boolean:
		*(*bool)(p) = content[0] != 0
	case uuid:
		copy((*kwire.UUID)(p)[:], content)
	case nullString:
		*(*kwire.NullString)(p) = kwire.NullString{Value: string(content), Valid: content != nil}
	}
}

// integer returns an integer of the message. Negative ones are extended to 64 bits.
func (b *binding) integer(buf []byte) uint64 {
	switch len(buf) {
	case 4:
		n := binary.BigEndian.Uint32(buf)
		if b.field.Kind == kreflect.Uint32 {
			return uint64(n)
		}
		return uint64(int32(n))
	case 2:
		n := binary.BigEndian.Uint16(buf)
		if b.field.Kind == kreflect.Uint16 {
			return uint64(n)
		}
		return uint64(int16(n))
	case 1:
		return uint64(int8(buf[0]))
	}
	return binary.BigEndian.Uint64(buf)
}

// equal reports whether two rows have the same value.
func (b *binding) equal(p, q unsafe.Pointer) bool {
	p, q = unsafe.Add(p, b.column.offset), unsafe.Add(q, b.column.offset)
	switch b.storage {
	case integer1, boolean:
		return *(*uint8)(p) == *(*uint8)(q)
	case integer2:
		return *(*uint16)(p) == *(*uint16)(q)
	case integer4:
		return *(*uint32)(p) == *(*uint32)(q)
	case integer8, floating:
		return *(*uint64)(p) == *(*uint64)(q)
	case uuid:
		return *(*kwire.UUID)(p) == *(*kwire.UUID)(q)
	case text:
		return *(*string)(p) == *(*string)(q)
	case nullString:
		return *(*kwire.NullString)(p) == *(*kwire.NullString)(q)
	}
	x, y := *(*[]byte)(p), *(*[]byte)(q)
	return (x == nil) == (y == nil) && bytes.Equal(x, y)
}

var errOverflow = errors.New("the value is out of range for the field")

// append appends the value of a row as the version encodes it. The value without its
// length is encoded[content:]. If it is null, content is -1.
func (b *binding) append(buf []byte, row unsafe.Pointer, version int16) (encoded []byte, content int, err error) {
	p := unsafe.Add(row, b.column.offset)
	var value string
	isNull := false
	switch b.storage {
	case text:
		value = *(*string)(p)
	case nullString:
		n := *(*kwire.NullString)(p)
		value, isNull = n.Value, !n.Valid
		if isNull && value != "" {
			return buf, 0, kwire.ErrNullNotAllowed
		}
	case slice:
		bytes := *(*[]byte)(p)
		value = unsafe.String(unsafe.SliceData(bytes), len(bytes))
		isNull = bytes == nil && !b.field.Nullable.Empty() && !b.field.Array
	case uuid:
		return append(buf, (*kwire.UUID)(p)[:]...), len(buf), nil
	case boolean:
		if *(*bool)(p) {
			return append(buf, 1), len(buf), nil
		}
		return append(buf, 0), len(buf), nil
	default:
		buf, err := b.appendNumber(buf, p)
		return buf, len(buf) - widths[b.field.Kind], err
	}

	switch {
	case isNull && (b.field.Array || !b.field.Nullable.Contains(version)):
		return buf, 0, kwire.ErrNullNotAllowed
	case isNull:
		return appendLength(buf, b.kind, 0, true), -1, nil
	case len(value) > kwire.MaxLen || (b.field.Kind == kreflect.String && len(value) > kwire.MaxStringLen):
		return buf, 0, kwire.ErrBadLength
	}

	buf = appendLength(buf, b.kind, len(value), false)
	return append(buf, value...), len(buf), nil
}

func (b *binding) appendNumber(buf []byte, p unsafe.Pointer) ([]byte, error) {
	size := b.column.goType.Size()
	var n uint64
	switch size {
	case 1:
		n = uint64(*(*int8)(p))
	case 2:
		n = uint64(*(*int16)(p))
	case 4:
		n = uint64(*(*int32)(p))
	default:
		n = *(*uint64)(p)
	}

	width := widths[b.field.Kind]
	start := len(buf)
	buf = append(buf, 0, 0, 0, 0, 0, 0, 0, 0)
	binary.BigEndian.PutUint64(buf[start:], n<<(64-8*width))
	buf = buf[:start+width]

	if int(size) > width && b.integer(buf[start:]) != n {
		return buf, errOverflow
	}
	return buf, nil
}

// isDefault reports whether encoders omit a tagged field with this value, which is not
// null.
func (b *binding) isDefault(content []byte) bool {
	if b.field.Kind == kreflect.Float64 { // -0.0 equals 0.0, and NaN does not equal itself
		return math.Float64frombits(binary.BigEndian.Uint64(content)) ==
			math.Float64frombits(binary.BigEndian.Uint64(b.defaultBytes))
	}
	return bytes.Equal(content, b.defaultBytes) && (b.defaultBytes != nil || b.field.Nullable.Empty())
}

// defaultOf returns the default of a field, encoded without a length. It is nil for
// null.
func defaultOf(f *kreflect.Field) []byte {
	v := reflect.ValueOf(f.Default())
	switch f.Kind {
	case kreflect.String:
		if v.Kind() == reflect.String {
			return append([]byte{}, v.String()...)
		}
		if s := v.Interface().(kwire.NullString); s.Valid {
			return append([]byte{}, s.Value...)
		}
		return nil
	case kreflect.Bytes, kreflect.Records:
		return v.Bytes()
	case kreflect.UUID:
		id := v.Interface().(kwire.UUID)
		return id[:]
	case kreflect.Bool:
		if v.Bool() {
			return []byte{1}
		}
		return []byte{0}
	case kreflect.Float64:
		return binary.BigEndian.AppendUint64(nil, math.Float64bits(v.Float()))
	}

	n := uint64(0)
	if v.CanInt() {
		n = uint64(v.Int())
	} else {
		n = v.Uint()
	}
	return binary.BigEndian.AppendUint64(nil, n)[8-widths[f.Kind]:]
}
