package records_test

import (
	"bytes"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kgen-go/kgen/kwire/records"
)

// FuzzRecords reads any bytes as the records of a batch, with kgen and with
// kmsg. All records that kgen accepts, kmsg must read in the same way. kmsg
// also accepts some invalid records, such as varints with padding. But if kmsg
// writes the same bytes again, kgen must accept them too.
func FuzzRecords(f *testing.F) {
	peer := kmsgEncoder{}
	few := interopRecords()[:4] // go test would need minutes to minimize larger inputs
	if _, err := peer.encode(nil, few); err != nil {
		f.Fatal(err)
	}
	for codec := range int8(5) {
		f.Add(peer.raw, int32(len(few)), codec)
	}
	f.Add([]byte("\x0c\x00\x00\x00\x01\x01\x00"), int32(1), int8(0))
	f.Add([]byte("\x14\x00\x7f\x00\x02k\x02v\x02\x02h\x01"), int32(1), int8(0))
	f.Add([]byte{}, int32(0), int8(0))

	compressors := []kgo.Compressor{records.None: nil}
	for codec := records.Gzip; codec <= records.Zstd; codec++ {
		compressors = append(compressors, kgoCompressor(f, codec))
	}
	decompressor := kgo.DefaultDecompressor()

	f.Fuzz(func(t *testing.T, raw []byte, count int32, codec int8) {
		e := kmsgEncoder{codec: records.Codec(uint8(codec) % 5), raw: raw}
		e.compressor = compressors[e.codec]
		src, err := e.finish(nil, kmsg.RecordBatch{
			Magic:           2,
			Attributes:      int16(e.codec),
			NumRecords:      count,
			LastOffsetDelta: max(count-1, 0),
		})
		if err != nil {
			t.Fatal(err)
		}

		byKmsg, kmsgErr := kmsgDecode(src, decompressor)
		var byKgen []kmsg.Record
		for rec, err := range records.Iterate(src, &records.Options{ControlRecords: true, StartOffset: -1 << 63}) {
			if err != nil {
				if again := appendAll(byKmsg); kmsgErr == nil && len(byKmsg) == int(count) && bytes.Equal(again, raw) {
					t.Errorf("%x, %d records: kmsg reads it and writes the same again, but kgen rejects it: %v",
						raw, count, err)
				}
				return
			}
			byKgen = append(byKgen, toKmsg(rec))
		}

		if kmsgErr != nil {
			t.Fatalf("%x, %d records: kgen reads it, but kmsg rejects it: %v", raw, count, kmsgErr)
		}
		for i := range byKmsg {
			byKmsg[i].Length, byKmsg[i].Attributes = 0, 0 // kgen's records do not have them
		}
		if !bytes.Equal(appendAll(byKgen), appendAll(byKmsg)) {
			t.Errorf("%x, %d records (-kmsg +kgen):\n%s", raw, count, cmp.Diff(byKmsg, byKgen))
		}
	})
}

func appendAll(recs []kmsg.Record) (raw []byte) {
	for _, rec := range recs {
		raw = rec.AppendTo(raw)
	}
	return raw
}

// toKmsg converts a record of a batch whose base offset and base timestamp are 0.
func toKmsg(rec records.Record) kmsg.Record {
	r := kmsg.Record{TimestampDelta64: rec.Timestamp, OffsetDelta: int32(rec.Offset), Key: rec.Key, Value: rec.Value}
	for _, h := range rec.Headers {
		r.Headers = append(r.Headers, kmsg.Header{Key: h.Key, Value: h.Value})
	}
	return r
}
