package records

import (
	"bytes"
	"slices"
	"sync"
)

// Build returns a batch with the given records. If o is nil, it uses the
// defaults. It returns the errors of [NewBuilder] and [Builder.Append].
func Build(o *BuilderOptions, recs ...Record) ([]byte, error) {
	b, err := NewBuilder(nil, o)
	if err != nil {
		return nil, err
	}
	if b.options.Codec != None && len(recs) > 0 {
		return b.buildCompressed(recs)
	}

	b.reserve(recs)
	if err := b.appendAll(recs); err != nil {
		return nil, err
	}
	return b.Finish()
}

// A workspace is the memory in which Build compresses a batch. It holds data of earlier
// batches, so only copies may leave it.
type workspace struct {
	records, batch []byte
}

var workspaces = sync.Pool{New: func() any { return new(workspace) }}

// release returns w to the pool, unless it is far larger than the size of the last
// records. Otherwise a series of small batches would keep the memory of a burst alive.
func (w *workspace) release(size int) {
	const small = 64 << 10
	if cap(w.records) <= min(maxScratch, max(small, 8*size)) {
		workspaces.Put(w)
	}
}

// buildCompressed builds a batch in a workspace and returns a copy, because the
// compressed size is not known in advance.
func (b *Builder) buildCompressed(recs []Record) ([]byte, error) {
	w := workspaces.Get().(*workspace)
	b.records, b.dst = w.records[:0], w.batch[:0]

	// A workspace that stays in the pool soon has the right size, which saves a pass over
	// recs. Half the limit of the pool leaves room for the spare capacity that append adds.
	isNew, mayOutgrowPool := w.records == nil, b.options.MaxBytes > maxScratch/2
	if isNew || mayOutgrowPool {
		b.reserve(recs)
	}
	if err := b.appendAll(recs); err != nil {
		return nil, err
	}

	size := b.Size()
	batch, err := b.Finish()
	if err != nil {
		return nil, err
	}

	w.records, w.batch = b.records, batch
	defer w.release(size)
	return bytes.Clone(batch), nil
}

// reserve makes room for recs in an empty batch. Growing record by record would
// allocate four to five times the size.
func (b *Builder) reserve(recs []Record) {
	dst := b.destination()
	*dst = slices.Grow(*dst, builtSize(recs, b.options.MaxBytes))
}

func (b *Builder) appendAll(recs []Record) error {
	for _, rec := range recs {
		if err := b.Append(rec); err != nil {
			return err
		}
	}
	return nil
}

// builtSize returns the size of a batch of recs before compression, or 0 if there are
// none or the size exceeds limit.
func builtSize(recs []Record, limit int) int {
	if len(recs) == 0 {
		return 0
	}

	total := headerSize
	for i := range recs {
		body := bodySize(&recs[i], recs[i].Timestamp-recs[0].Timestamp, int64(i))
		size := lengthSize(body) + body
		if size > limit-total || size < 0 {
			return 0
		}
		total += size
	}
	return total
}
