package records

import (
	"bytes"
	"slices"
	"sync"
)

// A scratch receives decompressed data. Its spare capacity holds data of earlier
// batches, so buf may leave only through the method result.
type scratch struct {
	buf      []byte
	isPooled bool // shared by all goroutines, in turn
}

// maxScratch is the capacity of the largest buffer that is pooled.
const maxScratch = 4 << 20

var scratches = sync.Pool{New: func() any { return &scratch{buf: []byte{}, isPooled: true} }}

func (s *scratch) release() {
	if s.isPooled && cap(s.buf) <= maxScratch {
		s.buf = s.buf[:0]
		scratches.Put(s)
	}
}

// reserve returns the n bytes that follow buf. The result has no spare capacity, so
// a decoder behaves the same however large earlier batches were.
func (s *scratch) reserve(n int) []byte {
	used := len(s.buf)
	if n > cap(s.buf)-used {
		s.buf = append(make([]byte, 0, used+max(n, used)), s.buf...)
	}
	return s.buf[used : used+n : used+n]
}

// result returns the content of buf in memory that no other goroutine will get.
func (s *scratch) result() []byte {
	// The pool drops a large buffer, and a copy saves little if it is mostly full.
	isDropped := len(s.buf) > maxScratch && len(s.buf) >= cap(s.buf)/2
	if !s.isPooled || isDropped {
		return slices.Clip(s.buf)
	}
	return bytes.Clone(s.buf)
}

// commit extends buf by the first n reserved bytes.
func (s *scratch) commit(n int) { s.buf = s.buf[:len(s.buf)+n] }
