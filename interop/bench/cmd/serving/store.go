//go:build unix

package main

import (
	"bytes"
	"syscall"
)

// filler stands in for record batches, which no subject looks into.
var filler = bytes.Repeat([]byte("records "), 1<<20/8)

// A store holds the records of a server, which serves one connection at a time. Each read
// continues where the last one ended, so that the records are not in the CPU's cache.
type store struct {
	data   []byte
	offset int
}

// newStore maps its memory outside the heap, where it would make garbage collections rare.
func newStore(size int) *store {
	data := must(syscall.Mmap(-1, 0, size, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_ANON|syscall.MAP_PRIVATE))
	for filled := 0; filled < size; {
		filled += copy(data[filled:], filler)
	}
	return &store{data: data}
}

// read returns the same bytes as filler[:size]. The size must be a multiple of 8.
func (s *store) read(size int32) []byte {
	if s.offset+int(size) > len(s.data) {
		s.offset = 0
	}
	records := s.data[s.offset:][:size]
	s.offset += len(records)
	return records
}
