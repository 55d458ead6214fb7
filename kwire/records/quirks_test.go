package records

import (
	"bytes"
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/testing/alloc"
	"github.com/kgen-go/kgen/internal/testing/compresstest"
	"github.com/kgen-go/kgen/kerror"
)

// Reading accepts the malformed compression that brokers store, and CheckProduce does not.
func TestCompressionQuirks(t *testing.T) {
	want := [][]byte{noise(70_000), append([]byte("a plum"), make([]byte, 8)...)}
	plain, err := Build(nil, Record{Value: want[0]}, Record{Value: want[1]})
	if err != nil {
		t.Fatal(err)
	}
	content := plain[headerSize:]

	for _, quirk := range compresstest.Quirks {
		t.Run(quirk.Name, func(t *testing.T) {
			batch := seal(Attributes(quirk.Codec), 2, slices.Concat(quirk.Compress(content)...))
			recs, err := collect(batch, &Options{MaxDecompressedSize: len(content)})
			if err != nil ||
				!slices.EqualFunc(recs, want, func(r Record, value []byte) bool { return bytes.Equal(r.Value, value) }) {
				t.Errorf("got %d records, %v, want the two that were compressed", len(recs), err)
			}
			if _, err := collect(batch, &Options{MaxDecompressedSize: len(content) - 1}); !errors.Is(err, ErrSizeLimit) {
				t.Errorf("one byte above the limit: got error %v, want ErrSizeLimit", err)
			}

			b, _, _ := ReadBatch(batch, nil)
			b.LastOffsetDelta = 1
			produced, _ := b.AppendTo(nil)
			if code, _ := CheckProduce(produced); code == kerror.None {
				t.Error("CheckProduce accepts the batch")
			}

			batch[len(batch)-1]++
			if _, err := collect(batch, nil); !errors.Is(err, ErrChecksum) {
				t.Errorf("changed last byte: got error %v, want ErrChecksum", err)
			}
		})
	}
}

// Reading accepts the malformed fields that brokers store, and CheckProduce does not.
func TestFieldQuirks(t *testing.T) {
	for name, test := range map[string]struct {
		record string
		want   Record
	}{
		"key length -2":          {"\x0e\x00\x00\x00\x03\x02v\x00", Record{Value: []byte("v")}},
		"value length -3":        {"\x0e\x00\x00\x00\x02k\x05\x00", Record{Key: []byte("k")}},
		"header value length -2": {"\x12\x00\x00\x00\x01\x01\x02\x02h\x03", Record{Headers: []Header{{Key: "h"}}}},
		"key length of 33 bits":  {"\x16\x00\x00\x00\x82\x80\x80\x80\x10k\x01\x00", Record{Key: []byte("k")}},
		"timestamp delta of 65 bits": {
			"\x1e\x00\x8e" + strings.Repeat("\x80", 8) + "\x02\x00\x01\x01\x00",
			Record{Timestamp: 7},
		},
	} {
		batch := seal(0, 1, []byte(test.record))
		if d := cmp.Diff([]Record{test.want}, mustCollect(t, batch)); d != "" {
			t.Errorf("%s (-want +got):\n%s", name, d)
		}
		if code, err := CheckProduce(batch); code != kerror.InvalidRecord {
			t.Errorf("%s: CheckProduce = %v, %v, want INVALID_RECORD", name, code, err)
		}
	}

	recs := mustCollect(t, sealMessage(0, 0, "\xff\xff\xff\xfe\x00\x00\x00\x01v"))
	if len(recs) != 1 || recs[0].Key != nil || string(recs[0].Value) != "v" {
		t.Errorf("key length -2 in magic 0: got %+v, want a null key and the value v", recs)
	}
}

// Records that a decoder ignores must not vanish silently.
func TestRecordsInIgnoredData(t *testing.T) {
	const record = "\x0c\x00\x00\x00\x01\x01\x00"
	pack := func(codec Codec) string { return string(compressed(t, codec, 0, []byte(record))) }
	for codec, payload := range map[Codec]string{
		Gzip: pack(Gzip) + "?" + pack(Gzip),
		LZ4:  independentHeader + storedBlock(record) + storedBlock("") + "?" + storedBlock(record) + endMark,
		Zstd: pack(Zstd) + "?" + pack(Zstd),
	} {
		if recs, err := collect(seal(Attributes(codec), 2, []byte(payload)), nil); err == nil {
			t.Errorf("%v: got %d of 2 records and no error", codec, len(recs))
		}
	}
}

func TestManySnappyStreams(t *testing.T) {
	const stream = "\x82SNAPPY\x00\x00\x00\x00\x01\x00\x00\x00\x01\x00\x00\x00\x06\x04\x0cplum"
	src := bytes.Repeat([]byte(stream), 10_000)

	var got []byte
	var err error
	n := alloc.Bytes(func() { got, err = decompressed(Snappy, src, 0) })
	if err != nil || string(got) != strings.Repeat("plum", 10_000) {
		t.Errorf("got %d bytes, %v, want 40000", len(got), err)
	}
	if int(n) > 5*len(got) {
		t.Errorf("allocated %d bytes for %d", n, len(got))
	}
}

// Malformed zstd data is decoded twice, but into the same memory.
func TestRepairingZstdAllocatesOnce(t *testing.T) {
	const blocks = 127 // each repeats one byte
	src := "\x28\xb5\x2f\xfd\x00\x58" + strings.Repeat("\x02\x00\x10a", blocks) + "\x01\x00\x00" + "x"

	var got []byte
	var err error
	n := alloc.Bytes(func() { got, err = decompressed(Zstd, []byte(src), 16<<20) })
	if err != nil || len(got) != blocks*maxZstdBlock {
		t.Fatalf("got %d bytes, %v; want %d", len(got), err, blocks*maxZstdBlock)
	}
	if limit := len(got) * 3 / 2; int(n) > limit {
		t.Errorf("allocated %d bytes, want at most %d", n, limit)
	}
}
