package rawbatch

import (
	"encoding/binary"
	"hash/crc32"
)

// The positions of the fields in a batch.
const (
	posLength          = 8
	PosLeaderEpoch     = 12 // the length counts from here
	posMagic           = 16
	PosCRC             = 17
	posAttributes      = 21 // the CRC covers the batch from here
	posLastOffsetDelta = 23
	PosProducerID      = 43
	PosProducerEpoch   = 51
	PosSequence        = 53
	posCount           = 57
	HeaderSize         = 61
)

// A Batch is data that starts with an encoded batch. All methods but HasHeader, IsComplete and
// IsFollowed need a header.
type Batch []byte

func (b Batch) HasHeader() bool { return len(b) >= HeaderSize && b[posMagic] == 2 }

// IsFollowed reports whether the data continues after the batch, or the message of a message set.
func (b Batch) IsFollowed() bool { return len(b) > PosLeaderEpoch && b.Size() < int64(len(b)) }

func (b Batch) Int32At(pos int) int32 { return int32(binary.BigEndian.Uint32(b[pos:])) }
func (b Batch) Int64At(pos int) int64 { return int64(binary.BigEndian.Uint64(b[pos:])) }

func (b Batch) Size() int64        { return PosLeaderEpoch + int64(uint32(b.Int32At(posLength))) }
func (b Batch) LeaderEpoch() int32 { return b.Int32At(PosLeaderEpoch) }
func (b Batch) Count() int32       { return b.Int32At(posCount) }
func (b Batch) NextOffset() int64  { return b.Int64At(0) + int64(b.Int32At(posLastOffsetDelta)) + 1 }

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
	return b.Int64At(PosProducerID) < 0 || b.LeaderEpoch() >= 0
}

// SetNumbers gives b a producer and a base sequence, and the base offset that brokers require.
// It adjusts the CRC without reading the records, so a corrupt batch stays corrupt.
func (b Batch) SetNumbers(n Numbers) {
	numbers := b[PosProducerID:posCount]
	before := crc32.Checksum(numbers, castagnoli())

	binary.BigEndian.PutUint64(b, 0)
	binary.BigEndian.PutUint32(b[PosLeaderEpoch:], 0) // for NeedsNumbers, if a server stores the batch as it is
	binary.BigEndian.PutUint64(b[PosProducerID:], uint64(n.ProducerID))
	binary.BigEndian.PutUint16(b[PosProducerEpoch:], uint16(n.Epoch))
	binary.BigEndian.PutUint32(b[PosSequence:], uint32(n.Sequence))

	change := shiftCRC(before^crc32.Checksum(numbers, castagnoli()), len(b)-posCount)
	binary.BigEndian.PutUint32(b[PosCRC:], binary.BigEndian.Uint32(b[PosCRC:])^change)
}

// This file supplies the numbers by which a broker recognizes a batch that Produce sends again.
//
// A broker accepts a producer's batches for a partition only in sequence, but concurrent calls can
// overtake each other. Each call therefore borrows a whole series of numbers until it returns, and
// no series ever has two batches in flight. For example, with batches of ten records:
//
//	call                       producer ID  epoch  sequence
//	A                          7            0      0
//	B, while A runs            8            0      0
//	C, after A has succeeded   7            0      10
//	D, after C has failed      7            1      0

// Numbers identify a batch within its partition.
type Numbers struct {
	ProducerID int64
	Epoch      int16
	Sequence   int32 // of the first record
}
