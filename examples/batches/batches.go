// Package batches shows how a broker reads, builds and rebuilds record batches if
// it stores single records, or filters or compresses the batches that it has stored.
//
// Such a broker must keep every record's offset, so the functions meant for clients do not
// suit it. Copy these instead:
//
//   - [Read] gets the records of a Produce request. Call [records.CheckProduce] first, and
//     then assign the offsets yourself.
//   - [Build] puts stored records in a Fetch response, with their offsets.
//   - [Rebuild] drops records from one stored batch, or changes its compression.
package batches

import (
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/kgen-go/kgen/kwire/records"
)

// Read returns the records in batches or message sets. They alias data.
// Unlike [records.Iterate], it rejects a truncated batch. It keeps all decompressed
// records in memory, so limit their total size if clients are untrusted.
func Read(data []byte) (recs []records.Record, err error) {
	reader := records.NewReader(data, nil)
	for rec, err := range reader.Records() {
		if err != nil {
			return nil, err
		}
		recs = append(recs, rec)
	}

	if partial := reader.Partial(); partial.Bytes > 0 {
		return nil, fmt.Errorf("truncated batch: %v", partial)
	}
	return recs, nil
}

// Build returns a batch for the offsets from first to last. Unlike [records.Build],
// it keeps the offset of each record, and accepts large records.
func Build(recs []records.Record, first, last int64, codec records.Codec) ([]byte, error) {
	b, err := records.NewBuilder(nil, &records.BuilderOptions{BaseOffset: first, Codec: codec, MaxBytes: math.MaxInt32})
	if err != nil {
		return nil, err
	}

	for _, rec := range recs {
		if err := b.AppendWithOffset(rec); err != nil {
			return nil, err
		}
	}
	if err := b.SetLastOffset(last); err != nil {
		return nil, err
	}
	return b.Finish()
}

// Rebuild filters and compresses one stored batch. It keeps the producer and the leader epoch.
// It fails if data has more than one batch, because each has a header of its own.
// It returns a control batch unchanged.
func Rebuild(data []byte, drop func(records.Record) bool, codec records.Codec) ([]byte, error) {
	batch, rest, err := records.ReadBatch(data, nil)
	switch {
	case err != nil:
		return nil, err
	case len(rest) > 0:
		return nil, errors.New("more data follows the first batch: rebuild each batch separately")
	case batch.Attributes.IsControl():
		return data, nil
	}

	recs, err := Read(data)
	if err != nil {
		return nil, err
	}
	data, err = Build(slices.DeleteFunc(recs, drop), batch.BaseOffset, batch.LastOffset(), codec)
	if err != nil {
		return nil, err
	}
	built, _, err := records.ReadBatch(data, nil)
	if err != nil {
		return nil, err
	}

	batch.Count, batch.Payload, batch.BaseTimestamp = built.Count, built.Payload, built.BaseTimestamp
	if built.Count > 0 { // an emptied batch keeps its timestamp, by which Kafka expires the producer
		batch.MaxTimestamp = built.MaxTimestamp
	}
	// The old BaseTimestamp held the delete horizon, if any.
	batch.Attributes = batch.Attributes.WithCodec(built.Attributes.Codec()) &^ records.HasDeleteHorizon
	return batch.AppendTo(nil)
}
