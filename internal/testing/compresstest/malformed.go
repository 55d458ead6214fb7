package compresstest

import (
	"encoding/binary"
	"strings"
)

// A Malformed is compressed data that a reader must reject, and that a decoder easily mishandles.
type Malformed struct {
	Name  string
	Codec int
	Frame []byte
}

// MalformedFrames lists such data for zstd and LZ4.
var MalformedFrames = []Malformed{zstdLargeWeights, LZ4Overrun}

// In zstdLargeWeights, the Huffman weights of both blocks have a table of 15 bits, although the
// format allows only 6. In the second table, one symbol has all 32,768 states.
var zstdLargeWeights = Malformed{
	Name:  "zstd with a large table of weights",
	Codec: codecZstd,
	Frame: []byte("\x28\xb5\x2f\xfd\x00\x00" +
		"\xa4\x00\x00\x42\x00\x04\x0e" + // the headers of a block, its literals and their weights
		"\x1a\x00\x00\x00\x10\x71\x8a\x38\xfd\xff\xff\xff\xff\x7f" + // the weights
		"\x1f\x00" + // the literals, and no sequences
		"\xdd\x00\x00\x42\xc0\x05\x15" + // the last block, with the same three parts
		"\x1a\x00\xe0\xff\x1f" + strings.Repeat("\xff", 15) + "\x01" +
		"\x1f\x00"),
}

// LZ4Overrun has a block that ends 18 bytes after its limit. A decoder that counted
// those bytes without writing them would expose the earlier content of its buffer.
var LZ4Overrun = Malformed{
	Name:  "LZ4 with a match after a full block",
	Codec: codecLZ4,
	Frame: []byte("\x04\x22\x4d\x18\x60\x40\x82" + // independent blocks of up to 64 KiB
		"\x17\x01\x00\x00" + // a block of 279 bytes
		"\x1fa\x01\x00" + strings.Repeat("\xff", 256) + "\xde" + // 65,522 times "a"
		"\xeefourteen bytes\x20\x00" + // the rest of 64 KiB, and a match of 18
		"\x00" + // no last literals
		"\x00\x00\x00\x00"),
}

// Batch returns a record batch that claims one record in m.
func (m Malformed) Batch() []byte { return Seal(int16(m.Codec), 1, m.Frame) }

// ProduceBody returns the body of a Produce request of version 3 with m's batch.
func (m Malformed) ProduceBody() []byte {
	const start = "\xff\xff\x00\x01\x00\x00\x00\x00" + // no transaction, acks 1, no timeout
		"\x00\x00\x00\x01\x00\x01t" + // one topic, "t"
		"\x00\x00\x00\x01\x00\x00\x00\x00" // one partition, 0
	return append([]byte(start), withSize(m.Batch())...)
}

// ProduceFrame is like ProduceBody, but includes the size and the header of the request.
func (m Malformed) ProduceFrame() []byte {
	const header = "\x00\x00\x00\x03\x00\x00\x00\x01\xff\xff" // correlation ID 1, no client ID
	return withSize(append([]byte(header), m.ProduceBody()...))
}

func withSize(b []byte) []byte {
	return append(binary.BigEndian.AppendUint32(nil, uint32(len(b))), b...)
}
