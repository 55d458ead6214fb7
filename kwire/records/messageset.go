package records

import (
	"encoding/binary"
	"hash/crc32"

	"github.com/kgen-go/kgen/kwire"
)

// A message of magic 0 consists of the offset (8 bytes), the size (4), a CRC-32
// checksum (4), the magic (1), the attributes (1), the key and the value. Key and
// value have a length prefix of 4 bytes. Magic 1 has a timestamp (8) before the
// key. The checksum covers everything from the magic on.
const (
	posMessageCRC        = 12
	posMessageAttributes = 17
	posMessageTimestamp  = 18 // magic 1

	messageHeaderV0 = 18
	messageHeaderV1 = 26

	minMessageSizeV0 = messageHeaderV0 + 8
	minMessageSizeV1 = messageHeaderV1 + 8

	// messageAttributes are the bits that messages of magic 1 use. Magic 0 only
	// has the codec.
	messageAttributes = codecMask | LogAppendTime
)

// readMessage decodes the header of a message of magic 0 or 1 that fills src.
// The caller has checked the size with batchSize.
func readMessage(src []byte, at location, o *Options) (Batch, error) {
	b := Batch{
		BaseOffset:    baseOffset(src),
		LeaderEpoch:   NoLeaderEpoch,
		Magic:         int8(src[posMagic]),
		CRC:           binary.BigEndian.Uint32(src[posMessageCRC:]),
		Attributes:    Attributes(src[posMessageAttributes]) & codecMask,
		BaseTimestamp: NoTimestamp,
		MaxTimestamp:  NoTimestamp,
		ProducerID:    NoProducerID,
		ProducerEpoch: NoProducerEpoch,
		BaseSequence:  NoSequence,
		Count:         1,
		location:      at,
		buffer:        o.buffer(),
		maxSize:       o.maxDecompressedSize(),
		skipChecksum:  o.skipChecksum(),
	}

	header := messageHeaderV0
	if b.Magic == 1 {
		header = messageHeaderV1
		b.Attributes = Attributes(src[posMessageAttributes]) & messageAttributes
		b.BaseTimestamp = int64(binary.BigEndian.Uint64(src[posMessageTimestamp:]))
		b.MaxTimestamp = b.BaseTimestamp
	}
	if b.Attributes.Codec() != None {
		b.Count = -1
	}
	b.Payload = src[header:len(src):len(src)]

	if !o.skipChecksum() {
		at.origin += posMessageCRC - posCRC // checkCRC reports the position in magic 2
		if err := checkCRC(b.CRC, crc32.ChecksumIEEE(src[posMagic:]), b.BaseOffset, at); err != nil {
			return Batch{}, err
		}
	}
	return b, nil
}

// keyAndValue decodes the payload of a message.
func (b *Batch) keyAndValue() (key, value []byte, err error) {
	at := b.location
	at.origin += b.Size() - len(b.Payload)

	key, pos, err := messageBytes(b.Payload, 0, at, "key")
	if err != nil {
		return nil, nil, err
	}
	value, pos, err = messageBytes(b.Payload, pos, at, "value")
	if err != nil {
		return nil, nil, err
	}

	if pos != len(b.Payload) {
		return nil, nil, at.errorf(pos, kwire.ErrTrailingBytes,
			"key and value have length %d, but the value ends at %d", len(b.Payload), pos)
	}
	return key, value, nil
}

// messageBytes reads a key or value with its length prefix. It returns nil for
// null, and the position after the value.
func messageBytes(src []byte, start int, at location, what string) ([]byte, int, error) {
	if len(src)-start < 4 {
		return nil, 0, at.errorf(start, kwire.ErrShortBuffer, "%s length is truncated", what)
	}

	length, pos := int32(binary.BigEndian.Uint32(src[start:])), start+4
	switch {
	case length < 0: // Kafka takes any negative length for null
		return nil, pos, nil
	case int(length) > len(src)-pos:
		return nil, 0, at.lengthError(start, what, int64(length), len(src)-pos)
	}
	end := pos + int(length)
	return src[pos:end:end], end, nil
}

