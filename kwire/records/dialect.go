package records

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
)

// checkDialect returns an error if src is outside the dialect of its codec that brokers
// accept: it uses a feature that this package can decompress but Kafka cannot. src must
// have been decompressed successfully.
func checkDialect(codec Codec, src []byte) error {
	switch codec {
	case LZ4:
		return checkLZ4(src)
	case Snappy:
		return checkSnappy(src)
	}
	return nil
}

// errAfterEmptyBlock means that Kafka may see only part of the records.
var errAfterEmptyBlock = errors.New("data follows an empty block, which brokers can mistake for the end")

func checkLZ4(src []byte) error {
	f, err := openLZ4(src, false)
	if err != nil {
		return err
	}
	if f.flags&lz4Independent == 0 {
		return errors.New("brokers do not support linked blocks")
	}

	sawEmpty := false
	for {
		block, isStored, err := f.next()
		switch {
		case errors.Is(err, io.EOF):
			return nil
		case err != nil:
			return err
		case len(block) == 0, !isStored && string(block) == "\x00":
			sawEmpty = true
		case sawEmpty:
			return errAfterEmptyBlock
		case !isStored && !endsInLiterals(block, f.maxBlock):
			return errors.New("a match is too close to the end of its block")
		}
	}
}

// endsInLiterals reports whether a compressed LZ4 block keeps the margins that the
// reference decoder requires after the last match. A block is a series of sequences:
// a token with two lengths, literals and, except in the last one, a match offset.
func endsInLiterals(block []byte, maxBlock int) bool {
	const (
		lastLiterals = 5  // required after the last match
		matchMargin  = 12 // no match starts this close to the end of the buffer
	)

	for size := 0; len(block) > 0; {
		token := block[0]
		literals, rest := lz4Length(token>>4, block[1:])
		if literals+2 > len(rest) {
			return literals == len(rest) && (size == 0 || literals >= lastLiterals)
		}

		if size+literals > maxBlock-matchMargin {
			return false
		}
		match, rest := lz4Length(token&0x0f, rest[literals+2:])
		size += literals + lz4MinMatch + match
		block = rest
	}
	return false
}

func checkSnappy(src []byte) error {
	if !bytes.HasPrefix(src, snappyMark) {
		return checkSnappyBlock(src)
	}
	if version := int32(binary.BigEndian.Uint32(src[len(snappyMark):])); version < 1 {
		return fmt.Errorf("brokers do not support stream version %d", version)
	}

	for pos := snappyHeaderSize; pos < len(src); {
		block, next, err := snappyBlock(src, pos)
		if err != nil {
			return err
		}
		if err := checkSnappyBlock(block); err != nil {
			return err
		}
		pos = next
	}
	return nil
}

// checkSnappyBlock rejects S2, the superset of snappy that the library decodes. S2
// adds one element: a short copy with offset 0, which repeats the previous offset.
func checkSnappyBlock(block []byte) error {
	const literal, copy1, copy2, copy4 = 0, 1, 2, 3
	_, pos := binary.Uvarint(block)
	for pos+1 < len(block) {
		switch tag := block[pos]; tag & 3 {
		case literal:
			pos += snappyLiteralSize(block[pos:])
		case copy1:
			if tag>>5 == 0 && block[pos+1] == 0 {
				return errors.New("brokers do not support the S2 extension")
			}
			pos += 2
		case copy2:
			pos += 3
		case copy4:
			pos += 5
		}
	}
	return nil
}

// snappyLiteralSize returns the encoded size of the literal at the start of src.
func snappyLiteralSize(src []byte) int {
	const maxInline = 59 // larger values give the number of length bytes
	n := int(src[0] >> 2)
	if n <= maxInline {
		return 2 + n
	}

	var length [4]byte
	width := copy(length[:n-maxInline], src[1:])
	return 2 + width + int(min(binary.LittleEndian.Uint32(length[:]), uint32(len(src))))
}
