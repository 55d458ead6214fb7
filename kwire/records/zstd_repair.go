package records

import (
	"encoding/binary"

	"github.com/klauspost/compress/zstd"
)

// repairZstd rewrites the frames in src so that the library reads them despite these faults:
//
//   - After one complete frame, the data ends early or is not a frame.
//   - A frame declares a window that is too large.
//   - An empty block has the wrong type.
//   - The content size is wrong, and the last block is empty.
//
// Java's streaming decoder tolerates only some cases of each. It rejects text after a frame,
// an empty block of the reserved type, and a window of 1 GiB without a content size, for
// example, which the repair accepts too. Strict reading, as in CheckProduce, never repairs.
//
// repairZstd returns nil if the first frame is incomplete.
func repairZstd(src []byte) []byte {
	out := make([]byte, 0, len(src))
	for isFirst := true; len(src) > 0; isFirst = false {
		var isComplete bool
		out, src, isComplete = appendRepairedFrame(out, src)
		if !isComplete && isFirst {
			return nil
		}
	}
	return out
}

// appendRepairedFrame appends the frame at the start of src to out. If the frame is
// incomplete, it appends the usable part and rest is empty.
func appendRepairedFrame(out, src []byte) (_, rest []byte, isComplete bool) {
	const checksumSize = 4
	var h zstd.Header
	blocks, err := h.DecodeAndStrip(src)
	switch {
	case err != nil, h.DictionaryID != 0, h.Skippable && int64(h.SkippableSize) > int64(len(blocks)):
		return out, nil, false
	case h.Skippable:
		return out, blocks[h.SkippableSize:], true
	}

	var last zstdBlock
	for rest = blocks; !last.isLast && len(rest) >= zstdBlockHeaderSize; {
		last, rest = nextZstdBlock(rest)
	}
	blocks = blocks[:len(blocks)-len(rest)]

	isComplete = last.isLast && !last.isTruncated && (!h.HasCheckSum || len(rest) >= checksumSize)
	h.HasFCS = h.HasFCS && isComplete && len(last.data) > 0
	h.HasCheckSum = h.HasCheckSum && isComplete
	out = appendRepairedBlocks(appendZstdHeader(out, &h), blocks)

	switch {
	case !isComplete:
		return out, nil, false
	case h.HasCheckSum:
		return append(out, rest[:checksumSize]...), rest[checksumSize:], true
	}
	return out, rest, true
}

// appendZstdHeader appends a frame header with the content size and the checksum flag
// of h, and a window of maxZstdWindow.
func appendZstdHeader(out []byte, h *zstd.Header) []byte {
	const (
		magic       = "\x28\xb5\x2f\xfd"
		hasChecksum = 1 << 2
		hasLongSize = 3 << 6
		window      = (27 - 10) << 3 // the exponent of 1 KiB << n
	)

	out = append(out, magic...)
	var flags byte
	if h.HasCheckSum {
		flags = hasChecksum
	}
	if !h.HasFCS {
		return append(out, flags, window)
	}
	return binary.LittleEndian.AppendUint64(append(out, flags|hasLongSize, window), h.FrameContentSize)
}

// appendRepairedBlocks appends the blocks in src that have content, and an empty last
// block. Of truncated blocks, only a raw one has content.
func appendRepairedBlocks(out, src []byte) []byte {
	for len(src) > 0 {
		var b zstdBlock
		b, src = nextZstdBlock(src)
		if b.kind == zstdRaw {
			b.size = len(b.data)
		} else if b.isTruncated {
			break
		}

		if b.size > 0 {
			header := b.size<<3 | b.kind<<1
			out = append(append(out, byte(header), byte(header>>8), byte(header>>16)), b.data...)
		}
	}
	return append(out, 1, 0, 0)
}
