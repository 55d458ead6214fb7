package arena

import (
	"runtime"
	"slices"
	"strings"
	"testing"
	"unsafe"
	"weak"
)

func makeSlice[T any](a *Arena, n int) []T {
	return unsafe.Slice((*T)(a.Make((*T)(nil), unsafe.Sizeof(*new(T)), n)), n)
}

// Each byte of the input is a call. Slices must start as zeros, and keep their values until Reset.
// Strings must keep theirs forever.
func FuzzArena(f *testing.F) {
	f.Add([]byte{1, 2, 3, 5, 6, 7, 0, 1, 2, 3, 253, 254, 255, 1, 2, 0, 0, 253, 254})
	f.Add([]byte(strings.Repeat("\xff\xfe\xfd\x05\x00", 30)))

	f.Fuzz(func(t *testing.T, calls []byte) {
		var a Arena
		var untilReset, forever []func() bool
		check := func(checks []func() bool) {
			for i, isIntact := range checks {
				if !isIntact() {
					t.Fatalf("value %d has changed", i)
				}
			}
		}

		for i, call := range calls {
			switch n := 1 + int(call/4); call % 4 {
			case 0:
				check(untilReset)
				a.Reset()
				untilReset = nil
			case 1:
				untilReset = append(untilReset, fill(t, makeSlice[uintptr](&a, n), uintptr(i+1)))
			case 2: // the same size, but another type
				untilReset = append(untilReset, fill(t, makeSlice[*int](&a, n), &i))
			case 3:
				want := strings.Repeat(string(rune('a'+i%26)), n*n+n)
				got := a.Text([]byte(want))
				forever = append(forever, func() bool { return got == want })
			}
		}
		check(untilReset)
		check(forever)
	})
}

// fill sets the elements of list, which must be zero. The result reports whether they still have the value.
func fill[T comparable](t *testing.T, list []T, value T) (isIntact func() bool) {
	t.Helper()
	for i := range list {
		if list[i] != *new(T) {
			t.Fatalf("element %d of a new slice is %v", i, list[i])
		}
		list[i] = value
	}
	return func() bool { return !slices.ContainsFunc(list, func(v T) bool { return v != value }) }
}

func TestResetReusesMemoryUpToTheLimit(t *testing.T) {
	for size, want := range map[int]bool{1: true, 4 << 20: true, 4<<20 + 1: false} {
		var a Arena
		first := makeSlice[byte](&a, size)

		a.Reset()

		if isReused := &makeSlice[byte](&a, size)[0] == &first[0]; isReused != want {
			t.Errorf("%d bytes are reused: %t, want %t", size, isReused, want)
		}
	}
}

func TestLimitAppliesToAllChunksTogether(t *testing.T) {
	const mib = 1 << 20
	for name, test := range map[string]struct {
		bytes     []int // the lengths of slices, in order
		words     int   // of a slice with eight bytes in each element, which comes last
		wantReuse bool
	}{
		"two types at the limit":            {bytes: []int{2 * mib}, words: 2 * mib / 8, wantReuse: true},
		"two types above the limit":         {bytes: []int{2*mib + 1}, words: 2 * mib / 8},
		"a small chunk after a huge one":    {bytes: []int{5 * mib}, words: 1},
		"a replaced chunk no longer counts": {bytes: []int{mib, 3 * mib}, words: mib / 8, wantReuse: true},
		"its replacement counts in full":    {bytes: []int{mib, 3*mib + 1}, words: mib / 8},
	} {
		t.Run(name, func(t *testing.T) {
			var a Arena
			for _, n := range test.bytes {
				makeSlice[byte](&a, n)
			}
			first := makeSlice[uint64](&a, test.words)

			a.Reset()

			if isReused := &makeSlice[uint64](&a, test.words)[0] == &first[0]; isReused != test.wantReuse {
				t.Errorf("the memory is reused: %t, want %t", isReused, test.wantReuse)
			}
		})
	}
}

func TestPointersKeepTheirTargetsUntilReset(t *testing.T) {
	var a Arena
	makeSlice[uintptr](&a, 1)
	target := new([64]byte)
	watched := weak.Make(target)
	makeSlice[*[64]byte](&a, 1)[0] = target

	isAliveBefore := survives(watched)
	a.Reset()
	isAliveAfter := survives(watched)

	if !isAliveBefore || isAliveAfter {
		t.Errorf("the target is alive before Reset: %t, and after it: %t", isAliveBefore, isAliveAfter)
	}
	runtime.KeepAlive(&a)
}

// survives collects garbage, and reports whether p is still valid. If it were inlined, the caller could hold on to the target.
//
//go:noinline
func survives(p weak.Pointer[[64]byte]) bool {
	runtime.GC()
	return p.Value() != nil
}

func TestRecurringTextIsCopiedOnce(t *testing.T) {
	var a Arena
	first := a.Text([]byte("orders"))
	a.Text([]byte("payments"))
	a.Reset()

	if again := a.Text([]byte("orders")); unsafe.StringData(again) != unsafe.StringData(first) {
		t.Error("the text was copied again")
	}
}

func TestSimilarTextsStayDistinct(t *testing.T) {
	var a Arena
	for _, want := range []string{"a-x-name", "a-y-name", "a-x-name", "a-x-nam", "a", "aa"} {
		if got := a.Text([]byte(want)); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestEachByteOfATextMatters(t *testing.T) {
	var a Arena
	for n := 1; n <= 40; n++ {
		plain := strings.Repeat("x", n)
		for i := range n {
			for _, want := range []string{plain, plain[:i] + "y" + plain[i+1:], plain} {
				if got := a.Text([]byte(want)); got != want {
					t.Fatalf("got %q, want %q", got, want)
				}
			}
		}
	}
}

func TestCopiesDoNotHandOutTheSameMemory(t *testing.T) {
	var a Arena
	a.Text([]byte("first"))
	makeSlice[int](&a, 10)
	a.Reset()
	b := a

	text, list := a.Text([]byte("a")), makeSlice[int](&a, 1)
	b.Text([]byte("b"))
	makeSlice[int](&b, 1)[0] = 1

	if text != "a" || list[0] != 0 {
		t.Errorf("the copy has changed the values to %q and %v", text, list)
	}
}

func TestElementsMayHaveNoSize(t *testing.T) {
	var a Arena
	for _, n := range []int{1, 1 << 30, 3} {
		if got := len(makeSlice[struct{}](&a, n)); got != n {
			t.Errorf("got %d elements, want %d", got, n)
		}
		a.Reset()
	}
}
