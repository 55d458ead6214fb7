package broker_test

import (
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/kgen-go/kgen/internal/testing/randomschema"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire/records"
)

// records.CheckProduce must accept a batch in a Produce request if the broker does,
// and otherwise return the same error code. The exception is bytes behind the batch, which only the broker can drop.
func TestProduced(t *testing.T) {
	b := theBroker(t)
	topic := b.topic(t, b.dial(t), "produced")

	seed, err := randomschema.Seed()
	if err != nil {
		t.Fatal(err)
	}
	random := rand.New(rand.NewPCG(seed, 0))

	c, err := kapi.Dial(t.Context(), b.Addr, "kgen")
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()

	codes := make(map[kerror.Code]int)
	for i := range 1200 {
		data, changes := producedBatch(t, random, int64(i))
		result := produce(t, c, topic, data)
		codes[result.ErrorCode]++
		want := result.ErrorCode
		if want == kerror.None && len(data) > 12+int(binary.BigEndian.Uint32(data[8:])) {
			want = kerror.InvalidRecord
		}
		if code, err := records.CheckProduce(data); code != want {
			t.Errorf("%v:\nthe broker returns %v %q\nkgen returns %v, %v\n%x",
				changes, result.ErrorCode, result.ErrorMessage.Value, code, err, data[:min(len(data), 300)])
		}
	}

	t.Logf("seed %d: %v", seed, codes)
	if codes[kerror.None] < 200 || len(codes) < 4 {
		t.Errorf("got the responses %v, want more kinds", codes)
	}
}

// producedBatch returns a batch with up to two changes that no producer should make.
func producedBatch(t *testing.T, random *rand.Rand, producer int64) (data []byte, changes []string) {
	t.Helper()
	now := time.Now().UnixMilli()
	o := records.BuilderOptions{ForProduce: true, Codec: records.Codec(random.IntN(5))}
	if random.IntN(2) == 0 {
		o.Producer = &records.Producer{ID: producer}
	}

	var recs []records.Record
	for i := range 1 + random.IntN(4) {
		rec := records.Record{Timestamp: now - random.Int64N(100), Value: fmt.Appendf(nil, "value %d", i)}
		if random.IntN(2) == 0 {
			rec.Key, rec.Headers = []byte("key"), []records.Header{{Key: "header"}}
		}
		recs = append(recs, rec)
	}

	data, err := records.Build(&o, recs...)
	if err != nil {
		t.Fatal(err)
	}
	b, _, err := records.ReadBatch(data, nil)
	if err != nil {
		t.Fatal(err)
	}

	for range random.IntN(3) {
		value := random.IntN(7) - 2
		change := headerChanges[random.IntN(len(headerChanges))]
		change.apply(&b, value)
		changes = append(changes, fmt.Sprintf("%s, %d", change.name, value))
	}
	if b.ProducerID > records.NoProducerID {
		b.ProducerID = 1000 + producer // the broker must not know it
	}
	if data, err = b.AppendTo(nil); err != nil {
		t.Fatal(err)
	}

	if random.IntN(3) == 0 {
		change := byteChanges[random.IntN(len(byteChanges))]
		data = change.apply(data, random)
		changes = append(changes, change.name)
	}
	return data, changes
}

var headerChanges = []struct {
	name  string
	apply func(b *records.Batch, value int)
}{
	{"base offset", func(b *records.Batch, value int) { b.BaseOffset = int64(value) }},
	{"leader epoch", func(b *records.Batch, value int) { b.LeaderEpoch = int32(value) }},
	{"codec", func(b *records.Batch, value int) { b.Attributes = b.Attributes.WithCodec(records.Codec(value + 2)) }},
	{"append time", func(b *records.Batch, _ int) { b.Attributes |= records.LogAppendTime }},
	{"control", func(b *records.Batch, _ int) { b.Attributes |= records.Control }},
	{"unused attribute", func(b *records.Batch, _ int) { b.Attributes |= 1 << 9 }},
	{"last offset", func(b *records.Batch, value int) { b.LastOffsetDelta = int32(value) }},
	{"base timestamp", func(b *records.Batch, value int) { b.BaseTimestamp += int64(value) * 2_000_000 }},
	{"largest timestamp", func(b *records.Batch, value int) { b.MaxTimestamp += int64(value) * 2_000_000 }},
	{"base sequence", func(b *records.Batch, value int) { b.BaseSequence = int32(value) }},
	{"producer", func(b *records.Batch, value int) { b.ProducerID = int64(value) }},
	{"count", func(b *records.Batch, value int) { b.Count = int32(value) }},
	{"one byte less", func(b *records.Batch, _ int) { b.Payload = b.Payload[:len(b.Payload)-1] }},
	{"one byte more", func(b *records.Batch, _ int) {
		if b.Attributes.Codec() == records.None { // otherwise only kgen rejects it
			b.Payload = append(b.Payload, 0)
		}
	}},
}

var byteChanges = []struct {
	name  string
	apply func(data []byte, random *rand.Rand) []byte
}{
	{"other byte", func(data []byte, random *rand.Rand) []byte {
		data[12+random.IntN(len(data)-12)] ^= 1 << random.IntN(8) // not the length
		return data
	}},
	{"other magic", func(data []byte, random *rand.Rand) []byte {
		data[16] = byte(random.IntN(5) - 1)
		return data
	}},
	{"other length", func(data []byte, random *rand.Rand) []byte {
		data[11] = byte(49 + random.IntN(200)) // Kafka has no proper code for a shorter header
		return data
	}},
	{"truncated", func(data []byte, random *rand.Rand) []byte { return data[:random.IntN(len(data))] }},
	{"two batches", func(data []byte, _ *rand.Rand) []byte { return append(data, data...) }},
	{"cut-off second batch", func(data []byte, random *rand.Rand) []byte {
		return append(data, data[:random.IntN(len(data))]...)
	}},
	{"too large", func(_ []byte, random *rand.Rand) []byte {
		return slices.Concat(make([]byte, 8), []byte{0, 0x10, 0, byte(random.IntN(2)), 0, 0, 0, 0, 2}, make([]byte, 1<<20+1))
	}},
}
