package codec

import (
	"reflect"
	"testing"
)

// The figures are those in the comment of chunkLen.
func TestChunksFollowTheWorkedExample(t *testing.T) {
	const free, size, width = 0, 1, 40
	var p pace

	first := p.chunkLen(20, free, 10, 9200, size, width)
	atPace := p.lenAtPace(free, 7200)
	second := p.chunkLen(8, free, 9, 7200, size, width)

	if first != 20 || atPace != 82 || second != 72 {
		t.Errorf("got chunks of %d and %d elements, and %d at the pace; want 20, 72 and 82", first, second, atPace)
	}
}

func TestEstimatesAreRoundedUpToCheapSizes(t *testing.T) {
	const free, size, width = 0, 1, 100
	for name, test := range map[string]struct{ n, expected, left, want int }{
		"40 become 48, which fill 4864 bytes": {n: 4, expected: 37, left: 1000, want: 48},
		"the input limits the result":         {n: 4, expected: 37, left: 44, want: 44},
		"a small chunk stays small":           {n: 4, expected: 9, left: 1000, want: 12},
		"a single slice gets no spare":        {n: 40, expected: 2, left: 1000, want: 40},
	} {
		var p pace

		if got := p.chunkLen(test.n, free, test.expected, test.left, size, width); got != test.want {
			t.Errorf("%s: got a chunk of %d elements, want %d", name, got, test.want)
		}
	}
}

// The untyped code reads and writes a Slab through a pointer to a slab.
func TestUntypedSlabHasTheLayoutOfSlab(t *testing.T) {
	typed, untyped := reflect.TypeFor[Slab[string]](), reflect.TypeFor[slab]()
	if typed.NumField() != untyped.NumField() {
		t.Fatalf("got %d fields, want %d", untyped.NumField(), typed.NumField())
	}
	for i := range typed.NumField() {
		got, want := untyped.Field(i), typed.Field(i)
		if got.Name != want.Name || got.Offset != want.Offset || got.Type.Size() != want.Type.Size() {
			t.Errorf("got the field %v, want %v", got, want)
		}
	}
}
