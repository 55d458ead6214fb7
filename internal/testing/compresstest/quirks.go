package compresstest

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"slices"
)

// A Quirk is a malformed or unusual layout that brokers store and Kafka's consumer reads.
type Quirk struct {
	Name  string
	Codec int
	// Compress is like [Script.Compress]. The content must be whole records, the last of
	// which has a value that ends in at least eight zeros, and no headers.
	Compress func(content []byte) (parts [][]byte)
}

// The numbers of the codecs.
const (
	codecGzip = 1 + iota
	codecSnappy
	codecLZ4
	codecZstd
)

// Quirks lists the known quirks. conformance/broker checks them with a real broker.
var Quirks = []Quirk{
	{"gzip with padding", codecGzip, func(c []byte) [][]byte {
		return with(plain(codecGzip, c), "\x00\x00\x00\x00")
	}},
	{"gzip with text after it", codecGzip, func(c []byte) [][]byte {
		return with(plain(codecGzip, c), "this is not the header of another member")
	}},
	{"gzip with reserved flags", codecGzip, func(c []byte) [][]byte {
		return withGzipHeader(c, 0x20, "")
	}},
	{"gzip with a long name", codecGzip, func(c []byte) [][]byte {
		return withGzipHeader(c, 0x1c, "\x02\x00ex"+string(bytes.Repeat([]byte("n"), 600))+"\x00comment\x00")
	}},

	{"two snappy streams", codecSnappy, func(c []byte) [][]byte {
		return slices.Concat(snappyStream(c[:9]), snappyStream(c[9:]))
	}},
	{"snappy with padding", codecSnappy, func(c []byte) [][]byte {
		return with(snappyStream(c), "\x00\x00")
	}},
	{"snappy with invalid headers", codecSnappy, func(c []byte) [][]byte {
		const invalid = "\x82SNAKE but long."
		return with(snappyStream(c), invalid, invalid, "abcd")
	}},

	{"LZ4 with a wrong content checksum", codecLZ4, func(c []byte) [][]byte {
		parts := (&Script{0, 1}).Compress(codecLZ4, c)
		return with(parts[:len(parts)-1], "abcd")
	}},
	{"LZ4 with bytes after an empty stored block", codecLZ4, func(c []byte) [][]byte {
		return with(lz4Blocks(c), "\x00\x00\x00\x80", "abcd")
	}},
	{"LZ4 with a block after an empty stored block", codecLZ4, func(c []byte) [][]byte {
		return with(lz4Blocks(c), "\x00\x00\x00\x80", "\x04\x00\x00\x80", "abcd", "\x00\x00\x00\x00")
	}},
	{"LZ4 with a block after an empty compressed block", codecLZ4, func(c []byte) [][]byte {
		return with(lz4Blocks(c), "\x01\x00\x00\x00", "\x00", "\x04\x00\x00\x80", "abcd")
	}},
	{"LZ4 with a match at offset 0", codecLZ4, func(c []byte) [][]byte {
		const block = "\x00\x00\x00\x50\x00\x00\x00\x00\x00" // a match of four bytes, and five literals
		return with(lz4Blocks(c[:len(c)-9]), "\x09\x00\x00\x00", block, "\x00\x00\x00\x00")
	}},

	{"zstd with part of another header", codecZstd, func(c []byte) [][]byte {
		return with(plain(codecZstd, c), "\x28\xb5\x2f")
	}},
	{"zstd with a truncated second frame", codecZstd, func(c []byte) [][]byte {
		const claimsMore = "\x51\x00\x00" // the last block, raw, of 10 bytes
		return with(plain(codecZstd, c[:len(c)-4]), zstdMagic, "\x00\x00", claimsMore, string(c[len(c)-4:]))
	}},
	{"zstd with a window of 1 GiB", codecZstd, func(c []byte) [][]byte {
		return with(plain(codecZstd, c[:len(c)-4]), zstdMagic, "\x80\xa0\x04\x00\x00\x00",
			"\x21\x00\x00", string(c[len(c)-4:]))
	}},
	{"zstd with an empty compressed block", codecZstd, func(c []byte) [][]byte {
		return with(plain(codecZstd, c), zstdMagic, "\x00\x00", "\x05\x00\x00")
	}},
}

const zstdMagic = "\x28\xb5\x2f\xfd"

func plain(codec int, content []byte) [][]byte { return new(Script).Compress(codec, content) }

func with(parts [][]byte, more ...string) [][]byte {
	for _, part := range more {
		parts = append(parts, []byte(part))
	}
	return parts
}

// withGzipHeader returns gzip data whose first header has the given flags and optional
// fields, and a checksum.
func withGzipHeader(content []byte, flags byte, fields string) [][]byte {
	const hasChecksum = 1 << 1
	parts := plain(codecGzip, content)
	header := slices.Concat(parts[0], []byte(fields))
	header[3] = flags | hasChecksum
	parts[0] = binary.LittleEndian.AppendUint16(header, uint16(crc32.ChecksumIEEE(header)))
	return parts
}

func snappyStream(content []byte) [][]byte { return (&Script{0, 0, 1}).Compress(codecSnappy, content) }

// lz4Blocks returns a frame without its end mark.
func lz4Blocks(content []byte) [][]byte {
	parts := plain(codecLZ4, content)
	return parts[:len(parts)-1]
}
