package kframe

import "encoding/binary"

// A shape speeds up skipping the elements of an array. The size of an element depends only
// on its prefixes: the lengths, counts and null markers in it. Neighbors often have the same
// prefixes, and comparing them is much faster than parsing them. Take this partition of a
// MetadataResponse v0:
//
//	offset  0              10           14       22           26       30
//	        three numbers  00 00 00 02  two IDs  00 00 00 01  one ID
//
// Its shape has the size 30, and a word for each count:
//
//	{offset: 10, mask: 0xffffffff, want: 0x02000000}
//	{offset: 22, mask: 0xffffffff, want: 0x01000000}
//
// Any partition that matches both words also has 30 bytes.
type shape struct {
	first *step // the first step of an element, which identifies the array; nil at the start

	size     int
	words    [8]word
	numWords int // 0 if no shape is known

	// Learning slows down irregular arrays, so it backs off while no shape matches.
	backoff int // 0, 1, 3, 7 and so on, with each shape learned since the last match
	wait    int // the number of elements to parse before learning again
}

// A word tests the prefixes within eight bytes, which are loaded in little-endian order.
type word struct {
	offset int    // from the start of the element
	mask   uint64 // selects the bytes that belong to prefixes
	want   uint64 // their value
}

const wordSize = 8

const (
	freeBackoff = 3 // up to this backoff, learning does not wait
	maxBackoff  = 4096
)

// skipAll skips up to n elements at b[i], each of which consists of steps. It returns the
// offset after them, and how many are left because the input ends or is invalid.
func (sh *shape) skipAll(steps []step, b []byte, i, n int) (next, left int) {
	if sh.first != &steps[0] { // the shape is that of another array
		sh.first, sh.numWords = &steps[0], 0
		sh.wait, sh.backoff = 0, 0
	}

	for n > 0 {
		if sh.numWords > 0 {
			i, n = sh.skipMatching(b, i, n)
			if n == 0 {
				break
			}
		}

		// This element does not match, so it must be parsed.
		var end int
		if sh.wait > 0 {
			sh.wait--
			end = skip(steps, b, i)
		} else {
			end = sh.learn(steps, b, i)
		}
		if end < 0 {
			break
		}
		i = end
		n--
	}
	return i, n
}

// skipMatching is like skipAll, but stops at the first element with another shape. It also
// stops near the end of b, because a word can extend beyond its element.
func (sh *shape) skipMatching(b []byte, i, n int) (next, left int) {
	words, size := sh.words[:sh.numWords], sh.size
	for ; n > 0 && len(b)-i >= size+wordSize; n-- {
		var differ uint64
		for k := range words {
			w := &words[k]
			at := i + w.offset
			got := binary.LittleEndian.Uint64(b[at : at+wordSize : at+wordSize])
			differ |= (got ^ w.want) & w.mask
		}
		if differ != 0 {
			break
		}

		i += size
		sh.backoff = 0
	}
	return i, n
}

// learn parses the element at b[start] and replaces the shape with its own, or with none
// if words cannot describe it. It returns the offset after the element, or -1 if the input
// ends or is invalid.
func (sh *shape) learn(steps []step, b []byte, start int) (next int) {
	sh.numWords = 0
	isUsable := true

	i := start
	for k := range steps {
		s := &steps[k]
		prefixAt := i + s.skip
		i = s.pass(b, i)
		if i < 0 {
			sh.numWords = 0
			return -1
		}
		if s.kind == fixed || !isUsable {
			continue
		}

		// Nested elements and tagged fields have prefixes that this loop does not see.
		width := prefixWidth(s.kind, b, prefixAt)
		hidesPrefixes := (s.kind == section || s.body != nil) && i > prefixAt+width
		isUsable = !hidesPrefixes && sh.addPrefix(b[start:], prefixAt-start, width)
	}

	sh.size = i - start
	if !isUsable {
		sh.numWords = 0
	}
	sh.backOff()
	return i
}

// backOff counts a new shape as useless, until a match in skipMatching proves otherwise.
func (sh *shape) backOff() {
	sh.backoff = min(2*sh.backoff+1, maxBackoff)
	if sh.backoff > freeBackoff {
		sh.wait = sh.backoff
	}
}

// prefixWidth returns the size of the prefix at b[at], which must be complete.
func prefixWidth(k kind, b []byte, at int) int {
	switch k {
	case nullable, taggedNull:
		return 1
	case length16:
		return 2
	case length32, classicArray:
		return 4
	}

	width := 1 // of a varint
	for b[at+width-1] >= 0x80 {
		width++
	}
	return width
}

// addPrefix adds element[offset:offset+width] to the bytes that must match. Prefixes must
// be added in order. It returns false if the words run out, or if one would extend beyond
// the input.
func (sh *shape) addPrefix(element []byte, offset, width int) bool {
	for at := offset; at < offset+width; at++ {
		if sh.numWords == 0 || at-sh.words[sh.numWords-1].offset >= wordSize { // no word covers it
			if sh.numWords == len(sh.words) || len(element)-at < wordSize {
				return false
			}
			sh.words[sh.numWords] = word{offset: at}
			sh.numWords++
		}

		w := &sh.words[sh.numWords-1]
		w.mask |= 0xff << (8 * (at - w.offset))
		w.want = binary.LittleEndian.Uint64(element[w.offset:]) & w.mask
	}
	return true
}
