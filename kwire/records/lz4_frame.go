package records

import (
	"encoding/binary"
	"fmt"
	"io"

	"github.com/pierrec/lz4/v4"
)

// An LZ4 frame is a header, blocks with a length prefix, a zero length as the end
// mark, and an optional checksum of the content. The header is the magic number, a
// descriptor (flags, block size and optional content size) and a one-byte checksum
// of the descriptor. This frame holds "plum" without compression:
//
//	04 22 4d 18  60     40      82        04 00 00 80      70 6c 75 6d  00 00 00 00
//	magic        flags  64 KiB  checksum  4 bytes, stored  the block    end mark
//
// This file parses frames itself and uses the library only for blocks, because lz4.Reader
// rejects frames that Kafka reads, and reads some that Kafka rejects.
const (
	lz4Magic         = "\x04\x22\x4d\x18"
	lz4MinHeaderSize = 7
	lz4Stored        = 1 << 31 // in a block length: the block is not compressed
)

// The flags of a frame descriptor.
const (
	lz4ContentChecksum = 1 << 2
	lz4ContentSize     = 1 << 3
	lz4BlockChecksums  = 1 << 4
	lz4Independent     = 1 << 5
	lz4Version1        = 1 << 6

	lz4Options = lz4ContentChecksum | lz4ContentSize | lz4BlockChecksums | lz4Independent
)

// An lz4Frame iterates over the blocks of a frame.
type lz4Frame struct {
	flags               byte
	maxBlock            int    // largest size of a block, before and after decompression
	rest                []byte // unread input
	lastBlockHadNoBytes bool   // the length of the last block was 0, with the flag lz4Stored
}

// openLZ4 parses the frame header at the start of src. In messages of magic 0 the
// header checksum must be ignored; see setLegacyLZ4Checksum.
func openLZ4(src []byte, ignoreChecksum bool) (lz4Frame, error) {
	if len(src) < lz4MinHeaderSize {
		return lz4Frame{}, io.ErrUnexpectedEOF
	}
	if string(src[:len(lz4Magic)]) != lz4Magic {
		return lz4Frame{}, lz4.ErrInvalidFrame
	}

	flags, sizeCode := src[4], src[5]
	if flags&^lz4Options != lz4Version1 {
		return lz4Frame{}, fmt.Errorf("unsupported frame flags %#02x", flags)
	}
	maxBlock := lz4BlockSize(sizeCode)
	if maxBlock == 0 {
		return lz4Frame{}, lz4.ErrOptionInvalidBlockSize
	}

	size := lz4MinHeaderSize
	if flags&lz4ContentSize != 0 {
		size += 8 // Kafka does not verify it, so logs may hold any value
	}
	if len(src) < size {
		return lz4Frame{}, io.ErrUnexpectedEOF
	}
	if !ignoreChecksum && src[size-1] != lz4HeaderChecksum(src[len(lz4Magic):size-1]) {
		return lz4Frame{}, lz4.ErrInvalidHeaderChecksum
	}
	return lz4Frame{flags: flags, maxBlock: maxBlock, rest: src[size:]}, nil
}

// lz4BlockSize returns the block size for a code in the descriptor, or 0 if it is invalid.
func lz4BlockSize(code byte) int {
	switch code {
	case 0x40:
		return 64 << 10
	case 0x50:
		return 256 << 10
	case 0x60:
		return 1 << 20
	case 0x70:
		return 4 << 20
	}
	return 0
}

// next returns the next block, or io.EOF at the end mark. A stored block is not compressed.
func (f *lz4Frame) next() (block []byte, isStored bool, err error) {
	if f.lastBlockHadNoBytes && len(f.rest) == 0 {
		return nil, false, io.EOF // Kafka accepts an empty block as the end mark
	}

	prefix, err := f.uint32()
	if err != nil {
		return nil, false, err
	}
	size := int(prefix &^ lz4Stored)
	switch {
	case prefix == 0:
		return nil, false, io.EOF
	case size > f.maxBlock:
		return nil, false, fmt.Errorf("block of %d bytes exceeds the frame's block size of %d", size, f.maxBlock)
	case size > len(f.rest):
		return nil, false, io.ErrUnexpectedEOF
	}

	block, f.rest = f.rest[:size:size], f.rest[size:]
	f.lastBlockHadNoBytes = size == 0
	return block, prefix&lz4Stored != 0, f.verify(lz4BlockChecksums, block, lz4.ErrInvalidBlockChecksum)
}

// verify reads the checksum of data if the frame has the given flag, and returns
// mismatch if it is wrong.
func (f *lz4Frame) verify(flag byte, data []byte, mismatch error) error {
	if f.flags&flag == 0 {
		return nil
	}
	sum, err := f.uint32()
	if err == nil && sum != xxh32(data) {
		return mismatch
	}
	return err
}

func (f *lz4Frame) uint32() (uint32, error) {
	if len(f.rest) < 4 {
		return 0, io.ErrUnexpectedEOF
	}
	n := binary.LittleEndian.Uint32(f.rest)
	f.rest = f.rest[4:]
	return n, nil
}

// setLegacyLZ4Checksum sets the header checksum for a message of magic 0. Early
// Kafka clients mistakenly hashed the magic number too, and brokers came to expect
// that. The frame must not have a content size.
func setLegacyLZ4Checksum(frame []byte) {
	frame[lz4MinHeaderSize-1] = lz4HeaderChecksum(frame[:lz4MinHeaderSize-1])
}

func lz4HeaderChecksum(b []byte) byte { return byte(xxh32(b) >> 8) }
