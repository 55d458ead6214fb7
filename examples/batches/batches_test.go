package batches

import (
	"bytes"
	"fmt"
	"math"
	"testing"

	"github.com/kgen-go/kgen/kwire/records"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func header(data []byte) records.Batch {
	batch, _, err := records.ReadBatch(data, nil)
	return must(batch, err)
}

// list returns the records in data as offset:value@timestamp.
func list(data []byte) (text string) {
	for _, rec := range must(Read(data)) {
		text += fmt.Sprintf("%d:%s@%d ", rec.Offset, rec.Value, rec.Timestamp)
	}
	return text
}

var fruit = []records.Record{
	{Offset: 40, Timestamp: 100, Value: []byte("apple")},
	{Offset: 45, Timestamp: 200, Value: []byte("pear")},
	{Offset: 46, Timestamp: 300, Value: []byte("plum")},
}

func TestReadRejectsTruncatedData(t *testing.T) {
	for name, data := range map[string][]byte{
		"batch":       must(records.Build(nil, fruit[0])),
		"message set": must(records.AppendMessages(nil, 1, records.Gzip, 0, fruit[:1])),
	} {
		if got := must(Read(data)); len(got) != 1 {
			t.Errorf("%s: got %d records, want 1", name, len(got))
		}

		for size := 1; size < len(data); size++ {
			if _, err := Read(data[:size]); err == nil {
				t.Errorf("%s: no error for %d of %d bytes", name, size, len(data))
			}
		}
	}
}

func TestBuildKeepsOffsets(t *testing.T) {
	if got, want := list(must(Build(fruit, 38, 50, records.None))), "40:apple@100 45:pear@200 46:plum@300 "; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestAcceptedRecordCanBeFetched(t *testing.T) {
	options := &records.BuilderOptions{ForProduce: true, Codec: records.Gzip, MaxBytes: math.MaxInt32}
	produced := must(records.Build(options, records.Record{Value: make([]byte, 2<<20)}))
	must(records.CheckProduce(produced))

	if got := must(Read(must(Build(must(Read(produced)), 0, 0, records.None)))); len(got[0].Value) != 2<<20 {
		t.Errorf("got a value of %d bytes, want 2 MiB", len(got[0].Value))
	}
}

func TestRebuildKeepsHeader(t *testing.T) {
	for name, c := range map[string]struct {
		flags, wantFlags records.Attributes
		keep             int64
		want             string
		wantMaxTimestamp int64
	}{
		"transactional": {
			records.Transactional, records.Transactional.WithCodec(records.Zstd), 45, "45:pear@200 ", 200,
		},
		"log append time": {
			records.LogAppendTime, records.LogAppendTime.WithCodec(records.Zstd), 45, "45:pear@300 ", 300,
		},
		"delete horizon": {records.HasDeleteHorizon, records.Attributes(records.Zstd), 45, "45:pear@200 ", 200},
		"emptied":        {records.Transactional, records.Transactional, -1, "", 300},
	} {
		t.Run(name, func(t *testing.T) {
			stored := header(must(Build(fruit, 38, 50, records.Gzip)))
			stored.Attributes |= c.flags
			stored.LeaderEpoch, stored.ProducerID, stored.ProducerEpoch, stored.BaseSequence = 1, 2, 3, 4

			data := must(Rebuild(must(stored.AppendTo(nil)),
				func(r records.Record) bool { return r.Offset != c.keep }, records.Zstd))
			if got := list(data); got != c.want {
				t.Errorf("Rebuild kept %q, want %q", got, c.want)
			}

			b := header(data)
			got := fmt.Sprint(b.BaseOffset, b.LastOffset(),
				b.LeaderEpoch, b.ProducerID, b.ProducerEpoch, b.BaseSequence)
			if want := "38 50 1 2 3 4"; got != want || b.Attributes != c.wantFlags {
				t.Errorf("Rebuild wrote the header %s with flags %#x, want %s with %#x",
					got, b.Attributes, want, c.wantFlags)
			}
			if b.MaxTimestamp != c.wantMaxTimestamp {
				t.Errorf("Rebuild wrote MaxTimestamp %d, want %d", b.MaxTimestamp, c.wantMaxTimestamp)
			}
		})
	}
}

func TestRebuildRefusesSeveralBatches(t *testing.T) {
	first := must(Build([]records.Record{{Offset: 0}}, 0, 0, records.None))
	second := must(Build([]records.Record{{Offset: 1}}, 1, 1, records.None))

	got, err := Rebuild(append(first, second...), func(rec records.Record) bool { return rec.Offset == 1 }, records.None)

	if err == nil {
		t.Errorf("Rebuild returned %d bytes and no error", len(got))
	}
}

func TestRebuildKeepsTransactionMarkers(t *testing.T) {
	options := &records.BuilderOptions{
		Control:       true,
		Transactional: true,
		Producer:      &records.Producer{BaseSequence: records.NoSequence},
	}
	marker := must(records.Build(options, records.EndTxnMarker{Type: records.Commit}.Record(100)))
	if got := must(Rebuild(marker, func(records.Record) bool { return true }, records.Zstd)); !bytes.Equal(got, marker) {
		t.Errorf("got %x, want %x", got, marker)
	}
}
