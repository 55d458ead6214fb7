package datapath

import (
	"bytes"
	"encoding/binary"
	"io"
	"slices"

	"github.com/klauspost/compress/gzip"
	"github.com/klauspost/compress/zstd"

	"github.com/kgen-go/kgen/kwire/records"
)

// compressAsJava compresses src with Go's libraries in the layout of Kafka's Java
// producer: snappy as a stream of 32 KiB blocks, LZ4 in 64 KiB blocks without checksums,
// and zstd without the content size. blocks are the parts that a library decompresses.
func compressAsJava(codec records.Codec, src []byte) (payload []byte, blocks [][]byte) {
	switch codec {
	case records.Snappy:
		payload = []byte("\x82SNAPPY\x00\x00\x00\x00\x01\x00\x00\x00\x01")
		return appendBlocks(payload, src, codec, 32<<10, binary.BigEndian)
	case records.LZ4:
		payload, blocks = appendBlocks([]byte("\x04\x22\x4d\x18\x60\x40\x82"), src, codec, 64<<10, binary.LittleEndian)
		return append(payload, 0, 0, 0, 0), blocks
	case records.Gzip:
		var out bytes.Buffer
		w := gzip.NewWriter(&out)
		must(w.Write(src))
		payload = closed(w, &out)
	case records.Zstd:
		var out bytes.Buffer
		w := must(zstd.NewWriter(&out, zstd.WithWindowSize(2<<20), zstd.WithEncoderCRC(false)))
		must(w.Write(src))
		must(w, w.Flush()) // writes the frame header before the size is known
		payload = closed(w, &out)
	default:
		payload = src
	}
	return payload, [][]byte{payload}
}

// appendBlocks compresses src in blocks and appends each to dst after its length.
func appendBlocks(dst, src []byte, codec records.Codec, size int, order binary.AppendByteOrder) (_ []byte, blocks [][]byte) {
	compress := newCompressor(codec)
	for chunk := range slices.Chunk(src, size) {
		block := must(compress(make([]byte, 2*size), chunk))
		dst = append(order.AppendUint32(dst, uint32(len(block))), block...)
		blocks = append(blocks, block)
	}
	return dst, blocks
}

// closed closes w and returns its output.
func closed(w io.Closer, out *bytes.Buffer) []byte {
	return must(out, w.Close()).Bytes()
}
