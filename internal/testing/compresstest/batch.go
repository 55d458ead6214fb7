package compresstest

import (
	"encoding/binary"
	"hash/crc32"
)

// The positions of fields in the header of a record batch, and its size.
const (
	posLength     = 8
	posEpoch      = 12
	posMagic      = 16
	posCRC        = 17
	posAttributes = 21
	posCount      = 57
	headerSize    = 61
)

// Seal returns a record batch with the given payload, and a correct length and checksum.
func Seal(attributes int16, count int32, payload []byte) []byte {
	b := make([]byte, headerSize, headerSize+len(payload))
	b = append(b, payload...)

	b[posMagic] = 2
	binary.BigEndian.PutUint32(b[posLength:], uint32(len(b)-posEpoch))
	binary.BigEndian.PutUint16(b[posAttributes:], uint16(attributes))
	binary.BigEndian.PutUint32(b[posCount:], uint32(count))
	binary.BigEndian.PutUint32(b[posCRC:], crc32.Checksum(b[posAttributes:], crc32.MakeTable(crc32.Castagnoli)))
	return b
}
