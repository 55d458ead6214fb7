package layout

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"strconv"

	"github.com/kgen-go/kgen/internal/text/phrase"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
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

// IsIntact reports whether b begins with a whole, plausible batch that has the right checksum.
func (b BatchStart) IsIntact() bool {
	size, _ := b.Size()
	return b.IsPlausible() && !b.IsTruncated() && b[:size].checksumMatches()
}

// IsTruncated reports whether b ends before its magic, or before its size says.
func (b BatchStart) IsTruncated() bool {
	size, _ := b.Size()
	return len(b) < magicEnd || size > int64(len(b))
}

// HasCorruptLength reports whether b only seems truncated, because its length is wrong.
func (b BatchStart) HasCorruptLength() bool {
	if !b.IsTruncated() {
		return false
	}
	_, _, err := records.ReadBatch(b, nil)
	return errors.Is(err, kwire.ErrBadLength)
}

// withoutPadding returns b without the zeros of a preallocated segment. A batch can end with zeros
// of its own, so it keeps as many as make the checksum match, or else all. Only format 2 needs this,
// because a message of an older format has the lengths of its parts.
func (b BatchStart) withoutPadding() BatchStart {
	if len(b) < batchHeaderSize || b.magic() != 2 {
		return b
	}

	// The last bytes before the zeros may be another batch, which is cut off before its magic.
	end := max(len(bytes.TrimRight(b, "\x00"))-(magicEnd-1), batchHeaderSize)
	_, stored, computed := b[:end].checksums()
	for table := crc32.MakeTable(crc32.Castagnoli); computed != stored && end < len(b); end++ {
		computed = crc32.Update(computed, table, b[end:end+1])
	}
	return b[:end]
}

// DescribeTruncated returns a phrase such as "30 bytes of a batch of 70".
func (b BatchStart) DescribeTruncated() string {
	text := phrase.Count(len(b), "byte") + " of a batch"
	if size, ok := b.Size(); ok {
		text += fmt.Sprintf(" of %d", size)
	}
	return text
}

// startFault returns the fault in the magic or the length of a batch at the given offset.
// It returns nil if they are valid, or if the magic is missing.
func (b BatchStart) startFault(at int) *Fault {
	size, _ := b.Size()
	switch {
	case len(b) < magicEnd:
		return nil
	case b.magic() < 0 || b.magic() > 2:
		magic := strconv.Itoa(int(b.magic()))
		return &Fault{Offset: at + magicEnd - 1, Want: "a magic of 0, 1 or 2", Have: magic, text: "unknown magic byte " + magic}
	case size < magicEnd || b.HasCorruptLength():
		return invalidFault(at+lengthStart, "batch length", size-lengthEnd)
	}
	return nil
}

// checksumMatches verifies the CRC of b, which must be a whole batch.
func (b BatchStart) checksumMatches() bool {
	_, stored, computed := b.checksums()
	return stored == computed
}

// checksums returns the offset of the CRC in b, which must be a whole batch, and the stored
// and the right value.
func (b BatchStart) checksums() (start int, stored, computed uint32) {
	start, table := lengthEnd, crc32.IEEETable
	if b.magic() == 2 {
		start, table = magicEnd, crc32.MakeTable(crc32.Castagnoli)
	}
	return start, binary.BigEndian.Uint32(b[start:]), crc32.Checksum(b[start+crc32.Size:], table)
}