// eachInMessage is like each for a message of magic 0 or 1. Without
// compression, the message itself is the only record.
func (b *Batch) eachInMessage(buffer *Buffer, from int64, yield func(Record, error) bool) bool {
	key, value, err := b.keyAndValue()
	if err != nil {
		yield(Record{}, err)
		return false
	}
	if b.Attributes.Codec() != None {
		return b.eachInSet(buffer, value, from, yield)
	}

	return yield(Record{
		Offset:     b.BaseOffset,
		Timestamp:  b.BaseTimestamp,
		Key:        key,
		Value:      value,
		Attributes: b.Attributes,
	}, nil)
}

// eachInSet is like each for a compressed message. Its value contains the
// records as a compressed message set.
func (b *Batch) eachInSet(buffer *Buffer, value []byte, from int64, yield func(Record, error) bool) bool {
	at := b.location
	at.origin += b.Size() - len(value)
	set, err := b.decompress(buffer, value, at)
	if err != nil {
		yield(Record{}, err)
		return false
	}
	base, err := b.checkInnerSet(set)
	if err != nil {
		yield(Record{}, err)
		return false
	}

	options := Options{SkipChecksum: b.skipChecksum}
	for pos := 0; pos < len(set); {
		at := location{batch: b.location.batch, origin: pos, decompressed: true}
		size := prefixSize + int(binary.BigEndian.Uint32(set[pos+posLength:]))
		rec, err := innerMessage(set[pos:pos+size], at, &options)
		if err != nil {
			yield(Record{}, err)
			return false
		}

		rec.Offset += base
		rec.Attributes = b.Attributes
		if b.Attributes.IsLogAppendTime() && set[pos+posMagic] == 1 {
			rec.Timestamp = b.BaseTimestamp // the broker only sets the outer timestamp
		}

		if rec.Offset >= from && !yield(rec, nil) {
			return false
		}
		pos += size
	}
	return true
}

// innerMessage decodes a message of a compressed set. It does not change the
// offset.
func innerMessage(src []byte, at location, o *Options) (Record, error) {
	inner, err := readMessage(src, at, o)
	if err != nil {
		return Record{}, err
	}
	if inner.Attributes.Codec() != None {
		return Record{}, at.errorf(posMessageAttributes, ErrCodec, "a compressed message contains another one")
	}

	key, value, err := inner.keyAndValue()
	return Record{Offset: inner.BaseOffset, Timestamp: inner.BaseTimestamp, Key: key, Value: value}, err
}

// checkInnerSet checks that the decompressed set consists of at least one
// complete message of magic 0 or 1. It returns the number to add to the offsets
// of the messages.
func (b *Batch) checkInnerSet(set []byte) (base int64, err error) {
	at := location{batch: b.location.batch, decompressed: true}
	if len(set) == 0 {
		return 0, at.errorf(0, kwire.ErrShortBuffer, "compressed message is empty")
	}

	var last int64
	for pos := 0; pos < len(set); {
		at.origin = pos
		left := set[pos:]
		size, err := batchSize(left, at)
		if err != nil {
			return 0, err
		}
		if size == 0 || size > int64(len(left)) {
			return 0, at.errorf(0, kwire.ErrShortBuffer, "%v", Partial{Bytes: len(left), Needs: size})
		}
		if magic := int8(left[posMagic]); magic > 1 {
			return 0, at.errorf(posMagic, ErrMagic, "magic %d inside a message of magic %d", magic, b.Magic)
		}

		last = baseOffset(left)
		pos += int(size)
	}

	// In magic 0, the inner offsets are absolute. In magic 1, they are relative, and
	// b has the offset of the last record, or 0 if no broker has set it yet.
	if b.Magic == 0 || b.BaseOffset == 0 {
		return 0, nil
	}
	if b.BaseOffset < last {
		return 0, b.location.errorf(posBaseOffset, ErrMessageOffset,
			"the message has offset %d, but the last one inside has %d", b.BaseOffset, last)
	}
	return b.BaseOffset - last, nil
}
