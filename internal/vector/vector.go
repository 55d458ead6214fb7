// Package vector collects the buffers of a message that is encoded without
// copying its large bytes fields.
package vector

import "bytes"

// A State holds the buffers of a message. They alternate between large fields
// and parts of scratch, which contains everything else.
type State struct {
	buffers [][]byte
	scratch []byte
	kept    int // size of the header at the start of scratch
	cut     int // number of bytes of scratch that are already in buffers
	fields  int // total size of the large fields
	wasted  int // consecutive messages that did not need a large scratch
}

// MinField is the smallest size of a bytes field that gets its own buffer.
// Copying smaller fields is faster.
const MinField = 512

// Begin returns the buffer to which a message must be appended. It starts with
// the header that was passed to Keep, if any.
func (s *State) Begin() []byte {
	s.buffers, s.cut, s.fields = s.buffers[:0], 0, 0
	return s.scratch[:s.kept]
}

// Header returns an empty buffer for the header.
func (s *State) Header() []byte { return s.scratch[:0] }

// Keep stores a header, which Begin puts before the next message.
func (s *State) Keep(b []byte) { s.scratch, s.kept = b, len(b) }

// Refer adds a large field; b holds everything encoded before it. Inlining Refer
// would bloat every loop over a bytes field.
//
//go:noinline
func (s *State) Refer(b, data []byte) {
	s.flush(b)
	s.buffers = append(s.buffers, data)
	s.fields += len(data)
}

// flush adds a buffer with the new bytes at the end of b. The buffer remains
// valid if b is reallocated.
func (s *State) flush(b []byte) {
	if len(b) > s.cut {
		s.buffers = append(s.buffers, b[s.cut:len(b):len(b)])
		s.cut = len(b)
	}
}

// Kept returns the size of the header that was passed to Keep.
func (s *State) Kept() int { return s.kept }

// ReferencedBytes returns the number of bytes that are referenced instead of copied.
func (s *State) ReferencedBytes() int { return s.fields }

// Len returns the size of the message that End has returned, including its
// header. Unlike kwire.Vector.Len, it counts the copied bytes too.
func (s *State) Len() int { return len(s.scratch) + s.fields }

// End returns the buffers of a message. The parameter b has everything except
// the large fields. The buffers are valid until the next call of Begin.
func (s *State) End(b []byte) [][]byte {
	s.flush(b)
	s.scratch, s.kept = b, 0
	return s.buffers
}

// Reclaim keeps b as scratch space when its message is no longer needed, whether
// or not encoding succeeded. b may be nil.
func (s *State) Reclaim(b []byte) {
	s.kept = 0
	if b != nil {
		s.scratch = b
	}
}

// Join is like End but copies the buffers to a new slice of the exact size.
func (s *State) Join(b []byte) []byte { return Concat(s.End(b), len(b)+s.fields) }

// Concat copies buffers to a new slice. The parameter size must be their total
// size.
func Concat(buffers [][]byte, size int) []byte {
	if len(buffers) > 1 {
		return bytes.Join(buffers, nil) // unlike make, it does not zero the memory first
	}

	whole := make([]byte, 0, size)
	for _, piece := range buffers {
		whole = append(whole, piece...)
	}
	return whole
}

// A pool keeps a scratch of more than maxKept bytes only until maxWasted messages in a row have not needed it.
const (
	maxKept   = 1 << 20
	maxWasted = 16
)

// Reset removes all references to fields, so that they can be garbage
// collected. It reports whether the State is worth keeping in a pool.
func (s *State) Reset() bool {
	clear(s.buffers)
	if s.wasted++; cap(s.scratch) <= maxKept || len(s.scratch) > cap(s.scratch)/4 {
		s.wasted = 0
	}
	return s.wasted < maxWasted
}

// IsUnchanged reports whether the message b has neither referred to a field nor outgrown the
// buffer from Begin. A State from a pool can then go back without Reclaim and Reset.
func (s *State) IsUnchanged(b []byte) bool {
	return s.fields == 0 && cap(b) == cap(s.scratch) && cap(b) <= maxKept
}
