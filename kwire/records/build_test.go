package records

import (
	"bytes"
	"errors"
	"slices"
	"sync"
	"testing"
)

// Build shares its memory with other calls. A new Builder does not.
func TestBuildIsIndependentOfOtherBatches(t *testing.T) {
	random := Record{Timestamp: 1, Value: noise(1000)}
	plain, err := Build(nil, random)
	if err != nil {
		t.Fatal(err)
	}

	tests := []struct {
		name     string
		maxBytes int
		recs     []Record
	}{
		{"large", 0, slices.Repeat([]Record{random}, 200)},
		{"smaller", 0, slices.Repeat([]Record{random}, 100)},
		{"small", 0, []Record{{Timestamp: 1, Key: []byte("k")}}},
		{"left uncompressed", len(plain), []Record{random}},
		{"too large to pool", 2 * maxScratch, []Record{{Timestamp: 1, Value: make([]byte, maxScratch+1)}}},
	}

	for _, codec := range codecs[1:] {
		t.Run(codec.String(), func(t *testing.T) {
			var batches [][]byte
			for _, test := range tests {
				options := &BuilderOptions{Codec: codec, MaxBytes: test.maxBytes}
				batch, err := Build(options, test.recs...)
				if err != nil {
					t.Fatalf("%s: Build: %v", test.name, err)
				}
				batches = append(batches, batch)
			}

			full := &BuilderOptions{Codec: codec, MaxBytes: len(plain)}
			if batch, err := Build(full, random, random); batch != nil || !errors.Is(err, ErrFull) {
				t.Fatalf("Build of too many records returns %d bytes and %v, want ErrFull", len(batch), err)
			}

			for i, test := range tests {
				got, want := batches[i],
					withNewBuilder(t, &BuilderOptions{Codec: codec, MaxBytes: test.maxBytes}, test.recs)
				if !bytes.Equal(got, want) {
					t.Errorf("%s: the batch of Build differs from that of a new Builder", test.name)
				}
				if spare := got[len(got):cap(got)]; len(bytes.Trim(spare, "\x00")) > 0 {
					t.Errorf("%s: the spare capacity of the batch holds other data", test.name)
				}
			}
		})
	}
}

func TestBuildConcurrently(t *testing.T) {
	options := &BuilderOptions{Codec: Snappy}
	var wg sync.WaitGroup
	for i := range 8 {
		rec := Record{Timestamp: int64(1 + i), Value: noise(10_000 + i)}
		want := withNewBuilder(t, options, []Record{rec})
		wg.Add(1)
		go func() {
			defer wg.Done()
			for range 200 {
				if got, err := Build(options, rec); err != nil || !bytes.Equal(got, want) {
					t.Errorf("goroutine %d: the batch of Build differs from that of a new Builder; error %v", i, err)
					return
				}
			}
		}()
	}
	wg.Wait()
}

func withNewBuilder(t *testing.T, o *BuilderOptions, recs []Record) []byte {
	t.Helper()
	b := newBuilder(t, o)
	for _, rec := range recs {
		if err := b.Append(rec); err != nil {
			t.Fatalf("Append: %v", err)
		}
	}
	return finish(t, b)
}
