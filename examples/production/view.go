package main

import (
	"os"
	"sort"
	"sync"

	"github.com/kgen-go/kgen/kwire/records"
)

// A view has the records that were durable at some moment. It never changes, so readers need no lock.
type view struct {
	start    int64 // the offset of the first record
	batches  []entry
	outdated chan struct{} // closed once more records are durable
}

// An entry says where a batch is.
type entry struct {
	first, next    int64 // the offset of its first record, and the one after its last
	maxTimestamp   int64
	path           string
	position, size int64
}

func newEntry(header *records.Batch, offset, position int64) entry {
	return entry{
		first:        offset,
		next:         offset + int64(header.Count),
		maxTimestamp: header.MaxTimestamp,
		position:     position,
		size:         int64(header.Size()),
	}
}

// end returns the offset after the last record.
func (v view) end() int64 {
	if len(v.batches) == 0 {
		return v.start
	}
	return v.batches[len(v.batches)-1].next
}

// read returns the batch that contains offset, however large it is, and the next ones
// of its segment that fit in limit bytes. At the end of the log, it returns nil.
func (v view) read(offset, limit int64) ([]byte, error) {
	i := sort.Search(len(v.batches), func(i int) bool { return v.batches[i].next > offset })
	if i == len(v.batches) {
		return nil, nil
	}

	first, size := v.batches[i], v.batches[i].size
	for _, e := range v.batches[i+1:] {
		if e.path != first.path || size+e.size > limit {
			break
		}
		size += e.size
	}

	f, err := os.Open(first.path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	data := make([]byte, size)
	if _, err := f.ReadAt(data, first.position); err != nil {
		return nil, err
	}

	// This verifies the checksums. They do not cover the offsets, so take those from the index.
	_, err = records.SetOffsets(data, first.first)
	return data, err
}

// searching lets one search run at a time, because a batch can decompress to 128 MiB.
var searching sync.Mutex

// search returns the offset and the timestamp of the first record that is not older than
// the target. Both are -1 if there is none.
func (v view) search(target int64) (offset, timestamp int64, err error) {
	searching.Lock()
	defer searching.Unlock()

	for _, e := range v.batches {
		if e.maxTimestamp < target && e.maxTimestamp != records.NoTimestamp { // a producer may leave it unset
			continue
		}
		batch, err := v.read(e.first, 0)
		if err != nil {
			return -1, -1, err
		}
		for record, err := range records.Iterate(batch, nil) {
			if err != nil || record.Timestamp >= target {
				return record.Offset, record.Timestamp, err
			}
		}
	}
	return -1, -1, nil
}
