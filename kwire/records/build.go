package records

import "slices"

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
	return b.finishWith(recs)
}

// buildCompressed builds a batch in pooled memory and returns a copy, because the
// compressed size is not known in advance.
func (b *Builder) buildCompressed(recs []Record) ([]byte, error) {
	plain, compressed := pooledScratch(), pooledScratch()
	defer compressed.release()
	defer plain.release()
	b.records, b.dst = plain.buf, compressed.buf
	// A buffer that stays in the pool soon has the right size, which saves a pass over recs.
	isNew, mayBeDropped := cap(plain.buf) == 0, b.options.MaxBytes > maxScratch/2
	if isNew || mayBeDropped {
		b.reserve(recs)
	}
	batch, err := b.finishWith(recs)
	if err != nil {
		return nil, err
	}
	plain.buf, compressed.buf = b.records, batch
	return compressed.result(), nil
}

// reserve makes room for recs in an empty batch. Growing record by record would
// allocate four to five times the size.
func (b *Builder) reserve(recs []Record) {
	dst := b.destination()
	*dst = slices.Grow(*dst, builtSize(recs, b.options.MaxBytes))
}

// finishWith appends recs and finishes the batch.
func (b *Builder) finishWith(recs []Record) ([]byte, error) {
	for _, rec := range recs {
		if err := b.Append(rec); err != nil {
			return nil, err
		}
	}
	return b.Finish()
}

// builtSize returns the size of a batch of recs before compression, or 0 if there are
// none or the size exceeds limit.
func builtSize(recs []Record, limit int) int {
	if len(recs) == 0 {
		return 0
	}
	total := HeaderSize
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
