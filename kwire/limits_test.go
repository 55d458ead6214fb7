package kwire_test

import (
	"bytes"
	"math"
	"testing"
	"unsafe"

	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/kwire"
)

// fakeSlice returns a slice that starts with b and has the length n, without
// allocating n bytes. Only the bytes of b may be accessed.
//
//go:nocheckptr
func fakeSlice(t *testing.T, b []byte, n int64) []byte {
	t.Helper()
	if n > math.MaxInt {
		t.Skip("slices cannot be that long on this platform")
	}
	return unsafe.Slice(unsafe.SliceData(append(bytes.Clone(b), 0)), int(n))
}

// huge is a message whose encoded size is size, without allocating that much
// memory.
type huge struct {
	*fake
	t    *testing.T
	size int64
}

func (m huge) Encode(dst []byte, _ int16) ([]byte, error) {
	return fakeSlice(m.t, append(dst, 0), int64(len(dst))+m.size), nil
}

// TestFrameLimit: header and body together must not have more than MaxLen
// bytes.
func TestFrameLimit(t *testing.T) {
	header, body := newFake(kwire.KindHeader, -1), newFake(kwire.KindRequest, 3)
	const limit = kwire.MaxLen - 4 // the header has 4 bytes
	for size, fits := range map[int64]bool{limit: true, limit + 1: false} {
		check := func(function string, size []byte, err error) {
			t.Helper()
			switch {
			case fits && (err != nil || !bytes.Equal(size, hextest.Bytes(t, "7ffffffe"))):
				t.Errorf("%s: got frame size %x and error %v, want size 7ffffffe", function, size, err)
			case !fits:
				checkError(t, function, err, kwire.ErrBadLength, "Fake v1: more than 2147483646 bytes with its header")
				if len(size) != 0 {
					t.Errorf("%s: got frame size %x and an error, want only the error", function, size)
				}
			}
		}

		b, err := kwire.AppendFrame([]byte{}, header, 0, huge{body, t, size}, 1)
		check("AppendFrame", b[:min(len(b), 4)], err)

		// A number of four bytes and a length of four are before the
		// content.
		var v kwire.Vector
		buffers, err := kwire.FrameBuffers(&v, header, 0, vectored{body, fakeSlice(t, nil, size-8)}, 1)
		b = bytes.Join(buffers[:min(len(buffers), 1)], nil)
		check("FrameBuffers", b[:min(len(b), 4)], err)

		if !fits {
			b, err = kwire.AppendFrame(nil, header, 0, vectored{body, fakeSlice(t, nil, size-8)}, 1)
			check("AppendFrame to nil", b, err)
		}
	}
}
