package records

import (
	"bytes"
	"errors"
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/testing/compresstest"
)

func sprint(a ...any) string { return fmt.Sprint(a...) }

// Data can be truncated at any byte. Then the last batch is incomplete, which must
// not be an error.
func TestCutEverywhere(t *testing.T) {
	for _, v := range kafkaVectors(t) {
		if len(v.Data) > 2000 {
			continue
		}

		for n := range v.Data {
			r := NewReader(v.Data[:n], nil)
			whole := 0
			for b, err := range r.Batches() {
				if err != nil {
					t.Fatalf("%s, cut at byte %d: %v", v.Name, n, err)
				}
				whole += b.Size()
				for _, err := range b.Records() {
					if err != nil {
						t.Fatalf("%s, cut at byte %d: %v", v.Name, n, err)
					}
				}
			}

			if got := r.Partial().Bytes; got != n-whole {
				t.Fatalf("%s, cut at byte %d: got %d bytes in complete batches and %d in an incomplete one",
					v.Name, n, whole, got)
			}
		}
	}
}

// The checksum must detect each changed bit that it covers. Without the
// checksum, there must be records or an error of type *Error, but never a
// panic.
func TestCorruptionEverywhere(t *testing.T) {
	for _, v := range kafkaVectors(t) {
		if len(v.Data) > 600 || len(v.Batches) > 1 {
			continue
		}
		covered := posCRC
		if v.Batches[0].Magic < 2 {
			covered = posMessageCRC
		}

		for i := range v.Data {
			for _, flip := range []byte{0x01, 0x80, 0xff} {
				corrupt := bytes.Clone(v.Data)
				corrupt[i] ^= flip
				if i >= covered {
					if _, err := collect(corrupt, &Options{ControlRecords: true}); err == nil {
						t.Fatalf("%s: no error after byte %d was changed", v.Name, i)
					}
				}
				checkHostile(t, corrupt)
			}
		}
	}
}

// checkHostile reads src without checking the checksum, and checks the rules
// for any input.
func checkHostile(t testing.TB, src []byte) {
	t.Helper()
	const limit = 1 << 20
	r := NewReader(src, &Options{SkipChecksum: true, ControlRecords: true, MaxDecompressedSize: limit})
	for rec, err := range r.Records() {
		if err != nil {
			var e *Error
			if !errors.As(err, &e) {
				t.Fatalf("got error of type %[1]T, want *Error: %[1]v", err)
			}
			top := len(src)
			if e.Decompressed {
				top = limit
			}
			if e.Pos < 0 || e.Pos > top || e.Batch < 0 || e.Batch > len(src) {
				t.Fatalf("the position is outside the data: %+v", e)
			}
			continue
		}
		if len(rec.Key)+len(rec.Value) > max(len(src), limit) {
			t.Fatalf("got a record of %d bytes, which is too large", len(rec.Key)+len(rec.Value))
		}
	}

	if code, err := CheckProduce(src); (code == 0) != (err == nil) {
		t.Fatalf("CheckProduce returns %v with the error %v", code, err)
	}
	if p := r.Partial(); p.Bytes > len(src) || (p.Needs != 0 && p.Needs <= int64(p.Bytes)) {
		t.Fatalf("got %+v for %d bytes", p, len(src))
	}
}

func addBatchSeeds(f *testing.F) {
	for _, v := range kafkaVectors(f) {
		if len(v.Data) < 4000 {
			f.Add(v.Data)
		}
	}
	for _, malformed := range compresstest.MalformedFrames {
		f.Add(malformed.Batch())
	}
}

func FuzzIterate(f *testing.F) {
	addBatchSeeds(f)
	f.Fuzz(func(t *testing.T, src []byte) { checkHostile(t, src) })
}

// A valid batch must have the same records after it is encoded again, as a
// whole or record by record.
func FuzzRewrite(f *testing.F) {
	addBatchSeeds(f)

	f.Fuzz(func(t *testing.T, src []byte) {
		batch, _, err := ReadBatch(src, &Options{SkipChecksum: true, MaxDecompressedSize: 1 << 20})
		if err != nil || batch.Magic != 2 {
			return
		}

		var want []Record
		for rec, err := range batch.Records() {
			if err != nil {
				return
			}
			want = append(want, rec)
		}

		whole, err := batch.AppendTo(nil)
		if err != nil {
			t.Fatal(err)
		}
		got, err := collect(whole, &Options{ControlRecords: true, StartOffset: -1 << 63})
		if err != nil {
			t.Fatal(err)
		}
		if d := cmp.Diff(want, got); d != "" {
			t.Errorf("AppendTo (-want +got):\n%s", d)
		}

		b := newBuilder(t, &BuilderOptions{BaseOffset: batch.BaseOffset, MaxBytes: 1 << 30})
		for _, rec := range want {
			err := b.AppendWithOffset(rec)
			if errors.Is(err, ErrOffset) {
				return // random data may have any order of offsets
			}
			if err != nil {
				t.Fatal(err)
			}
		}

		got, err = collect(finish(t, b), &Options{StartOffset: -1 << 63})
		if err != nil {
			t.Fatal(err)
		}
		for i := range want {
			want[i].Attributes = 0
		}
		if d := cmp.Diff(want, got); d != "" {
			t.Errorf("Builder (-want +got):\n%s", d)
		}
	})
}

// Decoding a batch must return the records that it was built from.
func FuzzBuilder(f *testing.F) {
	f.Add(int8(0), int64(1000), int64(995), []byte("k"), []byte("v"), "h", []byte("w"))
	f.Add(int8(3), int64(-1), int64(1<<62), []byte{}, []byte(nil), "", []byte(nil))

	f.Fuzz(func(t *testing.T, codec int8, first, second int64, key, value []byte,
		headerKey string, headerValue []byte) {
		b, err := NewBuilder(nil, &BuilderOptions{Codec: Codec(codec)})
		if err != nil {
			return
		}

		want := []Record{
			{Offset: 0, Timestamp: first, Key: key, Headers: []Header{{headerKey, headerValue}}},
			{Offset: 1, Timestamp: second, Value: value, Headers: []Header{{headerKey, nil}, {headerKey, value}}},
		}
		for i := range want {
			want[i].Attributes = Attributes(codec)
			if err := b.Append(want[i]); err != nil {
				if errors.Is(err, ErrFull) || errors.Is(err, ErrTooLarge) {
					return
				}
				t.Fatal(err)
			}
		}

		if d := cmp.Diff(want, mustCollect(t, finish(t, b))); d != "" {
			t.Errorf("-want +got:\n%s", d)
		}
	})
}
