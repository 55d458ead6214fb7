package kframe

import (
	"encoding/binary"
	"math"
)

// This file reads and writes the prefixes of strings, bytes and arrays:
//
//	kind                     length 3     null
//	length16                 00 03        ff ff
//	length32, classicArray   00 00 00 03  ff ff ff ff
//	compact, compactArray    04           00

// These are the reasons why a length cannot be read. Functions return them instead
// of the offset after the length.
const (
	truncated = -1 // the input ends
	tooLong   = -2 // a varint has more than 31 bits
)

// length reads the length or count at b[i]. It returns -1 for null, and the offset
// after the length.
func (k kind) length(b []byte, i int) (n, next int) {
	switch k {
	case length16:
		if len(b)-i < 2 {
			return 0, truncated
		}
		return int(int16(binary.BigEndian.Uint16(b[i:]))), i + 2
	case length32, classicArray:
		if len(b)-i < 4 {
			return 0, truncated
		}
		return int(int32(binary.BigEndian.Uint32(b[i:]))), i + 4
	}

	if uint(i) < uint(len(b)) && b[i] < 0x80 { // the usual case
		return int(b[i]) - 1, i + 1
	}
	n, next = uvarint(b, i)
	return n - 1, next
}

// uvarint reads a varint of up to 31 bits at b[i]. It returns the value and the
// offset after it.
func uvarint(b []byte, i int) (v, next int) {
	if i >= len(b) {
		return 0, truncated
	}
	if b[i] < 0x80 {
		return int(b[i]), i + 1
	}

	u, n := binary.Uvarint(b[i:min(i+binary.MaxVarintLen32, len(b))])
	switch {
	case n == 0 && len(b)-i < binary.MaxVarintLen32:
		return 0, truncated
	case n <= 0 || u > math.MaxInt32:
		return 0, tooLong
	}
	return int(u), i + n
}

// appendLength appends a length or count of the given kind.
func appendLength(b []byte, k kind, n int, isNull bool) []byte {
	if isNull {
		n = -1
	}
	switch k {
	case length16:
		return binary.BigEndian.AppendUint16(b, uint16(n))
	case length32, classicArray:
		return binary.BigEndian.AppendUint32(b, uint32(n))
	}
	return binary.AppendUvarint(b, uint64(n+1))
}

// farthest limits offsets, so that they cannot overflow.
const farthest = math.MaxInt32 - 1<<20

// endsTooFar reports whether n elements of s.width bytes that start at from would end
// beyond farthest. A small n fits into the margin of farthest, which saves the division.
func (s *step) endsTooFar(from, n int) bool {
	return n > 0x7f && n > (farthest-from)/max(s.width, 1)
}
