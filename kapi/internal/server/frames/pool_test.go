package frames

import (
	"bytes"
	"errors"
	"io"
	"math"
	"reflect"
	"runtime"
	"testing"

	"github.com/kgen-go/kgen/internal/poison"
)

func TestClassesWasteLessThanAQuarter(t *testing.T) {
	var capacities [classes]int
	for step := 0; step < MaxPooled; step += 64 { // classes change only at these
		for _, size := range []int{step, step + 1, step + 64} {
			class, capacity := classOf(size)
			if capacity < size || capacity > minSize && capacity >= size+size/4+1 || class < 0 || class >= classes {
				t.Fatalf("classOf(%d) = %d, %d", size, class, capacity)
			}
			if other := capacities[class]; other != 0 && other != capacity {
				t.Fatalf("class %d has the capacities %d and %d", class, other, capacity)
			}
			capacities[class] = capacity
		}
	}
}

func numbered(size int) []byte {
	data := make([]byte, size)
	for i := range data {
		data[i] = byte(i % 251)
	}
	return data
}

func TestReadReturnsExactlyTheFrame(t *testing.T) {
	for _, size := range []int{4, minSize + 1, maxUnproven, maxUnproven + 1, 1_000_000, 999_999, 3 << 20} {
		input := numbered(size + 1)
		r := bytes.NewReader(input)

		b, err := new(Reader).Read(r, size)

		if err != nil {
			t.Fatal(err)
		}
		if frame := b.Frame(); !bytes.Equal(frame, input[:size]) || cap(frame) != size || r.Len() != 1 || b.Memory() < size {
			t.Errorf("Read(%d) differs from the input, with a capacity of %d, and leaves %d bytes", size, cap(frame), r.Len())
		}
		b.Release()
	}
}

// A spy notes the largest buffer that it has been asked to fill.
type spy struct {
	io.Reader
	largest int
}

func (s *spy) Read(p []byte) (int, error) {
	s.largest = max(s.largest, len(p))
	return s.Reader.Read(p)
}

func TestStalledClientHoldsLittleMemory(t *testing.T) {
	const size = 1 << 20
	for name, test := range map[string]struct {
		earlier     []int // the sizes of whole frames
		sent        int
		getsTheRest bool
	}{
		"nothing":                   {},
		"almost_a_sixteenth":        {sent: size/16 - 1},
		"a_sixteenth":               {sent: size / 16, getsTheRest: true},
		"almost_a_sixteenth_before": {earlier: []int{size/16 - 1}},
		"a_sixteenth_before":        {earlier: []int{size / 16}, getsTheRest: true},
		"a_small_frame_since":       {earlier: []int{size, 100}},
	} {
		t.Run(name, func(t *testing.T) {
			var frames Reader
			for _, size := range test.earlier {
				if _, err := frames.Read(bytes.NewReader(make([]byte, size)), size); err != nil {
					t.Fatal(err)
				}
			}
			r := &spy{Reader: bytes.NewReader(make([]byte, test.sent))}

			_, err := frames.Read(r, size)

			if !errors.Is(err, io.ErrUnexpectedEOF) || r.largest > maxUnproven != test.getsTheRest {
				t.Errorf("Read() = %v, with a buffer of %d bytes", err, r.largest)
			}
		})
	}
}

func TestMemoryForTheLargestFrameGrowsAsItArrives(t *testing.T) {
	for _, sent := range []int{0, 16 << 10, 64 << 10, 256 << 10, 1 << 20} {
		r := &spy{Reader: bytes.NewReader(make([]byte, sent))}

		_, err := new(Reader).Read(r, MaxPooled)

		if !errors.Is(err, io.ErrUnexpectedEOF) || r.largest > max(maxUnproven, 16*sent) {
			t.Errorf("after %d bytes, Read() = %v, with a buffer of %d bytes", sent, err, r.largest)
		}
	}
}

func TestSpareBufferIsReusedButNotKeptAlive(t *testing.T) {
	b := get(5000)
	isReused := false
	for range 100 { // a sync.Pool may drop any item
		b.Release()
		next := get(4999)
		isReused, b = isReused || next == b, next
	}
	spare := b.self
	b.Release()

	runtime.GC()

	if !isReused || spare.Value() != nil {
		t.Errorf("a buffer is reused: %t, and survives a collection: %t", isReused, spare.Value() != nil)
	}
}

func TestPoisonOverwritesOnlyInTests(t *testing.T) {
	for _, isOn := range []bool{true, false} {
		poison.Frames.Store(isOn)
		frame := make([]byte, 1000)

		Poison(frame)
		Poison(nil)

		want := len(frame)
		if isOn || IsRaceBuild {
			want = 0
		}
		if kept := bytes.Count(frame, []byte{0}); kept != want {
			t.Errorf("with poison.Frames %t, %d bytes are unchanged, want %d", isOn, kept, want)
		}
	}
}

func TestLargeFrameDoesNotStartAPage(t *testing.T) {
	for _, size := range []int{16 << 10, 1_000_000} {
		for name, frame := range map[string][]byte{"get": get(size).Frame(), "Make": Make(size)} {
			if offset := reflect.ValueOf(frame).Pointer() % 4096; offset == 0 {
				t.Errorf("%s(%d) starts a page", name, size)
			}
		}
	}
}

// On 32 bits, a peer can announce these sizes.
func TestSkewOfTheLargestFramesDoesNotOverflow(t *testing.T) {
	for _, size := range []int{math.MaxInt - 256, math.MaxInt - 255, math.MaxInt} {
		if total := skewOf(size) + size; total < size {
			t.Errorf("a frame of %d bytes allocates %d", size, total)
		}
	}
}

func TestMemoryIncludesTheRoundingOfTheAllocator(t *testing.T) {
	const size, page = 32 << 10, 8 << 10 // with its skew, the frame needs another of the runtime's pages

	if got, want := get(size).Memory(), size+page-skewOf(size); got != want {
		t.Errorf("Memory() = %d, want %d", got, want)
	}
}
