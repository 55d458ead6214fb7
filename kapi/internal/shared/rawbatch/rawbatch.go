package rawbatch

import (
	"encoding/binary"
	"hash/crc32"
)

// The positions of the fields in a batch.
const (
	posLength          = 8
	posLeaderEpoch     = 12 // the length counts from here
	posMagic           = 16
	posCRC             = 17
	posAttributes      = 21 // the CRC covers the batch from here
	posLastOffsetDelta = 23
	posTimestamps      = 27 // the first and the highest
	posProducerID      = 43
	posProducerEpoch   = 51
	posSequence        = 53
	posCount           = 57
	HeaderSize         = 61
)

// A Batch is data that starts with an encoded batch. The methods that return a field need a header.
type Batch []byte

func (b Batch) HasHeader() bool { return len(b) >= HeaderSize && b[posMagic] == 2 }

// IsFollowed reports whether the data continues after the batch, or the message of a message set.
func (b Batch) IsFollowed() bool { return b.FirstSize() < len(b) }

func (b Batch) int32At(pos int) int32 { return int32(binary.BigEndian.Uint32(b[pos:])) }
func (b Batch) int64At(pos int) int64 { return int64(binary.BigEndian.Uint64(b[pos:])) }

func (b Batch) Size() int64        { return posLeaderEpoch + int64(uint32(b.int32At(posLength))) }
func (b Batch) LeaderEpoch() int32 { return b.int32At(posLeaderEpoch) }
func (b Batch) Checksum() int32    { return b.int32At(posCRC) }
func (b Batch) Count() int32       { return b.int32At(posCount) }
func (b Batch) NextOffset() int64  { return b.int64At(0) + int64(b.int32At(posLastOffsetDelta)) + 1 }

// FirstSize returns the size of the first batch in any format, or that of b if the batch is incomplete.
func (b Batch) FirstSize() int {
	if len(b) < posLeaderEpoch { // the length ends there
		return len(b)
	}
	return int(min(b.Size(), int64(len(b))))
}

// HasSequence reports whether an idempotent producer has numbered the batch. It reads only the header, even
// if the rest is corrupt. The marker of a transaction has a producer ID, but no number.
func (b Batch) HasSequence() bool {
	return b.HasHeader() && b.int64At(posProducerID) >= 0 && b.int32At(posSequence) >= 0
}

// Numbers returns the producer and the base sequence.
func (b Batch) Numbers() Numbers {
	return Numbers{
		ProducerID: b.int64At(posProducerID),
		Epoch:      int16(binary.BigEndian.Uint16(b[posProducerEpoch:])),
		Sequence:   b.int32At(posSequence),
	}
}

// IsComplete reports whether b starts with a whole batch.
func (b Batch) IsComplete() bool {
	return b.HasHeader() && HeaderSize <= b.Size() && b.Size() <= int64(len(b))
}

// NeedsNumbers reports whether b lacks sequence numbers of its own. A fetched batch, which has a
// leader epoch, has only those of its first writer. With those, the broker could drop the copy as
// a duplicate.
func (b Batch) NeedsNumbers() bool {
	const transactional = 1 << 4
	if !b.HasHeader() || b[posAttributes+1]&transactional != 0 {
		return false
	}
	return b.int64At(posProducerID) < 0 || b.LeaderEpoch() >= 0
}

// SetNumbers gives b a producer and a base sequence, and the base offset that brokers require.
// It adjusts the CRC without reading the records, so a corrupt batch stays corrupt.
func (b Batch) SetNumbers(n Numbers) {
	numbers := b[posProducerID:posCount]
	before := crc32.Checksum(numbers, castagnoli())

	binary.BigEndian.PutUint64(b, 0)
	binary.BigEndian.PutUint32(b[posLeaderEpoch:], 0) // for NeedsNumbers, if a server stores the batch as it is
	binary.BigEndian.PutUint64(b[posProducerID:], uint64(n.ProducerID))
	binary.BigEndian.PutUint16(b[posProducerEpoch:], uint16(n.Epoch))
	binary.BigEndian.PutUint32(b[posSequence:], uint32(n.Sequence))

	change := shiftCRC(before^crc32.Checksum(numbers, castagnoli()), len(b)-posCount)
	binary.BigEndian.PutUint32(b[posCRC:], binary.BigEndian.Uint32(b[posCRC:])^change)
}

// A Digest stands for the content of a batch. Exact copies have equal ones.
type Digest struct {
	checksum   int32
	timestamps [16]byte
}

// Digest reads only the header.
func (b Batch) Digest() Digest {
	return Digest{b.Checksum(), [16]byte(b[posTimestamps:])}
}

// EqualExceptTime reports whether two batches differ at most in the timestamps of their headers. It takes the size of either.
func (d Digest) EqualExceptTime(other Digest, size int64) bool {
	inTimestamps := crc32.Checksum(d.timestamps[:], castagnoli()) ^ crc32.Checksum(other.timestamps[:], castagnoli())
	return uint32(d.checksum^other.checksum) == shiftCRC(inTimestamps, int(size-posProducerID))
}

// Numbers identify a batch within its partition.
type Numbers struct {
	ProducerID int64
	Epoch      int16
	Sequence   int32 // of the first record
}
