package records

import (
	"bytes"
	"encoding/binary"
	"errors"
	"math"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/kgen-go/kgen/kwire"
)

// A Batch must have all header fields of a message. Fields that messages do not
// have must be set to "none".
func TestMessageFields(t *testing.T) {
	for magic, timestamp := range []int64{NoTimestamp, 0x0102030405060708} {
		body := "\x00\x00\x00\x01k\x00\x00\x00\x02vw"
		if magic == 1 {
			body = "\x01\x02\x03\x04\x05\x06\x07\x08" + body
		}
		for attributes, count := range map[byte]int32{0: 1, 2: -1} { // Snappy is 2
			src := sealMessage(byte(magic), attributes|0xf0, body) // the upper bits have no meaning
			b, rest, err := ReadBatch(append(src, "rest"...), nil)
			if err != nil || string(rest) != "rest" {
				t.Fatalf("got rest %q, %v", rest, err)
			}

			want := Batch{
				BaseOffset:    5,
				LeaderEpoch:   NoLeaderEpoch,
				Magic:         int8(magic),
				CRC:           binary.BigEndian.Uint32(src[12:]),
				Attributes:    Attributes(attributes),
				BaseTimestamp: timestamp,
				MaxTimestamp:  timestamp,
				ProducerID:    NoProducerID,
				ProducerEpoch: NoProducerEpoch,
				BaseSequence:  NoSequence,
				Count:         count,
				Payload:       []byte("\x00\x00\x00\x01k\x00\x00\x00\x02vw"),
			}
			if d := cmp.Diff(want, b, cmpopts.IgnoreUnexported(Batch{})); d != "" {
				t.Errorf("magic %d, attributes %d (-want +got):\n%s", magic, attributes, d)
			}
			if cap(b.Payload) != len(b.Payload) {
				t.Errorf("magic %d: the payload has length %d but capacity %d", magic, len(b.Payload), cap(b.Payload))
			}
		}
	}
}

// In a compressed message of magic 0, the inner offsets are absolute. The outer
// offset must not change them. A broker may set it without a new checksum,
// because the checksum does not cover it.
func TestOffsetsInsideMagic0(t *testing.T) {
	set, err := AppendMessages(nil, 0, Gzip, 0, []Record{{Offset: 40}, {Offset: 42}})
	if err != nil {
		t.Fatal(err)
	}

	binary.BigEndian.PutUint64(set, 99)
	if got := offsets(mustCollect(t, set)); !cmp.Equal(got, []int64{40, 42}) {
		t.Errorf("got offsets %v", got)
	}
}

// The messages after a compressed message must be read, too.
func TestAfterCompressedMessage(t *testing.T) {
	set, err := AppendMessages(nil, 1, Gzip, 0, []Record{{Offset: 0}, {Offset: 1}})
	if err != nil {
		t.Fatal(err)
	}
	if set, err = AppendMessages(set, 1, None, 0, []Record{{Offset: 2}}); err != nil {
		t.Fatal(err)
	}

	if got := offsets(mustCollect(t, set)); !cmp.Equal(got, []int64{0, 1, 2}) {
		t.Errorf("got offsets %v", got)
	}
	for range Iterate(set, nil) {
		break // must end the sequence, or the next record causes a panic
	}
}

// In a compressed message of magic 1, the inner offsets start at 0, as Kafka's
// producers write them.
func TestOffsetsInsideMagic1(t *testing.T) {
	set, err := AppendMessages(nil, 1, Gzip, 0, []Record{{Offset: 20}, {Offset: 23}})
	if err != nil {
		t.Fatal(err)
	}

	b, _, err := ReadBatch(set, nil)
	if err != nil {
		t.Fatal(err)
	}
	inside, err := b.Uncompressed()
	if err != nil {
		t.Fatal(err)
	}
	if got := offsets(mustCollect(t, inside)); !cmp.Equal(got, []int64{0, 3}) {
		t.Errorf("got offsets %v", got)
	}
}

// Messages of magic 0 have no timestamp, even in a message with the time of the
// broker.
func TestAppendTimeOfMagic0(t *testing.T) {
	for _, v := range kafkaVectors(t) {
		if v.Name != "magic 0 inside magic 1, gzip" {
			continue
		}
		v.Data[posMessageAttributes] |= byte(LogAppendTime)
		recs, err := collect(v.Data, &Options{SkipChecksum: true})
		if err != nil || len(recs) != 2 || recs[0].Timestamp != NoTimestamp {
			t.Errorf("got %v, %v", recs, err)
		}
		return
	}
	t.Error("the vector is missing")
}

// A compressed message of magic 1 must not have a lower offset than the last
// message in it. Producers may leave it at 0.
func TestOffsetOfCompressed(t *testing.T) {
	set, err := AppendMessages(nil, 1, Gzip, 0, []Record{{Offset: 20}, {Offset: 23}})
	if err != nil {
		t.Fatal(err)
	}

	for offset, want := range map[int64][]int64{0: {0, 3}, 3: {0, 3}, 7: {4, 7}} {
		binary.BigEndian.PutUint64(set, uint64(offset))
		if got := offsets(mustCollect(t, set)); !cmp.Equal(got, want) {
			t.Errorf("offset %d: got offsets %v, want %v", offset, got, want)
		}
	}

	for _, offset := range []int64{-1, 1, 2} {
		binary.BigEndian.PutUint64(set, uint64(offset))
		if recs, err := collect(set, nil); !errors.Is(err, ErrMessageOffset) || len(recs) > 0 {
			t.Errorf("offset %d: got %v, %v, want ErrMessageOffset", offset, recs, err)
		}
	}
}

// A message that is too long for its size field must be rejected before
// anything is copied, with and without compression.
func TestMessageTooLong(t *testing.T) {
	value := fakeSlice(t, math.MaxInt32)
	for _, codec := range []Codec{None, Gzip} {
		got, err := AppendMessages([]byte("before"), 1, codec, 0, []Record{{Value: value}})
		if !errors.Is(err, kwire.ErrBadLength) || string(got) != "before" {
			t.Errorf("%v: got %d bytes, %v, want ErrBadLength", codec, len(got), err)
		}
	}
}

// A compressed message must have the largest timestamp of the messages inside.
func TestTimestampOfCompressed(t *testing.T) {
	for _, timestamps := range [][]int64{{5, 9, 7}, {9, 5}, {NoTimestamp}} {
		var recs []Record
		for _, timestamp := range timestamps {
			recs = append(recs, Record{Timestamp: timestamp})
		}
		set, err := AppendMessages(nil, 1, Gzip, 0, recs)
		if err != nil {
			t.Fatal(err)
		}

		want := timestamps[0]
		for _, timestamp := range timestamps {
			want = max(want, timestamp)
		}
		if got := int64(binary.BigEndian.Uint64(set[18:])); got != want {
			t.Errorf("%v: got timestamp %d, want %d", timestamps, got, want)
		}
	}
}

// If the data ends before the magic, a batch must have at least the length up
// to the magic.
func TestSmallestLength(t *testing.T) {
	for _, test := range []struct {
		length byte
		want   Partial
	}{{5, Partial{Bytes: 12, Needs: 17}}, {4, Partial{}}} {
		src := append(bytes.Repeat([]byte{0}, 11), test.length)
		r := NewReader(src, nil)
		var failed error
		for _, err := range r.Batches() {
			failed = err
		}

		if r.Partial() != test.want || (failed == nil) != (test.want.Bytes > 0) {
			t.Errorf("length %d: got %v, error %v", test.length, r.Partial(), failed)
		}
	}
}
