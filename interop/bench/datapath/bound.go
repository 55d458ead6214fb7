package datapath

import (
	"bytes"
	"hash/crc32"
	"io"

	"github.com/klauspost/compress/gzip"
	"github.com/klauspost/compress/s2"
	"github.com/klauspost/compress/zstd"
	"github.com/pierrec/lz4/v4"

	"github.com/kgen-go/kgen/kwire/records"
)

// Bound is the lower bound for every client. It only computes the checksum and calls
// the compression library, with buffers that it reuses. Its results are those of the
// library, not records or frames.
var Bound = Client{
	Name:    "bound",
	Consume: boundConsume,
	Produce: boundProduce,
	Check: func(w Workload) func() error {
		consume := boundConsume(w)
		return func() error {
			_, err := consume()
			return err
		}
	},
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

func boundConsume(w Workload) func() (int, error) {
	var blocks [][]byte
	for i := range Partitions {
		_, parts := compressAsJava(w.Codec, w.plainBatch(i).Payload)
		blocks = append(blocks, parts...)
	}
	decompress, buf := newDecompressor(w.Codec), make([]byte, 2*valueBytes)

	return func() (size int, err error) {
		for _, block := range blocks {
			_ = crc32.Checksum(block, castagnoli)
			out, err := decompress(buf, block)
			if err != nil {
				return 0, err
			}
			size += len(out)
		}
		return size, nil
	}
}

func boundProduce(w Workload) func() ([][]byte, error) {
	var plain, bufs [Partitions][]byte
	for i := range Partitions {
		plain[i], bufs[i] = w.plainBatch(i).Payload, make([]byte, 2*valueBytes)
	}
	compress, out := newCompressor(w.Codec), make([][]byte, Partitions)

	return func() (_ [][]byte, err error) {
		for i := range Partitions {
			if out[i], err = compress(bufs[i], plain[i]); err != nil {
				return nil, err
			}
			_ = crc32.Checksum(out[i], castagnoli)
		}
		return out, nil
	}
}

// A transform compresses or decompresses src into buf, which must be large enough.
type transform func(buf, src []byte) ([]byte, error)

func identity(_, src []byte) ([]byte, error) { return src, nil }

func newCompressor(codec records.Codec) transform {
	switch codec {
	case records.Gzip:
		w := gzip.NewWriter(nil)
		return func(buf, src []byte) ([]byte, error) {
			out := bytes.NewBuffer(buf[:0])
			w.Reset(out)
			_, err := w.Write(src)
			return closed(w, out), err
		}
	case records.Snappy:
		return func(buf, src []byte) ([]byte, error) { return s2.EncodeSnappy(buf, src), nil }
	case records.LZ4:
		var c lz4.Compressor
		return func(buf, src []byte) ([]byte, error) {
			n, err := c.CompressBlock(src, buf)
			return buf[:n], err
		}
	case records.Zstd:
		e := must(zstd.NewWriter(nil, zstd.WithWindowSize(1<<20), zstd.WithEncoderCRC(false)))
		return func(buf, src []byte) ([]byte, error) { return e.EncodeAll(src, buf[:0]), nil }
	}
	return identity
}

func newDecompressor(codec records.Codec) transform {
	switch codec {
	case records.Gzip:
		var r gzip.Reader
		var in bytes.Reader
		return func(buf, src []byte) ([]byte, error) {
			in.Reset(src)
			n, err := 0, r.Reset(&in)
			for read := 0; err == nil; n += read {
				read, err = r.Read(buf[n:])
			}
			if err == io.EOF {
				err = nil
			}
			return buf[:n], err
		}
	case records.Snappy:
		return s2.Decode
	case records.LZ4:
		return func(buf, src []byte) ([]byte, error) {
			n, err := lz4.UncompressBlock(src, buf)
			return buf[:n], err
		}
	case records.Zstd:
		d := must(zstd.NewReader(nil))
		return func(buf, src []byte) ([]byte, error) { return d.DecodeAll(src, buf[:0]) }
	}
	return identity
}
