package records

import "math/bits"

// Functions that read a varint return one of these as the next position if it is
// invalid.
const (
	varintTruncated = -1 // the data ends before the varint does
	varintOverlong  = -2 // the value does not fit into the type
)

// varint reads a zigzag varint of up to 32 bits. It returns the position after
// it, or varintTruncated or varintOverlong. Like Kafka, it accepts varints that are
// longer than necessary, up to 5 bytes, and ignores excess bits unless strict is set.
func varint(src []byte, pos int, strict bool) (v int32, next int) {
	if u, next := shortUvarint(src, uint(pos)); next != notShort {
		return int32(unzigzag(u)), int(next)
	}
	wide, next := longVarint(src, pos, 5, 0x0f, strict)
	return int32(wide), next
}

// varlong is like varint for 64 bits and up to 10 bytes.
func varlong(src []byte, pos int, strict bool) (v int64, next int) {
	if u, next := shortUvarint(src, uint(pos)); next != notShort {
		return unzigzag(u), int(next)
	}
	return longVarint(src, pos, 10, 0x01, strict)
}

// longVarint reads a zigzag varint of up to maxBytes bytes. If it has that
// many, only the bits in lastBits count in the last one.
func longVarint(src []byte, pos, maxBytes int, lastBits byte, strict bool) (int64, int) {
	var u uint64
	for i := range maxBytes {
		if pos+i >= len(src) {
			return 0, varintTruncated
		}
		b := src[pos+i]
		if i == maxBytes-1 && b > lastBits {
			if strict || b >= 0x80 {
				break
			}
			b &= lastBits
		}

		u |= uint64(b&0x7f) << (7 * i)
		if b < 0x80 {
			return int64(u>>1) ^ -int64(u&1), pos + i + 1
		}
	}
	return 0, varintOverlong
}

// putVarlong writes v to dst at pos as a zigzag varint and returns the position
// after it. 32-bit values have the same encoding.
func putVarlong(dst []byte, pos int, v int64) int {
	u := uint64(v)<<1 ^ uint64(v>>63)
	for u >= 0x80 {
		dst[pos] = byte(u) | 0x80
		pos++
		u >>= 7
	}
	dst[pos] = byte(u)
	return pos + 1
}

// varlongSize returns the size of v as putVarlong writes it. The comparisons
// are faster for small values, which are the most frequent.
func varlongSize(v int64) int {
	u := uint64(v)<<1 ^ uint64(v>>63)
	switch {
	case u < 1<<7:
		return 1
	case u < 1<<14:
		return 2
	}
	return (bits.Len64(u) + 6) / 7
}

// lengthSize returns the size of a length prefix. It is one byte for 0 and for
// -1, which means null.
func lengthSize(n int) int {
	if n <= maxOneByte {
		return 1
	}
	return varlongSize(int64(n))
}
