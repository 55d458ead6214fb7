package pcap

import (
	"bufio"
	"encoding/binary"
	"errors"
	"io"

	"github.com/pierrec/lz4/v4"
)

// An lz4Reader decompresses a sequence of LZ4 frames.
//
// Depending on its version, lz4.Reader stops after the first frame, takes a
// truncated frame for a complete one, returns stale data for an empty block, or
// recurses without bound on legacy frames. So it only ever sees an [lz4Frame].
type lz4Reader struct {
	src   *bufio.Reader
	frame *lz4.Reader // nil between frames
}

func (r *lz4Reader) Read(p []byte) (int, error) {
	for {
		if r.frame == nil {
			frame, err := openLZ4Frame(r.src)
			if err != nil {
				return 0, err
			}
			r.frame = lz4.NewReader(frame)
		}

		n, err := r.frame.Read(p)
		if !errors.Is(err, io.EOF) {
			return n, err
		}

		// Reset recycles the buffers but keeps the history, so the reader is not reused.
		r.frame.Reset(nil)
		r.frame = nil
		if n > 0 {
			return n, nil
		}
	}
}

// The flags in an LZ4 frame header that add optional fields.
const (
	lz4ContentChecksum = 1 << 2
	lz4ContentSize     = 1 << 3
	lz4BlockChecksum   = 1 << 4
)

// An lz4Frame reads the compressed bytes of exactly one frame, without its empty
// blocks. It returns [io.EOF] only at the end of the frame.
type lz4Frame struct {
	src       *bufio.Reader
	flags     byte
	remaining int64 // of the current part: the header, a block or the trailer
	inTrailer bool
}

// openLZ4Frame returns the next frame, or [io.EOF] at the end of src.
func openLZ4Frame(src *bufio.Reader) (*lz4Frame, error) {
	if err := skipSkippableFrames(src); err != nil {
		return nil, err
	}

	const minHeaderSize = 7
	header, err := src.Peek(minHeaderSize)
	switch {
	case len(header) == 0:
		return nil, err
	case err != nil:
		return nil, noEOF(err)
	case string(header[:len(lz4Magic)]) != lz4Magic:
		return nil, lz4.ErrInvalidFrame
	}

	f := &lz4Frame{src: src, flags: header[len(lz4Magic)]}
	f.remaining = minHeaderSize + f.optional(lz4ContentSize, 8)
	return f, nil
}

func (f *lz4Frame) Read(p []byte) (int, error) {
	for f.remaining == 0 {
		if f.inTrailer {
			return 0, io.EOF
		}
		if err := f.nextPart(); err != nil {
			return 0, noEOF(err)
		}
	}

	n, err := f.src.Read(p[:min(int64(len(p)), f.remaining)])
	f.remaining -= int64(n)
	return n, noEOF(err)
}

// nextPart starts the next block or the trailer, or skips an empty block.
func (f *lz4Frame) nextPart() error {
	const prefixSize, uncompressed = 4, 1 << 31
	prefix, err := f.src.Peek(prefixSize)
	if err != nil {
		return err
	}

	length := binary.LittleEndian.Uint32(prefix)
	blockSize := prefixSize + int64(length&^uncompressed) + f.optional(lz4BlockChecksum, 4)
	switch length {
	case 0:
		f.remaining = prefixSize + f.optional(lz4ContentChecksum, 4)
		f.inTrailer = true
	case uncompressed, 1: // one compressed byte has no room for content
		_, err = f.src.Discard(int(blockSize))
	default:
		f.remaining = blockSize
	}
	return err
}

// optional returns size if the frame has the flag, and 0 otherwise.
func (f *lz4Frame) optional(flag byte, size int64) int64 {
	if f.flags&flag == 0 {
		return 0
	}
	return size
}
