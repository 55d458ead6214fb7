package layout

import (
	"encoding/binary"
	"hash/crc32"
)

// BatchStart is the first bytes of a record batch, or of a single message in
// the formats 0 and 1, which Kafka used before version 0.11. In all three
// formats, the offset, the length and the magic have the same position.
//
// The bytes may be invalid or incomplete. The methods check only what they
// need.
type BatchStart []byte

const (
	// lengthStart and lengthEnd enclose the length, which follows the base offset. It
	// counts only the bytes after it.
	lengthStart, lengthEnd = 8, 12
	// magicEnd is the number of bytes up to and including the magic.
	magicEnd = 17
	// batchHeaderSize is the number of bytes before the records in format 2.
	batchHeaderSize = 61
)

// Size returns the size of the whole batch in bytes. It returns false if the
// length is missing.
func (b BatchStart) Size() (size int64, ok bool) {
	if len(b) < lengthEnd {
		return 0, false
	}
	return lengthEnd + int64(int32(binary.BigEndian.Uint32(b[lengthStart:]))), true
}

// magic returns the format of the batch, which is 0, 1 or 2 if the batch is
// valid. b must have at least magicEnd bytes.
func (b BatchStart) magic() int8 { return int8(b[magicEnd-1]) }

// IsPlausible reports whether a batch may begin like this: its offset, size,
// magic and attributes are valid. It returns false if the attributes are
// missing.
func (b BatchStart) IsPlausible() bool {
	const minMessage, minBatch = 26, batchHeaderSize // the smallest sizes in each format
	size, _ := b.Size()
	switch {
	case len(b) <= magicEnd || b[0]&0x80 != 0:
		return false
	case b.magic() == 2:
		validAttributes := len(b) >= 23 && b[21] == 0 && b[22]&0x80 == 0 // no unused bit is set
		return size >= minBatch && validAttributes
	}
	return size >= minMessage && b[magicEnd-1] <= 1 && b[magicEnd]&0xf0 == 0
}

// checksumMatches verifies the CRC of b, which must be a whole batch.
func (b BatchStart) checksumMatches() bool {
	if b.magic() == 2 {
		return binary.BigEndian.Uint32(b[17:]) == crc32.Checksum(b[21:], crc32.MakeTable(crc32.Castagnoli))
	}
	return binary.BigEndian.Uint32(b[12:]) == crc32.ChecksumIEEE(b[16:])
}
