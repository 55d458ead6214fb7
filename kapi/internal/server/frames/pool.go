package frames

import (
	"fmt"
	"io"
	"math"
	"math/bits"
	"slices"
	"sync"
	"weak"

	"github.com/kgen-go/kgen/internal/poison"
)

// This file reuses the memory of frames with records, which is most of what a broker or a gateway allocates.
//
// It holds spare buffers only weakly. So until one is reused, it is the same garbage as without the
// pool, and a server's budget need not count it.

// MaxPooled is the largest frame that a buffer holds. It has room for the 50 MiB that consumers ask for by default.
const MaxPooled = 64 << 20

const (
	minSize = 512

	// maxUnproven is the memory that a peer gets for announcing a size. For a larger frame, it
	// must first send a sixteenth, as with kwire.ReadFrame. Its previous frame counts for that, which
	// saves a busy connection a read and a copy.
	maxUnproven = 64 << 10
)

// spares has a pool of *weak.Pointer[Buffer] for each class of sizes.
var spares [classes]sync.Pool

// There are four classes for each doubling from minSize to MaxPooled, so a buffer is less than a quarter too large.
const classes = 1 + 4*17

func classOf(size int) (class, capacity int) {
	last := uint(max(size, minSize) - 1)
	shift := bits.Len(last) - 3
	steps := int(last>>shift) + 1 // from 5 to 8
	return 4*(shift-6) + steps - 8, steps << shift
}

// A Buffer holds a frame until Release.
type Buffer struct {
	data []byte
	self *weak.Pointer[Buffer] // in its own allocation, or a pool would keep the buffer alive
}

// Make returns new memory for a large frame that is not reused.
func Make(size int) []byte {
	skew := skewOf(size)
	return make([]byte, skew+size)[skew:]
}

// skewOf returns the unused bytes before a frame. Like that of kwire.ReadFrame, a large one does not start at a page's
// boundary, from where some processors take twice as long to forward it. The sum with size fits an int, also on 32 bits.
func skewOf(size int) int {
	const page = 4 << 10
	if size <= page {
		return 0
	}
	return min(256, math.MaxInt-size)
}

func get(size int) *Buffer {
	class, capacity := classOf(size)
	for {
		spare, found := spares[class].Get().(*weak.Pointer[Buffer])
		if !found {
			break
		}
		if b := spare.Value(); b != nil {
			b.data = b.data[:size]
			return b
		}
	}

	skew := skewOf(capacity)
	memory := slices.Grow([]byte(nil), skew+capacity) // unlike make, it tells what the allocator has added
	b := &Buffer{data: memory[skew : skew+size]}
	self := weak.Make(b)
	b.self = &self
	return b
}

// A Reader reads the frames of one connection, one at a time. The zero value is ready to use.
type Reader struct {
	lastSize int // of the previous frame
}

// Read reads a frame of at most MaxPooled bytes, whose size prefix has been consumed.
func (r *Reader) Read(conn io.Reader, size int) (*Buffer, error) {
	b, err := r.readStart(conn, size)
	if err != nil {
		return nil, fmt.Errorf("frame of size %d: %w", size, err)
	}
	r.lastSize = size
	return b, nil
}

// readStart returns the first size bytes of a frame.
func (r *Reader) readStart(conn io.Reader, size int) (*Buffer, error) {
	proofSize := size / 16
	if size <= maxUnproven || r.lastSize >= proofSize {
		return fill(conn, nil, size)
	}

	proof, err := r.readStart(conn, proofSize)
	if err != nil {
		return nil, err
	}
	defer proof.Release()
	return fill(conn, proof.data, size)
}

// fill returns a buffer of the given size, with start and then bytes from r.
func fill(r io.Reader, start []byte, size int) (*Buffer, error) {
	b := get(size)
	_, err := io.ReadFull(r, b.data[copy(b.data, start):])
	if err == io.EOF {
		err = io.ErrUnexpectedEOF
	}
	return b, err
}

// Frame returns the frame. It has no spare capacity, which could hold another client's bytes.
func (b *Buffer) Frame() []byte { return b.data[:len(b.data):len(b.data)] }

// Memory returns the bytes that b occupies.
func (b *Buffer) Memory() int { return cap(b.data) }

// Release lets any connection reuse b. A buffer that is never released is collected.
func (b *Buffer) Release() {
	class, _ := classOf(len(b.data))
	spares[class].Put(b.self)
}

// Poison overwrites a frame under the race detector, so that a test fails if its handler keeps the records.
func Poison(frame []byte) {
	if !IsRaceBuild && !poison.Frames.Load() {
		return
	}
	for n := copy(frame, "\xdb"); n < len(frame); {
		n += copy(frame[n:], frame[:n])
	}
}
