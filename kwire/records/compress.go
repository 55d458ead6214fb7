package records

import (
	"fmt"
	"io"
	"slices"
	"sync"

	"github.com/klauspost/compress/gzip"
	"github.com/klauspost/compress/s2"
	"github.com/klauspost/compress/zstd"
	"github.com/pierrec/lz4/v4"
)

// A compressor compresses data with one codec at one level. The encoders are in
// pools that all compressors share.
type compressor struct {
	codec     Codec
	level     int
	legacyLZ4 bool // write the header checksum of magic 0; see setLegacyLZ4Checksum
}

// newCompressor returns an error if the codec or the level is invalid. Level 0
// is the default of the codec.
func newCompressor(codec Codec, level int) (compressor, error) {
	highest := 0
	switch codec {
	case None, Snappy:
	case Gzip, LZ4:
		highest = 9
	case Zstd:
		highest = 22
	default:
		return compressor{}, fmt.Errorf("records: %w: %v", ErrCodec, codec)
	}

	if level < 0 || level > highest {
		return compressor{}, fmt.Errorf("records: invalid compression level %d for %v, want 0 to %d",
			level, codec, highest)
	}
	return compressor{codec: codec, level: level}, nil
}

// compress compresses src and appends the result to dst.
func (c compressor) compress(dst, src []byte) ([]byte, error) {
	switch c.codec {
	case Gzip:
		return streamTo(dst, src, &gzipWriters[c.level], func() streamWriter {
			level := c.level
			if level == 0 {
				level = gzip.DefaultCompression
			}
			w, _ := gzip.NewWriterLevel(nil, level) // the level is valid
			return w
		})
	case Snappy:
		start := len(dst)
		dst = slices.Grow(dst, s2.MaxEncodedLen(len(src)))
		block := s2.EncodeSnappy(dst[start:cap(dst)], src)
		return dst[:start+len(block)], nil
	case LZ4:
		start := len(dst)
		dst, err := streamTo(dst, src, &lz4Writers[c.level], func() streamWriter { return newLZ4Writer(c.level) })
		if c.legacyLZ4 && err == nil {
			setLegacyLZ4Checksum(dst[start:])
		}
		return dst, err
	case Zstd:
		return encodeZstd(dst, src, zstdLevel(c.level)), nil
	}
	return append(dst, src...), nil
}

// A streamWriter is an encoder for gzip or LZ4.
type streamWriter interface {
	io.WriteCloser
	Reset(io.Writer)
}

// An encoder contains a streamWriter and its output. They are pooled together,
// because resetting the writer to another output would take as long as
// compressing a small batch.
type encoder struct {
	streamWriter
	out appendWriter
}

// An appendWriter appends everything that is written to it.
type appendWriter []byte

func (w *appendWriter) Write(p []byte) (int, error) {
	*w = append(*w, p...)
	return len(p), nil
}

// gzipWriters and lz4Writers have one pool for each level.
var (
	gzipWriters [10]sync.Pool
	lz4Writers  [10]sync.Pool
)

// streamTo compresses src with an encoder from the pool and appends the result
// to dst.
func streamTo(dst, src []byte, pool *sync.Pool, create func() streamWriter) ([]byte, error) {
	e, ok := pool.Get().(*encoder)
	if !ok {
		e = &encoder{streamWriter: create()}
	}
	defer pool.Put(e)

	e.out = dst
	defer func() { e.out = nil }()
	e.Reset(&e.out)

	if _, err := e.Write(src); err != nil {
		return dst, err
	}
	err := e.Close()
	return e.out, err
}

// newLZ4Writer returns an encoder that uses the same settings as Kafka's own
// clients: independent blocks of 64 KiB. The blocks have no checksums because
// the batch has one.
func newLZ4Writer(level int) *lz4.Writer {
	w := lz4.NewWriter(nil)
	speed := lz4.Fast
	if level > 0 {
		speed = lz4.Level1 << (level - 1)
	}

	if err := w.Apply(
		lz4.BlockSizeOption(lz4.Block64Kb),
		lz4.ChecksumOption(false),
		lz4.CompressionLevelOption(speed),
	); err != nil {
		panic(err) // the options are constants
	}
	return w
}

// zstdWindow is the window size of the encoder, which needs most of its memory.
// Few batches are larger.
const zstdWindow = 1 << 20

func newZstdEncoder(speed zstd.EncoderLevel) *zstd.Encoder {
	e, err := zstd.NewWriter(nil,
		zstd.WithEncoderConcurrency(1),
		zstd.WithEncoderLevel(speed),
		zstd.WithWindowSize(zstdWindow),
		zstd.WithZeroFrames(true),
		zstd.WithEncoderCRC(false), // the batch has its own checksum
	)
	if err != nil {
		panic(err) // the options are constants
	}
	return e
}

// zstdLevel returns the encoder's speed for a level from 0 to 22.
func zstdLevel(level int) zstd.EncoderLevel {
	if level == 0 {
		return zstd.SpeedDefault
	}
	// Newer versions of the library have speeds beyond those in zstdEncoders.
	return min(zstd.EncoderLevelFromZstd(level), zstd.SpeedBestCompression)
}
