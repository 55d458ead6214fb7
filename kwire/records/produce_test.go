package records

import (
	"encoding/binary"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/kerror"
)

// A broker's Produce error codes. conformance/broker compares more of them with a
// real broker.
func TestCheckProduce(t *testing.T) {
	now := time.Now().UnixMilli()
	build := func(o BuilderOptions, recs ...Record) []byte {
		t.Helper()
		data, err := Build(&o, recs...)
		if err != nil {
			t.Fatal(err)
		}
		return data
	}
	changed := func(change func(b *Batch)) []byte {
		t.Helper()
		b, _, err := ReadBatch(build(BuilderOptions{}, Record{Timestamp: now}, Record{Timestamp: now}), nil)
		if err != nil {
			t.Fatal(err)
		}
		change(&b)
		data, err := b.AppendTo(nil)
		if err != nil {
			t.Fatal(err)
		}
		return data
	}

	good := build(BuilderOptions{Codec: Zstd}, Record{Timestamp: now})
	largest := build(BuilderOptions{}, Record{Timestamp: now, Value: make([]byte, 1<<20-100)})
	largest = build(BuilderOptions{}, Record{
		Timestamp: now,
		Value:     make([]byte, 1<<20-100+DefaultMaxBytes-len(largest)),
	})
	corrupt := slices.Clone(good)
	corrupt[len(corrupt)-1]++
	messages, err := AppendMessages(nil, 1, None, 0, []Record{{Timestamp: now}})
	if err != nil {
		t.Fatal(err)
	}

	for _, test := range []struct {
		name string
		data []byte
		want kerror.Code
	}{
		{"batch", good, kerror.None},
		{"idempotent", build(BuilderOptions{Producer: &Producer{ID: 1}}, Record{Timestamp: now}), kerror.None},
		{"without a timestamp", build(BuilderOptions{}, Record{Timestamp: NoTimestamp}), kerror.None},
		{"no data", nil, kerror.InvalidRecord},
		{"truncated", good[:40], kerror.InvalidRecord},
		{"two batches", slices.Concat(good, good), kerror.InvalidRecord},
		{"magic 1", messages, kerror.InvalidRecord},
		{"magic 3", append(make([]byte, 16), 3), kerror.CorruptMessage},
		{"magic 3 in a second batch", slices.Concat(good, make([]byte, 16), []byte{3}), kerror.CorruptMessage},
		{"base offset 100", build(BuilderOptions{BaseOffset: 100}, Record{Timestamp: now}), kerror.InvalidRecord},
		{"control records", build(BuilderOptions{Control: true}, Record{Timestamp: now}), kerror.InvalidRecord},
		{"gap between offsets", changed(func(b *Batch) { b.LastOffsetDelta = 2 }), kerror.InvalidRecord},
		{
			"no records",
			changed(func(b *Batch) { b.Count, b.LastOffsetDelta, b.Payload = 0, -1, nil }),
			kerror.InvalidRecord,
		},
		{
			"no sequence",
			build(BuilderOptions{Producer: &Producer{ID: 1, BaseSequence: NoSequence}}, Record{Timestamp: now}),
			kerror.InvalidRecord,
		},
		{"record truncated", changed(func(b *Batch) { b.Payload = b.Payload[:10] }), kerror.InvalidRecord},
		{"checksum", corrupt, kerror.CorruptMessage},
		{
			"too large",
			build(BuilderOptions{MaxBytes: 2 << 20}, Record{Timestamp: now, Value: make([]byte, 1<<20)}),
			kerror.MessageTooLarge,
		},
		{"as large as possible", largest, kerror.None},
		{"negative count", changed(func(b *Batch) { b.Count = -1 }), kerror.InvalidRecord},
		{"tomorrow", build(BuilderOptions{}, Record{Timestamp: now + 86_400_000}), kerror.InvalidTimestamp},
		{"codec 5", changed(func(b *Batch) { b.Attributes = 5 }), kerror.UnknownServerError},
		{
			"not compressed with its codec",
			changed(func(b *Batch) { b.Attributes = Attributes(Gzip) }),
			kerror.UnknownServerError,
		},
	} {
		if code, err := CheckProduce(test.data); code != test.want || (err == nil) != (code == kerror.None) {
			t.Errorf("%s: got %v, %v, want %v", test.name, code, err, test.want)
		}
	}
}

