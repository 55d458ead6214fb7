package rawbatch

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"testing"

	"github.com/kgen-go/kgen/kapi/internal/tests/batches"
)

// Whatever the data, SetNumbers must leave the CRC exactly as right or wrong as it was.
func FuzzRawBatch(f *testing.F) {
	batch := batches.One(0, -1, "a pear")
	f.Add(batch, int64(7))
	f.Add(append(bytes.Clone(batch), batch[:HeaderSize]...), int64(-1))
	f.Add(batch[:posMagic], int64(0))

	crcError := func(b []byte) uint32 {
		return binary.BigEndian.Uint32(b[posCRC:]) ^ crc32.Checksum(b[posAttributes:], castagnoli())
	}
	f.Fuzz(func(t *testing.T, data []byte, id int64) {
		b := Batch(bytes.Clone(data))
		b.IsFollowed()
		if b.IsComplete() && b.Size() > int64(len(b)) {
			t.Errorf("%d bytes count as a whole batch of %d", len(b), b.Size())
		}
		if !b.NeedsNumbers() {
			return
		}

		b.SetNumbers(Numbers{ProducerID: id, Epoch: int16(id), Sequence: int32(id)})
		if got, want := crcError(b), crcError(data); got != want {
			t.Errorf("the CRC is off by %#x, want %#x", got, want)
		}
	})
}

func TestHeaderFields(t *testing.T) {
	b := Batch(batches.One(0, -1, "a pear"))
	want := Numbers{ProducerID: 1 << 40, Epoch: 0x0102, Sequence: 0x03040506}

	b.SetNumbers(want)

	if got := b.Numbers(); got != want || uint32(b.Checksum()) != crc32.Checksum(b[21:], castagnoli()) {
		t.Errorf("got the numbers %+v and the checksum %#x, want %+v", got, b.Checksum(), want)
	}
}

func TestFirstBatch(t *testing.T) {
	numbered := func(id int64, sequence int32) Batch {
		b := Batch(batches.One(0, -1, "a pear"))
		b.SetNumbers(Numbers{ProducerID: id, Sequence: sequence})
		return b
	}
	whole := numbered(0, 0)
	oldFormat := bytes.Clone(whole)
	oldFormat[16] = 1

	for name, test := range map[string]struct {
		data        Batch
		size        int
		hasSequence bool
	}{
		"whole":       {whole, len(whole), true},
		"followed":    {append(bytes.Clone(whole), 0), len(whole), true},
		"only_header": {whole[:HeaderSize], HeaderSize, true},
		"less":        {whole[:HeaderSize-1], HeaderSize - 1, false},
		"no_length":   {whole[:11], 11, false},
		"old_format":  {oldFormat, len(whole), false},
		"no_producer": {numbered(-1, 0), len(whole), false},
		"marker":      {numbered(0, -1), len(whole), false},
	} {
		t.Run(name, func(t *testing.T) {
			b := test.data
			if b.FirstSize() != test.size || b.IsFollowed() != (name == "followed") || b.HasSequence() != test.hasSequence {
				t.Errorf("FirstSize() = %d, IsFollowed() = %t, HasSequence() = %t", b.FirstSize(), b.IsFollowed(), b.HasSequence())
			}
		})
	}
}

func TestWhichBatchesNeedNumbers(t *testing.T) {
	for name, test := range map[string]struct {
		producerID  int64
		leaderEpoch int32
		attributes  byte
		want        bool
	}{
		"without a producer":    {producerID: -1, leaderEpoch: -1, want: true},
		"built for producer 0":  {producerID: 0, leaderEpoch: -1},
		"fetched in epoch 0":    {producerID: 7, leaderEpoch: 0, want: true},
		"part of a transaction": {producerID: 7, leaderEpoch: 0, attributes: 0x10},
	} {
		t.Run(name, func(t *testing.T) {
			b := Batch(batches.One(0, -1, "a pear"))
			binary.BigEndian.PutUint32(b[12:], uint32(test.leaderEpoch))
			b[22] = test.attributes
			binary.BigEndian.PutUint64(b[43:], uint64(test.producerID))

			if got := b.NeedsNumbers(); got != test.want {
				t.Errorf("got %v, want %v", got, test.want)
			}
		})
	}
}

func TestWhichBatchesAreComplete(t *testing.T) {
	whole := batches.One(0, -1, "a pear")
	tooShort, laterFormat := bytes.Clone(whole), bytes.Clone(whole)
	binary.BigEndian.PutUint32(tooShort[8:], 48)
	laterFormat[16] = 3

	for name, data := range map[string]Batch{
		"whole":                      whole,
		"cut off":                    whole[:len(whole)-1],
		"a length within the header": tooShort,
		"a later format":             laterFormat,
	} {
		if got := data.IsComplete(); got != (name == "whole") {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
