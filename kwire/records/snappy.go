package records

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/klauspost/compress/snappy"
)

// Kafka's Java clients write snappy data as a stream. It starts with snappyMark and
// two version numbers. Then it has blocks, each with a length prefix of 4 bytes.
var snappyMark = []byte{0x82, 'S', 'N', 'A', 'P', 'P', 'Y', 0}

const (
	snappyHeaderSize = 16
	// maxSnappyRatio is above the best possible ratio, which is 64 bytes from 3.
	maxSnappyRatio = 22
)

// unsnappy decompresses a single snappy block, or a stream as Java writes it.
func unsnappy(src []byte, limit int) ([]byte, error) {
	if !bytes.HasPrefix(src, snappyMark) {
		size, err := snappySize(src, limit)
		if err != nil {
			return nil, err
		}
		return snappy.Decode(make([]byte, size), src)
	}
	if len(src) < snappyHeaderSize {
		return nil, errors.New("stream header is truncated")
	}
	// Each block starts with its decompressed size. Add them up first, so that all
	// blocks can be decompressed into one buffer. A record can span two blocks.
	total := 0
	for pos := snappyHeaderSize; pos < len(src); {
		block, next, err := snappyBlock(src, pos)
		if err != nil {
			return nil, err
		}
		size, err := snappySize(block, limit-total)
		if err != nil {
			return nil, err
		}
		total += size
		pos = next
	}
	out := make([]byte, total)
	done := 0
	for pos := snappyHeaderSize; pos < len(src); {
		block, next, _ := snappyBlock(src, pos) // the first loop has checked it
		decoded, err := snappy.Decode(out[done:], block)
		if err != nil {
			return nil, fmt.Errorf("block at byte %d: %w", pos, err)
		}
		done += len(decoded)
		pos = next
	}
	return out, nil
}

// snappyBlock returns the block at pos of a stream, and the position of the
// next one.
func snappyBlock(src []byte, pos int) (block []byte, next int, err error) {
	if len(src)-pos < 4 {
		return nil, 0, fmt.Errorf("block length at byte %d is truncated", pos)
	}
	length := int32(binary.BigEndian.Uint32(src[pos:]))
	start := pos + 4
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