// withOffsetDeltas returns a batch whose header is right for its number of records, whatever their deltas.
func withOffsetDeltas(t *testing.T, codec Codec, base int64, deltas []int64) []byte {
	t.Helper()
	var payload []byte
	for _, delta := range deltas {
		payload = append(payload, 12, 0, 0) // the length, attributes and timestamp
		payload = binary.AppendVarint(payload, delta)
		payload = append(payload, 1, 1, 0) // no key, value or headers
	}
	if codec != None {
		payload = compressed(t, codec, 0, payload)
	}

	batch := Batch{
		Magic:           2,
		Attributes:      Attributes(codec),
		BaseOffset:      base,
		LastOffsetDelta: int32(len(deltas) - 1),
		ProducerID:      NoProducerID,
		Count:           int32(len(deltas)),
		Payload:         payload,
	}
	data, err := batch.AppendTo(nil)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

// Kafka 4.4.0 stores such a batch if it is not compressed, and Java's consumer then skips records.
func TestCheckProduceRejectsWrongOffsetDeltas(t *testing.T) {
	tests := []struct {
		name   string
		base   int64
		deltas []int64
		want   string
	}{
		{"only_record", 0, []int64{1}, "records: want offset delta 0, not 1"},
		{"from_1", 0, []int64{1, 2, 3}, "records: want offset delta 0, not 1"},
		{"all_zero", 0, []int64{0, 0, 0}, "records: want offset delta 1, not 0"},
		{"repeated", 0, []int64{0, 0, 2}, "records: want offset delta 1, not 0"},
		{"swapped", 0, []int64{0, 2, 1}, "records: want offset delta 1, not 2"},
		{"descending", 0, []int64{2, 1, 0}, "records: want offset delta 0, not 2"},
		{"negative", 0, []int64{-1, 1, 2}, "records: want offset delta 0, not -1"},
		{"middle_in_the_next_batch", 0, []int64{0, 5, 2}, "records: want offset delta 1, not 5"},
		{"last_in_the_next_batch", 0, []int64{0, 1, 5}, "records: want offset delta 2, not 5"},
		{"copied_from_a_log", 100, []int64{0, 1, 2}, "records: want base offset 0, not 100"},
		{"offset_by_the_base", -1, []int64{1, 2, 3}, "records: want base offset 0, not -1"},
	}
	for _, codec := range codecs {
		for _, test := range tests {
			t.Run(codec.String()+"/"+test.name, func(t *testing.T) {
				data := withOffsetDeltas(t, codec, test.base, test.deltas)

				code, err := CheckProduce(data)

				if code != kerror.InvalidRecord || err == nil || err.Error() != test.want {
					t.Errorf("got %v, %v, want INVALID_RECORD, %s", code, err, test.want)
				}
			})
		}
	}
}

// One producer counts its records from 1, and another writes next. Neither may get an offset of the other.
func TestCheckedBatchesShareNoOffset(t *testing.T) {
	for _, codec := range codecs {
		t.Run(codec.String(), func(t *testing.T) {
			var log Log
			for _, deltas := range [][]int64{{1}, {0, 1, 2}} {
				batch := withOffsetDeltas(t, codec, 0, deltas)
				if code, _ := CheckProduce(batch); code != kerror.None {
					continue
				}
				if _, err := log.Append(batch); err != nil {
					t.Fatal(err)
				}
			}

			var offsets []int64
			for _, rec := range mustCollect(t, log.From(0, 1<<20)) {
				offsets = append(offsets, rec.Offset)
			}

			if d := cmp.Diff([]int64{0, 1, 2}, offsets); d != "" {
				t.Errorf("offsets in the log (-want +got):\n%s", d)
			}
		})
	}
}

// Kafka drops such bytes. A server that stored them would lose the batches that it appends next.
func TestCheckProduceRejectsBytesBehindTheBatch(t *testing.T) {
	batch, err := Build(nil, Record{Timestamp: 1000})
	if err != nil {
		t.Fatal(err)
	}

	for _, n := range []int{1, 12, 40, len(batch) - 1} {
		if code, err := CheckProduce(slices.Concat(batch, batch[:n])); code != kerror.InvalidRecord || err == nil {
			t.Errorf("%d bytes: got %v, %v, want INVALID_RECORD", n, code, err)
		}
	}
}

// The largest valid timestamp must be accepted.
func TestLatestTimestamp(t *testing.T) {
	data, err := Build(nil, Record{Timestamp: 1000})
	if err != nil {
		t.Fatal(err)
	}
	b, _, err := ReadBatch(data, nil)
	if err != nil {
		t.Fatal(err)
	}

	for latest, want := range map[int64]kerror.Code{999: kerror.InvalidTimestamp, 1000: kerror.None} {
		if code, err := b.checkProduced(latest); code != want {
			t.Errorf("latest timestamp %d: got %v, %v, want %v", latest, code, err, want)
		}
	}
}
