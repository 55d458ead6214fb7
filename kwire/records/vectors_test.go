package records

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"os"
	"reflect"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/testing/recordtool"
)

// A vector contains data that Kafka's Java classes have written, and the result
// of reading it with them; see testdata/README.md.
type vector struct {
	Name    string             `json:"name"`
	Data    []byte             `json:"data"`
	Batches []recordtool.Batch `json:"batches"`
}

func kafkaVectors(t testing.TB) []vector {
	t.Helper()
	packed, err := os.ReadFile("testdata/kafka-4.4.0.jsonl.gz")
	if err != nil {
		t.Fatal(err)
	}
	lines, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		t.Fatal(err)
	}

	var vectors []vector
	for d := json.NewDecoder(lines); d.More(); {
		var v vector
		if err := d.Decode(&v); err != nil {
			t.Fatal(err)
		}
		vectors = append(vectors, v)
	}

	if len(vectors) < 50 {
		t.Fatalf("got only %d vectors", len(vectors))
	}
	return vectors
}

// describe reads data and returns the result in the form of the vectors.
func describe(t *testing.T, data []byte) []recordtool.Batch {
	t.Helper()
	var all []recordtool.Batch
	r := NewReader(data, nil)
	for b, err := range r.Batches() {
		if err != nil {
			t.Fatal(err)
		}

		v := recordtool.Batch{
			Magic:         b.Magic,
			BaseOffset:    b.BaseOffset,
			LastOffset:    b.LastOffset(),
			LeaderEpoch:   b.LeaderEpoch,
			CRC:           b.CRC,
			Codec:         b.Attributes.Codec().String(),
			AppendTime:    b.Attributes.IsLogAppendTime(),
			Transactional: b.Attributes.IsTransactional(),
			Control:       b.Attributes.IsControl(),
			MaxTimestamp:  b.MaxTimestamp,
			ProducerID:    b.ProducerID,
			ProducerEpoch: b.ProducerEpoch,
			BaseSequence:  b.BaseSequence,
			Size:          b.Size(),
			Records:       []recordtool.Record{},
		}
		if ms, ok := b.DeleteHorizon(); ok {
			v.DeleteHorizon = &ms
		}
		if b.Magic == 2 {
			count := b.Count // copied, because the Batch is reused
			v.Count = &count
		}

		for rec, err := range b.Records() {
			if err != nil {
				t.Fatal(err)
			}
			v.Records = append(v.Records, describeRecord(t, rec))
		}
		all = append(all, v)
	}

	if p := r.Partial(); p != (Partial{}) {
		t.Errorf("got %v at the end", p)
	}
	return all
}

func describeRecord(t *testing.T, rec Record) recordtool.Record {
	t.Helper()
	v := recordtool.Record{
		Offset:    rec.Offset,
		Timestamp: rec.Timestamp,
		Key:       rec.Key,
		Value:     rec.Value,
		Headers:   []recordtool.Header{},
	}
	for _, h := range rec.Headers {
		v.Headers = append(v.Headers, recordtool.Header{Key: []byte(h.Key), Value: h.Value})
	}
	if !rec.Attributes.IsControl() {
		return v
	}

	kind, err := rec.ControlType()
	if err != nil {
		t.Fatal(err)
	}
	v.ControlType = (*int16)(&kind)
	if kind == Abort || kind == Commit {
		marker, err := rec.EndTxnMarker()
		if err != nil {
			t.Fatal(err)
		}
		v.CoordinatorEpoch = &marker.CoordinatorEpoch
	}
	return v
}

func TestKafkaVectors(t *testing.T) {
	for _, v := range kafkaVectors(t) {
		t.Run(v.Name, func(t *testing.T) {
			got := describe(t, v.Data)
			for i := range v.Batches {
				// For a compressed message, Kafka returns the first inner
				// offset. A Batch has the offset of the message itself.
				if want := &v.Batches[i]; want.Magic < 2 {
					want.BaseOffset = want.LastOffset
				}
			}
			if !reflect.DeepEqual(v.Batches, got) { // much faster than cmp
				t.Errorf("(-Kafka +kgen):\n%s", cmp.Diff(v.Batches, got))
			}
		})
	}
}

// Encoding the data again must result in the same bytes. All batches are
// encoded from their header and payload, uncompressed ones also record by
// record.
func TestKafkaBytes(t *testing.T) {
	for _, v := range kafkaVectors(t) {
		t.Run(v.Name, func(t *testing.T) {
			var wholeBatches, newBatches []byte
			for b, err := range NewReader(v.Data, nil).Batches() {
				if err != nil {
					t.Fatal(err)
				}
				encoded := v.Data[len(wholeBatches):][:b.Size()]
				if wholeBatches, err = rewriteBatch(b, encoded, wholeBatches); err != nil {
					t.Fatal(err)
				}
				newBatches = rebuildBatch(t, b, encoded, newBatches)
			}

			if !bytes.Equal(wholeBatches, v.Data) {
				t.Errorf("AppendTo:\ngot  %x\nwant %x", wholeBatches, v.Data)
			}
			if !bytes.Equal(newBatches, v.Data) {
				t.Errorf("Builder:\ngot  %x\nwant %x", newBatches, v.Data)
			}
		})
	}
}

func rewriteBatch(b *Batch, encoded, dst []byte) ([]byte, error) {
	if b.Magic < 2 {
		return append(dst, encoded...), nil
	}
	return b.AppendTo(dst)
}

// rebuildBatch builds a batch from the records of b and appends it to dst. It
// sets the header fields for which a Builder has no option. It copies
// compressed batches, because their bytes depend on the compressor, and batches
// with timestamps of the broker.
func rebuildBatch(t *testing.T, b *Batch, encoded, dst []byte) []byte {
	t.Helper()
	if b.Attributes.Codec() != None || b.Attributes&(LogAppendTime|HasDeleteHorizon) != 0 {
		return append(dst, encoded...)
	}

	var recs []Record
	for rec, err := range b.Records() {
		if err != nil {
			t.Fatal(err)
		}
		recs = append(recs, rec)
	}

	if b.Magic < 2 {
		out, err := AppendMessages(dst, b.Magic, None, 0, recs)
		if err != nil {
			t.Fatal(err)
		}
		return out
	}

	o := BuilderOptions{
		BaseOffset:    b.BaseOffset,
		Transactional: b.Attributes.IsTransactional(),
		Control:       b.Attributes.IsControl(),
	}
	if b.ProducerID != NoProducerID {
		o.Producer = &Producer{b.ProducerID, b.ProducerEpoch, b.BaseSequence}
	}

	builder, err := NewBuilder(nil, &o)
	if err != nil {
		t.Fatal(err)
	}
	for _, rec := range recs {
		if err := builder.AppendWithOffset(rec); err != nil {
			t.Fatal(err)
		}
	}
	if err := builder.SetLastOffset(b.LastOffset()); err != nil {
		t.Fatal(err)
	}
	built, err := builder.Finish()
	if err != nil {
		t.Fatal(err)
	}

	again, _, err := ReadBatch(built, nil)
	if err != nil {
		t.Fatal(err)
	}
	again.LeaderEpoch = b.LeaderEpoch
	if b.Count == 0 {
		again.MaxTimestamp = b.MaxTimestamp // of the removed records
	}
	dst, err = again.AppendTo(dst)
	if err != nil {
		t.Fatal(err)
	}
	return dst
}
