package kframe

import "encoding/binary"

// A shape caches the size of a struct and the length prefixes in it. Elements of an
// array often have the same lengths, and comparing them with the previous element's is
// much faster than parsing them.
type shape struct {
	steps *step // the first step of the struct, nil if there is no shape
	size  int
	words [8]word
	n     int // number of words in use
	// Learning shapes slows down irregular arrays, so it backs off exponentially while
	// they fail to match. wait is the number of structs to skip before the next attempt.
	wait, backoff int
}

// A word compares up to 8 bytes.
type word struct {
	offset     int // in the struct
	want, mask uint64
}

const maxBackoff = 4096

// skipAll is like the function skipAll.
func (sh *shape) skipAll(steps []step, b []byte, i, n int) (next, left int) {
	if sh.steps != &steps[0] {
		sh.steps, sh.n, sh.wait, sh.backoff = &steps[0], 0, 0, 0
	}
	for n > 0 {
		if sh.n > 0 {
			i, n = sh.skipSame(b, i, n)
			if n == 0 {
				break
			}
		}
		end := i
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

// skipSame skips the structs that have the same shape.
func (sh *shape) skipSame(b []byte, i, n int) (next, left int) {
	words, size := sh.words[:sh.n], sh.size
	for ; n > 0 && len(b)-i >= size+8; n-- {
		var differ uint64
		for k := range words {
			w := &words[k]
			at := i + w.offset
			differ |= (binary.LittleEndian.Uint64(b[at:at+8:at+8]) ^ w.want) & w.mask
		}
		if differ != 0 {
			break
		}
		i += size
		sh.backoff = 0
	}
	return i, n
}

// learn skips a struct and keeps its shape, unless it has arrays with lengths in them.
func (sh *shape) learn(steps []step, b []byte, start int) (next int) {
	sh.n = 0
	isUsable := true
	i := start
	for k := range steps {
		s := &steps[k]
		from := i + s.skip
		i = s.pass(b, i)
		if i < 0 {
			sh.n = 0
			return -1
		}
		width := 0
		switch s.kind {
		case fixed:
			continue
		case short:
			width = 2
		case long, classicArray:
			width = 4
		case nullable, taggedNull:
			width = 1
		default:
			for width = 1; b[from+width-1] >= 0x80; width++ {
			}
		}
		hasLengths := (s.kind == section || s.body != nil) && i > from+width
		isUsable = isUsable && !hasLengths && sh.add(b[start:], from-start, width)
	}
	sh.size = i - start
	if !isUsable {
		sh.n = 0
	}
	sh.backoff = min(2*sh.backoff+1, maxBackoff)
	if sh.backoff > 3 {
		sh.wait = sh.backoff
	}
	return i
}

// add adds the width bytes of a length at the given offset of the struct in b. It
// returns false if there is no space for it.
func (sh *shape) add(b []byte, offset, width int) bool {
	for ; width > 0; width, offset = width-1, offset+1 {
		if sh.n == 0 || offset-sh.words[sh.n-1].offset >= 8 {
			if sh.n == len(sh.words) || len(b)-offset < 8 {
				return false
			}
			sh.words[sh.n] = word{offset: offset}
			sh.n++
		}
		w := &sh.words[sh.n-1]
		w.mask |= 0xff << (8 * (offset - w.offset))
		w.want = binary.LittleEndian.Uint64(b[w.offset:]) & w.mask
	}
	return true
}
