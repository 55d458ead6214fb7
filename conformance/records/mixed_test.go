package records_test

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"io"
	"math/rand/v2"
	"reflect"
	"strconv"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/klauspost/compress/s2"
	"github.com/pierrec/lz4/v4"

	"github.com/kgen-go/kgen/internal/testing/randomschema"
	"github.com/kgen-go/kgen/internal/testing/recordtool"
	"github.com/kgen-go/kgen/kwire/records"
)

// Message sets of magic 0 and 1 can mix formats, codecs and offsets in ways that
// no current producer does. All records must have the offsets, timestamps, keys and
// values that Kafka reads, and kwire/records must reject what Kafka rejects.
func TestMixedSets(t *testing.T) {
	seed, err := randomschema.Seed()
	if err != nil {
		t.Fatal(err)
	}
	random := rand.New(rand.NewPCG(seed, 0))
	partitions := make(map[string][]byte)
	for i := range 2000 {
		partitions[strconv.Itoa(i)] = randomSet(t, random)
	}

	refused := 0
	for name, kafka := range kafkaReads(t, partitions) {
		ours, err := recordsOf(partitions[name])
		if (err != nil) != (kafka.Error != "") {
			t.Errorf("%x:\nKafka's error: %q\nkgen's error: %v", partitions[name], kafka.Error, err)
			continue
		}
		if err != nil {
			refused++
			continue
		}

		var want []recordtool.Record
		for _, b := range kafka.Batches {
			want = append(want, b.Records...)
		}
		if !reflect.DeepEqual(want, ours) {
			t.Errorf("%x (-Kafka +kgen):\n%s", partitions[name], cmp.Diff(want, ours))
		}
	}

	t.Logf("seed %d: %d sets, of which both reject %d", seed, len(partitions), refused)
	if refused == 0 || refused > len(partitions)/2 {
		t.Errorf("%d of %d sets are invalid, want some but not most", refused, len(partitions))
	}
}

func recordsOf(data []byte) ([]recordtool.Record, error) {
	var all []recordtool.Record
	for rec, err := range records.Iterate(data, nil) {
		if err != nil {
			return nil, err
		}
		all = append(all, recordtool.Record{
			Offset:    rec.Offset,
			Timestamp: rec.Timestamp,
			Key:       rec.Key,
			Value:     rec.Value,
			Headers:   []recordtool.Header{},
		})
	}
	return all, nil
}

// randomSet returns one to three messages. Some are compressed and contain
// others.
func randomSet(t *testing.T, random *rand.Rand) []byte {
	var set []byte
	for range 1 + random.IntN(3) {
		magic, offset := byte(random.IntN(2)), int64(random.IntN(12)-2)
		codec := records.Codec(random.IntN(4))
		value := fmt.Appendf(nil, "value %d", random.IntN(100))
		if codec != records.None {
			var inner []byte
			for i := range 1 + random.IntN(4) {
				innerOffset := int64(i)
				if random.IntN(4) == 0 {
					innerOffset = int64(random.IntN(10) - 1)
				}
				inner = append(inner, message(byte(random.IntN(2)), records.None, 0, innerOffset, value)...)
			}
			value = compress(t, codec, inner)
		}

		appendTime := records.Attributes(random.IntN(2)) * records.LogAppendTime
		set = append(set, message(magic, codec, appendTime, offset, value)...)
	}
	return set
}

// message encodes a message with the key "k".
func message(magic byte, codec records.Codec, flags records.Attributes, offset int64, value []byte) []byte {
	body := []byte{magic, byte(flags.WithCodec(codec))}
	if magic == 1 {
		body = binary.BigEndian.AppendUint64(body, uint64(1_700_000_000_000+offset))
	}
	body = append(body, 0, 0, 0, 1, 'k')
	body = binary.BigEndian.AppendUint32(body, uint32(len(value)))
	body = append(body, value...)

	out := binary.BigEndian.AppendUint64(nil, uint64(offset))
	out = binary.BigEndian.AppendUint32(out, uint32(4+len(body)))
	out = binary.BigEndian.AppendUint32(out, crc32.ChecksumIEEE(body))
	return append(out, body...)
}

// compress returns the value of a message that contains a set.
func compress(t *testing.T, codec records.Codec, set []byte) []byte {
	t.Helper()
	var out bytes.Buffer
	var w io.WriteCloser
	switch codec {
	case records.Snappy:
		return s2.EncodeSnappy(nil, set)
	case records.Gzip:
		w = gzip.NewWriter(&out)
	case records.LZ4:
		w = lz4.NewWriter(&out)
	}

	if _, err := w.Write(set); err != nil {
		t.Fatal(err)
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}
