package rawbatch

import (
	"hash/crc32"
	"math/bits"

	"github.com/kgen-go/kgen/kapi/internal/shared/lazy"
)

// castagnoli returns the table for CRC-32C, which package crc32 builds on first use.
func castagnoli() *crc32.Table { return crc32.MakeTable(crc32.Castagnoli) }

// shiftCRC takes the difference between the CRCs of two equally long texts, and returns their
// difference once both have been extended by the same n bytes. A CRC is the remainder of a
// polynomial, so each byte multiplies the difference by x⁸.
func shiftCRC(difference uint32, n int) uint32 {
	powers := byteFactors.Get(computeByteFactors)
	for rest := uint(n); rest != 0; rest &= rest - 1 {
		difference = multiplyCRC(difference, powers[bits.TrailingZeros(rest)])
	}
	return difference
}

// byteFactors holds the powers of x for 1, 2, 4 and so on bytes.
var byteFactors lazy.Value[[]uint32]

func computeByteFactors() []uint32 {
	const x8 = 1 << (31 - 8) // the highest bit is the coefficient of x⁰
	powers := [bits.UintSize]uint32{x8}
	for i := 1; i < len(powers); i++ {
		powers[i] = multiplyCRC(powers[i-1], powers[i-1])
	}
	return powers[:]
}

// multiplyCRC multiplies two polynomials modulo that of CRC-32C.
func multiplyCRC(a, b uint32) (product uint32) {
	for ; a != 0; a <<= 1 {
		product ^= b * (a >> 31)
		b = b>>1 ^ crc32.Castagnoli*(b&1)
	}
	return product
}
