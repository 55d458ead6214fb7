package records

import (
	"bytes"
	"slices"
	"sync"
	"time"
)

// Build returns a batch with the given records. If o is nil, it uses the
// defaults. Undated records get the current time; see [Record.Timestamp].
// Build returns the errors of [NewBuilder] and [Builder.Append].
func Build(o *BuilderOptions, recs ...Record) ([]byte, error) {
	b, err := NewBuilder(nil, o)
	if err != nil {
		return nil, err
	}

	now := new(buildTime)
	if b.options.Codec != None && len(recs) > 0 {
		return b.buildCompressed(recs, now)
	}

	b.reserve(recs, now)
	if err := b.appendAll(recs, now); err != nil {
		return nil, err
	}
	return b.Finish()
}

// A buildTime is the time of all undated records in one call of Build, or 0 before the first
// of them. Reading the clock takes longer than encoding a record.
type buildTime int64

// date returns the timestamp to write for a record that has the given one.
func (now *buildTime) date(timestamp int64) int64 {
	if !isUndated(timestamp) {
		return timestamp
	}
	if *now == 0 {
		*now = buildTime(time.Now().UnixMilli())
	}
	return int64(*now)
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
func (b *Builder) buildCompressed(recs []Record, now *buildTime) ([]byte, error) {
	w := workspaces.Get().(*workspace)
	b.records, b.dst = w.records[:0], w.batch[:0]

	// A workspace that stays in the pool soon has the right size, which saves a pass over
	// recs. Half the limit of the pool leaves room for the spare capacity that append adds.
	isNew, mayOutgrowPool := w.records == nil, b.options.MaxBytes > maxScratch/2
	if isNew || mayOutgrowPool {
		b.reserve(recs, now)
	}
	if err := b.appendAll(recs, now); err != nil {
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
func (b *Builder) reserve(recs []Record, now *buildTime) {
	dst := b.destination()
	*dst = slices.Grow(*dst, builtSize(recs, now, b.options.MaxBytes))
}

func (b *Builder) appendAll(recs []Record, now *buildTime) error {
	for _, rec := range recs {
		rec.Timestamp = now.date(rec.Timestamp)
		if err := b.appendNew(&rec); err != nil {
			return err
		}
	}
	return nil
}

// builtSize returns the size of a batch of recs before compression, or 0 if there are
// none or the size exceeds limit.
func builtSize(recs []Record, now *buildTime, limit int) int {
	if len(recs) == 0 {
		return 0
	}

	total, baseTimestamp := headerSize, now.date(recs[0].Timestamp)
	for i := range recs {
		body := bodySize(&recs[i], now.date(recs[i].Timestamp)-baseTimestamp, int64(i))
		size := lengthSize(body) + body
		if size > limit-total || size < 0 {
			return 0
		}
		total += size
	}
	return total
}
