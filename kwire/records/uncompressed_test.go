package records_test

import (
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/kgen-go/kgen/kwire/records"
)

// Uncompressed must return the same bytes for a compressed batch as for one
// that was written without compression.
func TestUncompressed(t *testing.T) {
	recs := []records.Record{
		{Offset: 0, Timestamp: 5, Key: []byte("k"), Value: []byte("a value, a value, a value, a value")},
		{Offset: 1, Timestamp: 7, Value: []byte("another one")},
	}
	batch := func(codec records.Codec) records.Batch {
		builder, err := records.NewBuilder(nil, &records.BuilderOptions{Codec: codec})
		if err != nil {
			t.Fatal(err)
		}
		for _, rec := range recs {
			if err := builder.Append(rec); err != nil {
				t.Fatal(err)
			}
		}

		encoded, err := builder.Finish()
		if err != nil {
			t.Fatal(err)
		}
		b, _, err := records.ReadBatch(encoded, nil)
		if err != nil {
			t.Fatal(err)
		}
		return b
	}

	plain := batch(records.None)
	for _, codec := range []records.Codec{records.None, records.Gzip, records.Snappy, records.LZ4, records.Zstd} {
		b := batch(codec)
		got, err := b.Uncompressed()
		if err != nil {
			t.Errorf("%v: %v", codec, err)
		}
		if d := cmp.Diff(plain.Payload, got); d != "" {
			t.Errorf("%v (-want +got):\n%s", codec, d)
		}
	}

	for magic := range int8(2) {
		want, err := records.AppendMessages(nil, magic, records.None, 0, recs)
		if err != nil {
			t.Fatal(err)
		}
		single, _, err := records.ReadBatch(want, nil)
		if err != nil {
			t.Fatal(err)
		}
		if got, err := single.Uncompressed(); err != nil || !cmp.Equal(got, single.Payload) {
			t.Errorf("magic %d without compression: got %x, %v, want the payload %x", magic, got, err, single.Payload)
		}

		compressed, err := records.AppendMessages(nil, magic, records.Gzip, 0, recs)
		if err != nil {
			t.Fatal(err)
		}
		b, _, err := records.ReadBatch(compressed, nil)
		if err != nil {
			t.Fatal(err)
		}
		got, err := b.Uncompressed()
		if err != nil {
			t.Errorf("magic %d: %v", magic, err)
		}
		// The offsets of recs start at 0, like the inner offsets of magic 1.
		if d := cmp.Diff(want, got); d != "" {
			t.Errorf("magic %d (-want +got):\n%s", magic, d)
		}
	}

	emptied := records.Batch{Magic: 2, LastOffsetDelta: 3, Attributes: records.Attributes(records.Zstd)}
	if got, err := emptied.Uncompressed(); err != nil || len(got) != 0 {
		t.Errorf("batch without records: got %x, %v", got, err)
	}

	emptied.Payload = []byte("left")
	if got, err := emptied.Uncompressed(); !errors.Is(err, records.ErrDecompress) {
		t.Errorf("batch with count 0 but with data: got %x, %v", got, err)
	}

	corrupt := batch(records.Gzip)
	corrupt.Payload = corrupt.Payload[:10]
	if _, err := corrupt.Uncompressed(); !errors.Is(err, records.ErrDecompress) {
		t.Errorf("incomplete gzip data: got error %v, want ErrDecompress", err)
	}
}
