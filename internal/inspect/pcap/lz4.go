package pcap

import (
	"bufio"
	"encoding/binary"

	"github.com/pierrec/lz4/v4"
)

// The flags in an LZ4 frame header that add optional fields.
const (
	lz4ContentChecksum = 1 << 2
	lz4ContentSize     = 1 << 3
	lz4BlockChecksum   = 1 << 4
)

// lz4Frames passes on the compressed bytes of a sequence of LZ4 frames, and fails at a frame
// of the legacy format, on which lz4.Reader recurses without bound.
type lz4Frames struct {
	src       *bufio.Reader
	inFrame   bool  // the next part is a block or the trailer
	flags     byte  // of that frame
	remaining int64 // of the current part: a header, a block or a trailer
}

func (f *lz4Frames) Read(p []byte) (int, error) {
	if f.remaining == 0 {
		if err := f.nextPart(); err != nil {
			return 0, err
		}
	}

	n, err := f.src.Read(p[:min(int64(len(p)), f.remaining)])
	f.remaining -= int64(n)
	return n, noEOF(err)
}

// nextPart measures the next part. It returns io.EOF only between frames.
func (f *lz4Frames) nextPart() error {
	if !f.inFrame {
		return f.startFrame()
	}

	const prefixSize, uncompressed = 4, 1 << 31
	prefix, err := f.src.Peek(prefixSize)
	if err != nil {
		return noEOF(err)
	}

	if length := binary.LittleEndian.Uint32(prefix); length != 0 {
		f.remaining = prefixSize + int64(length&^uncompressed) + f.optional(lz4BlockChecksum, 4)
		return nil
	}
	f.remaining = prefixSize + f.optional(lz4ContentChecksum, 4)
	f.inFrame = false
	return nil
}

func (f *lz4Frames) startFrame() error {
	if err := skipSkippableFrames(f.src); err != nil {
		return err
	}

	const minHeaderSize = 7
	header, err := f.src.Peek(minHeaderSize)
	switch {
	case len(header) == 0:
		return err
	case err != nil:
		return noEOF(err)
	case string(header[:len(lz4Magic)]) != lz4Magic:
		return lz4.ErrInvalidFrame
	}

	f.inFrame, f.flags = true, header[len(lz4Magic)]
	f.remaining = minHeaderSize + f.optional(lz4ContentSize, 8)
	return nil
}

// optional returns size if the frame has the flag, and 0 otherwise.
func (f *lz4Frames) optional(flag byte, size int64) int64 {
	if f.flags&flag == 0 {
		return 0
	}
	return size
}
