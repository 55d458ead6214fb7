package generated

import (
	"bytes"
	"fmt"

	"github.com/kgen-go/kgen/kwire"
)

// BufferEncoder is implemented by messages with bytes or records fields.
type BufferEncoder interface {
	EncodeBuffers(v *kwire.Vector, version int16) ([][]byte, error)
}

// spareBytes is the extra capacity of a buffer that Encode should have no reason to grow.
const spareBytes = 256

// CheckEncode encodes m in every way and returns the problems: errors, bytes
// other than want, and wrong sizes.
func CheckEncode(m kwire.Message, version int16, want []byte) (wrong []string) {
	problem := func(format string, args ...any) { wrong = append(wrong, fmt.Sprintf(format, args...)) }

	b, err := m.Encode(nil, version)
	if err != nil {
		problem("encoding: %v", err)
		return wrong
	}
	if !bytes.Equal(b, want) {
		problem("encoding returns %s", FirstDifference(b, want))
	}

	if n, err := m.EncodedSize(version); err != nil || n != len(want) {
		problem("EncodedSize returns %d, %v, want %d", n, err, len(want))
	}

	b, err = m.Encode([]byte("before"), version)
	if err != nil || string(b) != "before"+string(want) {
		problem("appending to a buffer returns %x, %v", b, err)
	}

	// New memory is zero, which would hide a zero byte that Encode fails to write.
	used := bytes.Repeat([]byte{0xff}, len(want)+spareBytes)
	b, err = m.Encode(used[:0], version)
	if err != nil || !bytes.Equal(b, want) {
		problem("encoding into a used buffer returns %s, %v", FirstDifference(b, want), err)
	}

	if e, hasBytes := m.(BufferEncoder); hasBytes {
		buffers, err := e.EncodeBuffers(new(kwire.Vector), version)
		if joined := bytes.Join(buffers, nil); err != nil || !bytes.Equal(joined, want) {
			problem("EncodeBuffers returns %s, %v", FirstDifference(joined, want), err)
		}
	}
	return wrong
}

// FirstDifference describes the first byte that differs.
func FirstDifference(got, want []byte) string {
	for i := range min(len(got), len(want)) {
		if got[i] != want[i] {
			return fmt.Sprintf("%d bytes, want %d; byte %d is %02x, want %02x\n\tgot  %x\n\twant %x",
				len(got), len(want), i, got[i], want[i], got, want)
		}
	}
	return fmt.Sprintf("%d bytes, want %d\n\tgot  %x\n\twant %x", len(got), len(want), got, want)
}
