package records

import (
	"iter"

	"github.com/kgen-go/kgen/kwire"
)

// Scan returns all records of a partition, starting at an offset. It calls
// fetch repeatedly until the partition has no more records. fetch must return
// the batches that start at or contain the given offset, and no data only at the
// end of the partition. A broker also returns no records while it reads them from
// remote storage or because of a quota, so compare the high watermark of the
// response with the offset, and ask again if it is higher. Fetch of kapi.Cluster
// does this.
//
// The sequence ends after an error of fetch, or if a batch is invalid. If fetch
// returns only an incomplete batch, the error wraps [kwire.ErrShortBuffer];
// fetch must then ask the broker for more bytes.
//
// The records alias the data that fetch returns.
func Scan(offset int64, fetch func(offset int64) ([]byte, error)) iter.Seq2[Record, error] {
	return func(yield func(Record, error) bool) {
		for from := offset; ; {
			data, err := fetch(from)
			if err != nil {
				yield(Record{}, err)
				return
			}
			r := NewReader(data, &Options{StartOffset: from})
			for rec, err := range r.Records() {
				if !yield(rec, err) || err != nil {
					return
				}
			}
			if r.NextOffset() <= from {
				if p := r.Partial(); p.Bytes > 0 {
					yield(Record{}, location{batch: r.pos}.errorf(len(data), kwire.ErrShortBuffer, "%v", p))
				}
				return
			}
			from = r.NextOffset()
		}
	}
}
