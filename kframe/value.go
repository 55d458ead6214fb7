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
func (s *binding) set(rows unsafe.Pointer, content []byte) {
	p := unsafe.Add(rows, s.offset)
	switch s.storage {
	case text:
		*(*string)(p) = string(content)
		if s.recordsNull {
			(*hidden)(unsafe.Add(p, -int(s.column.offset))).isNull = content == nil
		}
	case slice:
		*(*[]byte)(p) = content
	case integer4:
		*(*uint32)(p) = uint32(s.integer(content))
	case integer2:
		*(*uint16)(p) = uint16(s.integer(content))
	case integer1:
		*(*uint8)(p) = uint8(s.integer(content))
	case integer8:
		*(*uint64)(p) = s.integer(content)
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
func (s *binding) integer(b []byte) uint64 {
	switch len(b) {
	case 4:
		n := binary.BigEndian.Uint32(b)
		if s.field.Kind == kreflect.Uint32 {
			return uint64(n)
		}
		return uint64(int32(n))
	case 2:
		n := binary.BigEndian.Uint16(b)
		if s.field.Kind == kreflect.Uint16 {
			return uint64(n)
		}
		return uint64(int16(n))
	case 1:
		return uint64(int8(b[0]))
	}
	return binary.BigEndian.Uint64(b)
}

// equal reports whether two rows have the same value.
func (s *binding) equal(a, b unsafe.Pointer) bool {
	a, b = unsafe.Add(a, s.column.offset), unsafe.Add(b, s.column.offset)
	switch s.storage {
	case integer1, boolean:
		return *(*uint8)(a) == *(*uint8)(b)
	case integer2:
		return *(*uint16)(a) == *(*uint16)(b)
	case integer4:
		return *(*uint32)(a) == *(*uint32)(b)
	case integer8, floating:
		return *(*uint64)(a) == *(*uint64)(b)
	case uuid:
		return *(*kwire.UUID)(a) == *(*kwire.UUID)(b)
	case text:
		return *(*string)(a) == *(*string)(b)
	case nullString:
		return *(*kwire.NullString)(a) == *(*kwire.NullString)(b)
	}
	x, y := *(*[]byte)(a), *(*[]byte)(b)
	return (x == nil) == (y == nil) && bytes.Equal(x, y)
}

var errOverflow = errors.New("the value is out of range for the field")

// append appends the value of a row as the version encodes it. The value without its
// length is encoded[content:]. If it is null, content is -1.
func (s *binding) append(b []byte, row unsafe.Pointer, version int16) (encoded []byte, content int, err error) {
	p := unsafe.Add(row, s.column.offset)
	var value string
	isNull := false
	switch s.storage {
	case text:
		value = *(*string)(p)
	case nullString:
		n := *(*kwire.NullString)(p)
		value, isNull = n.Value, !n.Valid
		if isNull && value != "" {
			return b, 0, kwire.ErrNullNotAllowed
		}
	case slice:
		bytes := *(*[]byte)(p)
		value, isNull = unsafe.String(unsafe.SliceData(bytes), len(bytes)),
			bytes == nil && !s.field.Nullable.Empty() && !s.field.Array
	case uuid:
		return append(b, (*kwire.UUID)(p)[:]...), len(b), nil
	case boolean:
		if *(*bool)(p) {
			return append(b, 1), len(b), nil
		}
		return append(b, 0), len(b), nil
	default:
		b, err := s.appendNumber(b, p)
		return b, len(b) - widths[s.field.Kind], err
	}

	switch {
	case isNull && (s.field.Array || !s.field.Nullable.Contains(version)):
		return b, 0, kwire.ErrNullNotAllowed
	case isNull:
		return appendLength(b, s.kind, 0, true), -1, nil
	case len(value) > kwire.MaxLen || (s.field.Kind == kreflect.String && len(value) > kwire.MaxStringLen):
		return b, 0, kwire.ErrBadLength
	}

	b = appendLength(b, s.kind, len(value), false)
	return append(b, value...), len(b), nil
}

func (s *binding) appendNumber(b []byte, p unsafe.Pointer) ([]byte, error) {
	size := s.column.goType.Size()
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

	width := widths[s.field.Kind]
	start := len(b)
	b = append(b, 0, 0, 0, 0, 0, 0, 0, 0)
	binary.BigEndian.PutUint64(b[start:], n<<(64-8*width))
	b = b[:start+width]

	if int(size) > width && s.integer(b[start:]) != n {
		return b, errOverflow
	}
	return b, nil
}

// isDefault reports whether encoders omit a tagged field with this value, which is not
// null.
func (s *binding) isDefault(content []byte) bool {
	if s.field.Kind == kreflect.Float64 { // -0.0 equals 0.0, and NaN does not equal itself
		return math.Float64frombits(binary.BigEndian.Uint64(content)) ==
			math.Float64frombits(binary.BigEndian.Uint64(s.deflt))
	}
	return bytes.Equal(content, s.deflt) && (s.deflt != nil || s.field.Nullable.Empty())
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

// appendLength appends a length or count of the given kind.
func appendLength(b []byte, k kind, n int, isNull bool) []byte {
	if isNull {
		n = -1
	}
	switch k {
	case short:
		return binary.BigEndian.AppendUint16(b, uint16(n))
	case long, classicArray:
		return binary.BigEndian.AppendUint32(b, uint32(n))
	}
	return binary.AppendUvarint(b, uint64(n+1))
}
