package records

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/klauspost/compress/snappy"
)

// Kafka's Java clients write snappy data as a stream. It starts with snappyMark and
// two version numbers. Then it has blocks, each with a length prefix. Another
// stream may follow.
var snappyMark = []byte{0x82, 'S', 'N', 'A', 'P', 'P', 'Y', 0}

const (
	snappyHeaderSize = 16
	snappyLengthSize = 4
	// maxSnappyRatio is above the best possible ratio, which is 64 bytes from 3.
	maxSnappyRatio = 22
)

// unsnappy decompresses a single snappy block, or streams as Java writes them.
func (d *decompressor) unsnappy(src []byte) ([]byte, error) {
	s := d.sizedOutput()
	if !bytes.HasPrefix(src, snappyMark) {
		size, err := snappySize(src, d.limit)
		if err != nil {
			return nil, err
		}
		return snappy.Decode(s.reserve(size), src)
	}

	for pos := 0; !d.isSnappyEnd(src[pos:]); {
		if len(src)-pos < snappyHeaderSize {
			return nil, errors.New("stream header is truncated")
		}
		// Java takes a header whose mark only starts correctly for the end, but skips
		// it if asked for more data.
		if !bytes.HasPrefix(src[pos:], snappyMark) && d.canStop(s.buf) {
			break
		}

		var err error
		if pos, err = d.appendSnappyStream(s, src, pos+snappyHeaderSize); err != nil {
			return nil, err
		}
	}
	return s.result(), nil
}

// isSnappyEnd reports whether no block follows. Java ignores an incomplete length.
func (d *decompressor) isSnappyEnd(rest []byte) bool {
	return len(rest) == 0 || !d.strict && len(rest) < snappyLengthSize
}

// appendSnappyStream appends the content of the blocks from src[start] up to the next
// header or the end, and returns that position.
func (d *decompressor) appendSnappyStream(s *scratch, src []byte, start int) (end int, err error) {
	// Each block starts with its decompressed size. Add them up first, so that all
	// blocks can be decompressed into one buffer. A record can span two blocks.
	total := len(s.buf)
	for end = start; !d.isSnappyEnd(src[end:]); {
		if !d.strict && bytes.HasPrefix(src[end:], snappyMark[:snappyLengthSize]) {
			break
		}

		block, next, err := snappyBlock(src, end)
		if err != nil {
			return 0, err
		}
		size, err := snappySize(block, d.limit-total)
		if err != nil {
			return 0, err
		}
		total += size
		end = next
	}

	for pos := start; pos < end; {
		block, next, _ := snappyBlock(src, pos) // the first loop has checked it
		decoded, err := snappy.Decode(s.reserve(total-len(s.buf)), block)
		if err != nil {
			return 0, fmt.Errorf("block at byte %d: %w", pos, err)
		}
		s.commit(len(decoded))
		pos = next
	}
	return end, nil
}

// snappyBlock returns the block at pos of a stream, and the position of the
// next one.
func snappyBlock(src []byte, pos int) (block []byte, next int, err error) {
	if len(src)-pos < snappyLengthSize {
		return nil, 0, fmt.Errorf("block length at byte %d is truncated", pos)
	}

	length := int32(binary.BigEndian.Uint32(src[pos:]))
	start := pos + snappyLengthSize
	if length < 0 || int(length) > len(src)-start {
		return nil, 0, fmt.Errorf("block at byte %d has length %d, but %d bytes are left", pos, length, len(src)-start)
	}
	next = start + int(length)
	return src[start:next], next, nil
}

// snappySize returns the decompressed size at the start of the block. It
// returns an error if the size is impossible or above the limit.
func snappySize(block []byte, limit int) (int, error) {
	size, err := snappy.DecodedLen(block)
	if err != nil {
		return 0, err
	}
	if size > limit {
		return 0, ErrSizeLimit
	}
	if size/maxSnappyRatio > len(block) {
		return 0, fmt.Errorf("block of %d bytes cannot decompress to %d", len(block), size)
	}
	return size, nil
}
