package records_test

import (
	"bytes"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// batches returns one encoded batch for each count, with this number of
// records.
func batches(t *testing.T, counts ...int) [][]byte {
	t.Helper()
	var list [][]byte
	for _, n := range counts {
		recs := make([]records.Record, n)
		for i := range recs {
			recs[i].Value = []byte("v")
		}
		batch, err := records.Build(nil, recs...)
		if err != nil {
			t.Fatal(err)
		}
		list = append(list, batch)
	}
	return list
}

// sealed corrects the checksum of a changed batch.
func sealed(b []byte) []byte {
	binary.BigEndian.PutUint32(b[17:], crc32.Checksum(b[21:], crc32.MakeTable(crc32.Castagnoli)))
	return b
}

func TestSetOffsets(t *testing.T) {
	list := batches(t, 2, 1, 3)
	data := bytes.Join(list, nil)
	next, err := records.SetOffsets(data, 100)
	if err != nil || next != 106 {
		t.Fatalf("got next offset %d, %v, want 106", next, err)
	}

	want := int64(100)
	for rec, err := range records.Iterate(data, nil) {
		if err != nil || rec.Offset != want {
			t.Errorf("got offset %d, %v, want %d", rec.Offset, err, want)
		}
		want++
	}
	if want != 106 {
		t.Errorf("got %d as the last offset, want 105", want-1)
	}

	for name, c := range map[string]struct {
		change func(b []byte) []byte
		want   error
	}{
		"corrupt":                   {func(b []byte) []byte { b[len(b)-1] ^= 1; return b }, records.ErrChecksum},
		"only its first byte":       {func(b []byte) []byte { return b[:1] }, kwire.ErrShortBuffer},
		"truncated":                 {func(b []byte) []byte { return b[:len(b)-1] }, kwire.ErrShortBuffer},
		"backwards":                 {func(b []byte) []byte { b[23] = 0xff; return sealed(b) }, kwire.ErrBadLength},
		"more records than offsets": {func(b []byte) []byte { b[60]++; return sealed(b) }, kwire.ErrBadLength},
		"magic 1":                   {func(b []byte) []byte { b[16] = 1; return b }, records.ErrMagic},
	} {
		second := c.change(bytes.Clone(list[1]))
		data := append(bytes.Clone(list[0]), second...)
		before := bytes.Clone(data)

		next, err := records.SetOffsets(data, 7)
		if !errors.Is(err, c.want) || next != 7 {
			t.Errorf("%s: got next offset %d, error %v, want 7 and %v", name, next, err, c.want)
		}
		var at *records.Error
		if start := len(list[0]); !errors.As(err, &at) || at.Batch != start || at.Pos < start {
			t.Errorf("%s: got error %v, want a position in the batch at byte %d", name, err, start)
		}
		if !bytes.Equal(data, before) {
			t.Errorf("%s: SetOffsets has changed the data", name)
		}
	}
}

func TestLog(t *testing.T) {
	list := batches(t, 2, 1, 3) // offsets 0-1, 2 and 3-5
	var log records.Log
	if got := log.From(0, 1<<20); log.End() != 0 || len(got) > 0 {
		t.Errorf("empty log: got end %d and %d bytes", log.End(), len(got))
	}

	for _, c := range []struct {
		data []byte
		base int64
	}{{list[0], 0}, {append(bytes.Clone(list[1]), list[2]...), 2}} {
		if base, err := log.Append(c.data); err != nil || base != c.base {
			t.Fatalf("Append: got offset %d, %v, want %d", base, err, c.base)
		}
	}

	all := log.From(0, 1<<20)
	if n := len(list[0]) + len(list[1]) + len(list[2]); log.End() != 6 || len(all) != n {
		t.Fatalf("got end %d and %d bytes, want 6 and %d", log.End(), len(all), n)
	}

	one, two := len(list[0]), len(list[0])+len(list[1])
	for _, c := range []struct {
		offset int64
		max    int
		want   []byte
	}{
		{-1, 1 << 20, all},
		{1, 1 << 20, all},
		{2, 1 << 20, all[one:]},
		{5, 1 << 20, all[two:]},
		{6, 1 << 20, nil},
		{0, 0, all[:one]},
		{0, two - 1, all[:one]},
		{0, two, all[:two]},
		{2, len(list[1]), all[one:two]},
		{2, len(all) - one, all[one:]},
	} {
		got := log.From(c.offset, c.max)
		if !bytes.Equal(got, c.want) {
			t.Errorf("From(%d, %d): got %d bytes, want %d", c.offset, c.max, len(got), len(c.want))
		}
		_ = append(got, 0xff) // must not overwrite the next batch
	}

	offset := int64(0)
	for rec, err := range records.Iterate(all, nil) {
		if err != nil || rec.Offset != offset {
			t.Errorf("got offset %d, %v, want %d", rec.Offset, err, offset)
		}
		offset++
	}
	if offset != 6 {
		t.Errorf("got %d as the last offset, want 5", offset-1)
	}

	if _, err := log.Append(list[0][:20]); !errors.Is(err, kwire.ErrShortBuffer) || log.End() != 6 {
		t.Errorf("Append of an incomplete batch: got error %v, and the log ends at %d", err, log.End())
	}
}

func TestScan(t *testing.T) {
	var log records.Log
	for _, data := range batches(t, 2, 1, 3) {
		if _, err := log.Append(data); err != nil {
			t.Fatal(err)
		}
	}

	broken := errors.New("broken")
	for _, c := range []struct {
		from, brokenAt int64
		want           []int64
		err            error
	}{
		{0, -1, []int64{0, 1, 2, 3, 4, 5}, nil},
		{4, -1, []int64{4, 5}, nil},
		{6, -1, nil, nil},
		{1, 3, []int64{1, 2}, broken},
	} {
		var got []int64
		var failed error
		for rec, err := range records.Scan(c.from, func(offset int64) ([]byte, error) {
			if offset == c.brokenAt {
				return log.From(offset, 1), broken // data returned with an error must be ignored
			}
			return log.From(offset, 1), nil
		}) {
			failed = err
			if err == nil {
				got = append(got, rec.Offset)
			}
		}

		if !slices.Equal(got, c.want) || failed != c.err {
			t.Errorf("from %d: got %v, %v, want %v, %v", c.from, got, failed, c.want, c.err)
		}
	}

	for range records.Scan(0, func(int64) ([]byte, error) { return log.From(0, 1), nil }) {
		break
	}
}

func TestScanPassesResponsesWithoutRecords(t *testing.T) {
	// batch returns a batch that ends at last, even if its records end earlier.
	batch := func(options records.BuilderOptions, last int64, recs ...records.Record) []byte {
		b, err := records.NewBuilder(nil, &options)
		if err != nil {
			t.Fatal(err)
		}
		for _, rec := range recs {
			if err := b.Append(rec); err != nil {
				t.Fatal(err)
			}
		}
		if err := b.SetLastOffset(last); err != nil {
			t.Fatal(err)
		}
		data, err := b.Finish()
		if err != nil {
			t.Fatal(err)
		}
		return data
	}
	control := records.BuilderOptions{BaseOffset: 10, Producer: &records.Producer{ID: 7}, Transactional: true, Control: true}
	afterGap := batch(records.BuilderOptions{BaseOffset: 20}, 20, records.Record{})

	for name, responses := range map[string]map[int64][]byte{
		"marker":                    {10: batch(control, 10, records.EndTxnMarker{Type: records.Commit}.Record(0)), 11: afterGap},
		"empty batch":               {10: batch(records.BuilderOptions{BaseOffset: 10}, 14), 15: afterGap},
		"gap at the end of a batch": {10: batch(records.BuilderOptions{BaseOffset: 9}, 14, records.Record{}), 15: afterGap},
	} {
		t.Run(name, func(t *testing.T) {
			var got []int64
			for rec, err := range records.Scan(10, func(offset int64) ([]byte, error) { return responses[offset], nil }) {
				if err != nil {
					t.Fatal(err)
				}
				got = append(got, rec.Offset)
			}

			if want := []int64{20}; !slices.Equal(got, want) {
				t.Errorf("got the offsets %v, want %v", got, want)
			}
		})
	}
}

// Scan must return the records before a corrupt batch, and then one error.
func TestScanCorrupt(t *testing.T) {
	data := bytes.Join(batches(t, 1, 1), nil)
	if _, err := records.SetOffsets(data, 0); err != nil {
		t.Fatal(err)
	}
	data[len(data)-1] ^= 1

	var errs []error
	for _, err := range records.Scan(0, func(int64) ([]byte, error) { return data, nil }) {
		errs = append(errs, err)
	}
	if len(errs) != 2 || errs[0] != nil || !errors.Is(errs[1], records.ErrChecksum) {
		t.Errorf("got %v, want one record and ErrChecksum", errs)
	}
}

// If fetch returns only an incomplete batch, Scan must return an error, because
// there are more records.
func TestScanPartial(t *testing.T) {
	data := bytes.Join(batches(t, 2, 3), nil)
	if _, err := records.SetOffsets(data, 0); err != nil {
		t.Fatal(err)
	}
	second := len(batches(t, 2)[0])

	var got []int64
	var failed error
	for rec, err := range records.Scan(0, func(offset int64) ([]byte, error) {
		if offset == 0 {
			return data[:second+1], nil
		}
		return data[second : len(data)-1], nil
	}) {
		failed = err
		if err == nil {
			got = append(got, rec.Offset)
		}
	}

	if !slices.Equal(got, []int64{0, 1}) || !errors.Is(failed, kwire.ErrShortBuffer) {
		t.Errorf("got %v, %v, want records 0 and 1 and ErrShortBuffer", got, failed)
	}
}

func TestBuildRefuses(t *testing.T) {
	if _, err := records.Build(&records.BuilderOptions{MaxBytes: 100},
		records.Record{Value: make([]byte, 200)}); !errors.Is(err, records.ErrTooLarge) {
		t.Errorf("record larger than MaxBytes: got error %v, want ErrTooLarge", err)
	}
	if _, err := records.Build(&records.BuilderOptions{Transactional: true}); err == nil {
		t.Error("no error for a transaction without a producer")
	}
}
