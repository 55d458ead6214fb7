package records

import (
	"bytes"
	"slices"
	"sync"
)

// A scratch is a pooled buffer for output of unknown size. Its spare capacity holds
// data of earlier batches, so buf may leave only through the method result.
type scratch struct{ buf []byte }

// maxScratch is the capacity of the largest buffer that is pooled.
const maxScratch = 4 << 20

var scratches = sync.Pool{New: func() any { return &scratch{buf: []byte{}} }}

// newScratch returns an empty scratch, which the caller must release.
func newScratch() *scratch { return scratches.Get().(*scratch) }

func (s *scratch) release() {
	if cap(s.buf) <= maxScratch {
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

// result returns the content of buf in memory that is never reused.
func (s *scratch) result() []byte {
	if len(s.buf) > maxScratch && len(s.buf) >= cap(s.buf)/2 {
		return slices.Clip(s.buf) // too large for the pool, and a copy would save little
	}
	return bytes.Clone(s.buf)
}

// commit extends buf by the first n reserved bytes.
func (s *scratch) commit(n int) { s.buf = s.buf[:len(s.buf)+n] }
