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
