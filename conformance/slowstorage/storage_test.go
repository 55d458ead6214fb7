package slowstorage_test

import (
	"slices"
	"sync"
	"time"
)

// A storage works like an object store with an index. It flushes all waiting uploads together, one
// flush at a time, and their records count as stored only once they are committed.
type storage struct {
	flushTime time.Duration
	failures  func(key int) int // how many uploads of a record fail

	mu       sync.Mutex
	waiting  []*upload
	flushing bool
	attempts map[int]int // by key
	logs     [][]int     // the keys in each partition
	counts   counts
}

type counts struct {
	batches, failedBatches int
}

// An upload has the batches of one request.
type upload struct {
	batches []*batch
	flushed chan struct{}
}

type batch struct {
	partition int32
	keys      []int
	failed    bool // valid after the flush
}

func newStorage(partitions int, flushTime time.Duration, failures func(key int) int) *storage {
	return &storage{
		flushTime: flushTime,
		failures:  failures,
		attempts:  map[int]int{},
		logs:      make([][]int, partitions),
	}
}

// start adds the batches to the next flush, and returns a channel that is closed when that has ended.
func (s *storage) start(batches []*batch) <-chan struct{} {
	s.mu.Lock()
	defer s.mu.Unlock()

	u := &upload{batches: batches, flushed: make(chan struct{})}
	s.waiting = append(s.waiting, u)
	if !s.flushing {
		s.flushing = true
		go s.flushAll()
	}
	return u.flushed
}

func (s *storage) flushAll() {
	s.mu.Lock()
	defer s.mu.Unlock()

	for len(s.waiting) > 0 {
		uploads := s.waiting
		s.waiting = nil
		s.mu.Unlock()
		time.Sleep(s.flushTime)
		s.mu.Lock()

		for _, u := range uploads {
			for _, b := range u.batches {
				s.decide(b)
			}
			close(u.flushed)
		}
	}
	s.flushing = false
}

// decide fails a batch by its keys, so that failures occur however a producer forms its batches.
func (s *storage) decide(b *batch) {
	for _, key := range b.keys {
		s.attempts[key]++
		if s.attempts[key] <= s.failures(key) {
			b.failed = true
		}
	}

	s.counts.batches++
	if b.failed {
		s.counts.failedBatches++
	}
}

// commit appends a batch to its partition, and returns its offset.
func (s *storage) commit(b *batch) int64 {
	s.mu.Lock()
	defer s.mu.Unlock()

	offset := len(s.logs[b.partition])
	s.logs[b.partition] = append(s.logs[b.partition], b.keys...)
	return int64(offset)
}

// contents returns the keys in each partition, and the counts.
func (s *storage) contents() ([][]int, counts) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.logs), s.counts
}
