// Package records stands in for kwire/records in the examples of kapi, which would otherwise make go mod tidy
// download the compression libraries for everyone who imports kapi. It has the signatures of the few functions
// that the examples call, but knows only the batches of [batches.One].
package records

import (
	"encoding/binary"
	"errors"
	"iter"

	"github.com/kgen-go/kgen/kapi/internal/tests/batches"
)

// A Record is the only one of its batch. Build keeps only its value.
type Record struct {
	Offset, Timestamp int64
	Key, Value        []byte
}

// The options have no fields, because the examples pass nil.
type (
	BuilderOptions struct{}
	Options        struct{}
)

// Build returns a batch.
func Build(_ *BuilderOptions, recs ...Record) ([]byte, error) {
	if len(recs) != 1 {
		return nil, errors.New("this stand-in builds only batches of one record")
	}
	return batches.One(0, -1, string(recs[0].Value)), nil
}

// Iterate returns the records of a sequence of batches.
func Iterate(src []byte, _ *Options) iter.Seq2[Record, error] {
	return func(yield func(Record, error) bool) {
		for rest := src; len(rest) > 0; {
			var record Record
			record.Offset, record.Value, rest = batches.Next(rest)
			if !yield(record, nil) {
				return
			}
		}
	}
}

// Scan returns the records from offset on, until fetch returns none.
func Scan(offset int64, fetch func(offset int64) ([]byte, error)) iter.Seq2[Record, error] {
	return func(yield func(Record, error) bool) {
		for next := offset; ; {
			data, err := fetch(next)
			if err != nil {
				yield(Record{}, err)
			}
			if err != nil || len(data) == 0 {
				return
			}

			for record := range Iterate(data, nil) {
				if !yield(record, nil) {
					return
				}
				next = record.Offset + 1
			}
		}
	}
}

// A Log has the batches of a partition.
type Log struct{ batches [][]byte }

// Append stores a batch, and returns its offset.
func (l *Log) Append(data []byte) (base int64, err error) {
	base = l.End()
	l.batches = append(l.batches, append(binary.BigEndian.AppendUint64(nil, uint64(base)), data[8:]...))
	return base, nil
}

// End returns the offset of the next record.
func (l *Log) End() int64 { return int64(len(l.batches)) }

// From returns the batch with the offset, or nil.
func (l *Log) From(offset int64, _ int) []byte {
	if offset >= l.End() {
		return nil
	}
	return l.batches[offset]
}
