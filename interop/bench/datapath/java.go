package datapath

import (
	"bytes"
	"encoding/binary"
	"io"
	"slices"

	"github.com/klauspost/compress/gzip"
	"github.com/klauspost/compress/s2"
	"github.com/klauspost/compress/zstd"
	"github.com/pierrec/lz4/v4"

	"github.com/kgen-go/kgen/kwire/records"
)

// compressAsJava compresses src with Go's libraries in the layout of Kafka's Java
// producer: snappy as a stream of 32 KiB blocks, LZ4 in 64 KiB blocks without checksums,
// and zstd without the content size.
func compressAsJava(codec records.Codec, src []byte) []byte {
	switch codec {
	case records.Snappy:
		payload := []byte("\x82SNAPPY\x00\x00\x00\x00\x01\x00\x00\x00\x01")
		for chunk := range slices.Chunk(src, 32<<10) {
			payload = appendBlock(payload, s2.EncodeSnappy(nil, chunk), binary.BigEndian)
		}
		return payload
	case records.LZ4:
		payload := []byte("\x04\x22\x4d\x18\x60\x40\x82")
		for chunk := range slices.Chunk(src, 64<<10) {
			block := make([]byte, lz4.CompressBlockBound(len(chunk)))
			size := must(new(lz4.Compressor).CompressBlock(chunk, block))
			payload = appendBlock(payload, block[:size], binary.LittleEndian)
		}
		return append(payload, 0, 0, 0, 0)
	case records.Gzip:
		var out bytes.Buffer
		w := gzip.NewWriter(&out)
		must(w.Write(src))
		return closed(w, &out)
	case records.Zstd:
		var out bytes.Buffer
		w := must(zstd.NewWriter(&out, zstd.WithWindowSize(2<<20), zstd.WithEncoderCRC(false)))
		must(w.Write(src))
		must(w, w.Flush()) // writes the frame header before the size is known
		return closed(w, &out)
	}
	return src
}

// appendBlock appends a block to dst after its length.
func appendBlock(dst, block []byte, order binary.AppendByteOrder) []byte {
	return append(order.AppendUint32(dst, uint32(len(block))), block...)
}

// closed closes w and returns its output.
func closed(w io.Closer, out *bytes.Buffer) []byte {
	return must(out, w.Close()).Bytes()
}
