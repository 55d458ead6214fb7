// Package records_test compares kwire/records with Kafka's own classes, which
// must read the record batches that kwire/records writes. It also generates the
// test vectors that the tests of kwire/records read.
package records_test

import (
	"bytes"
	"compress/gzip"
	"flag"
	"fmt"
	"io"
	"os"
	"reflect"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/conformance/internal/java"
	"github.com/kgen-go/kgen/conformance/internal/packed"
	"github.com/kgen-go/kgen/internal/testing/recordtool"
	"github.com/kgen-go/kgen/kwire/records"
)

const vectorFile = "../../kwire/records/testdata/kafka-4.4.0.jsonl.gz"

var update = flag.Bool("update", false, "replace the stored vectors")

// The stored vectors must have the same content as the batches that Kafka
// writes. Compressed bytes may differ, because they depend on the versions of
// the libraries.
func TestVectors(t *testing.T) {
	lines, err := java.Output(t.Context(), "512m", "RecordTool", "write")
	if err != nil {
		t.Fatal(err)
	}
	if *update {
		if err := packed.Write(vectorFile, lines); err != nil {
			t.Fatal(err)
		}
	}

	stored := readVectors(t)
	fresh := parse(t, lines)
	if len(fresh) != len(stored) {
		t.Fatalf("Kafka writes %d vectors, but %d are stored", len(fresh), len(stored))
	}
	for i := range fresh {
		diff(t, fresh[i].Name, stored[i].Batches, fresh[i].Batches)
	}
}

func readVectors(t *testing.T) []java.Partition {
	t.Helper()
	file, err := os.ReadFile(vectorFile)
	if err != nil {
		t.Fatal(err)
	}
	r, err := gzip.NewReader(bytes.NewReader(file))
	if err != nil {
		t.Fatal(err)
	}
	lines, err := io.ReadAll(r)
	if err != nil {
		t.Fatal(err)
	}
	return parse(t, lines)
}

// codecs returns the codecs that a format supports.
func codecs(magic int8) []records.Codec {
	if magic < 2 {
		return []records.Codec{records.None, records.Gzip, records.Snappy, records.LZ4}
	}
	return []records.Codec{records.None, records.Gzip, records.Snappy, records.LZ4, records.Zstd}
}

func levels(codec records.Codec) []int {
	if codec == records.None || codec == records.Snappy {
		return []int{0}
	}
	return []int{0, 1, 9}
}

// Kafka must read the batches that kwire/records writes, with every codec and
// level. The test writes the records of the vectors again, so Kafka must read
// the same content as in its own batches.
func TestKafkaReadsOurs(t *testing.T) {
	partitions := make(map[string][]byte)
	want := make(map[string]recordtool.Batch)
	for _, v := range readVectors(t) {
		if strings.Contains(v.Name, " inside magic ") {
			continue // kwire/records writes one format in each message set
		}

		i := 0
		for b, err := range records.NewReader(v.Data, nil).Batches() {
			if err != nil {
				t.Fatalf("%s: %v", v.Name, err)
			}
			wanted := v.Batches[i]
			i++
			if (b.Magic < 2 && wanted.AppendTime) || wanted.DeleteHorizon != nil || len(wanted.Records) == 0 {
				continue // only brokers write such batches
			}

			for _, codec := range codecs(b.Magic) {
				for _, level := range levels(codec) {
					name := fmt.Sprintf("%s, batch %d, %v level %d", v.Name, i, codec, level)
					wanted.Codec = codec.String()
					partitions[name], want[name] = write(t, b, codec, level), wanted
				}
			}
		}
	}
	if len(partitions) < 500 {
		t.Fatalf("the vectors result in %d batches, want at least 500", len(partitions))
	}

	for name, got := range kafkaReads(t, partitions) {
		if got.Error != "" || len(got.Batches) == 0 {
			t.Errorf("%s: Kafka reads %d batches, error %q", name, len(got.Batches), got.Error)
			continue
		}
		diff(t, name, []recordtool.Batch{want[name]}, []recordtool.Batch{joined(got.Batches)})
	}
}

// diff compares batches without their checksum and size, which depend on the
// compression library.
func diff(t *testing.T, name string, want, got []recordtool.Batch) {
	t.Helper()
	for _, batches := range [][]recordtool.Batch{want, got} {
		for i := range batches {
			batches[i].CRC, batches[i].Size = 0, 0
		}
	}
	if !reflect.DeepEqual(want, got) { // much faster than cmp
		t.Errorf("%s (-want +Kafka):\n%s", name, cmp.Diff(want, got))
	}
}

// joined returns a single batch with the records of all batches. In the old
// formats, Kafka returns each message of a set as a separate batch.
func joined(batches []recordtool.Batch) recordtool.Batch {
	all := batches[0]
	for _, b := range batches[1:] {
		all.LastOffset = b.LastOffset
		all.MaxTimestamp = max(all.MaxTimestamp, b.MaxTimestamp)
		all.Records = append(all.Records, b.Records...)
	}
	return all
}

// write encodes the records of b with another codec.
func write(t *testing.T, b *records.Batch, codec records.Codec, level int) []byte {
	t.Helper()
	var recs []records.Record
	for rec, err := range b.Records() {
		if err != nil {
			t.Fatal(err)
		}
		recs = append(recs, rec)
	}

	if b.Magic < 2 {
		set, err := records.AppendMessages(nil, b.Magic, codec, level, recs)
		if err != nil {
			t.Fatal(err)
		}
		return set
	}

	header := *b
	header.Attributes = b.Attributes.WithCodec(codec)
	header.Payload, header.BaseTimestamp = payload(t, b, recs, codec, level)
	out, err := header.AppendTo(nil)
	if err != nil {
		t.Fatal(err)
	}
	return out
}

// payload encodes recs for a batch with the base offset of b. It also returns
// the batch's base timestamp.
func payload(t *testing.T, b *records.Batch, recs []records.Record, codec records.Codec, level int) ([]byte, int64) {
	t.Helper()
	builder, err := records.NewBuilder(nil, &records.BuilderOptions{
		BaseOffset: b.BaseOffset, Codec: codec, Level: level,
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, rec := range recs {
		if err := builder.AppendWithOffset(rec); err != nil {
			t.Fatal(err)
		}
	}

	data, err := builder.Finish()
	if err != nil {
		t.Fatal(err)
	}
	built, _, err := records.ReadBatch(data, nil)
	if err != nil {
		t.Fatal(err)
	}
	return built.Payload, built.BaseTimestamp
}
