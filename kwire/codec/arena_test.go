package codec_test

import (
	"reflect"
	"runtime"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/codec"
)

// The tests here call each function that converts an arena's memory. Unlike the suites
// of generated code, they also run under the race detector, which checks those conversions.

// A cell has a pointer, and a size that is not a power of two.
type cell struct {
	value *int
	_     [2]int
}

// A cellSource returns n cells, and takes any slab that it needs from the caller.
type cellSource func(d *codec.Decoder, slab *codec.Slab[cell], n int) []cell

// arrayOf returns the input for n elements of one byte, and enough of a rest for a slab to plan ahead.
func arrayOf(n int) []byte { return append(codec.AppendCompactLen(nil, n), make([]byte, n+100)...) }

var cellSources = map[string]cellSource{
	"Array": func(d *codec.Decoder, _ *codec.Slab[cell], n int) (list []cell) {
		codec.Array(d, arrayOf(n), 0, codec.Compact, 1, &list, "F")
		return list
	},
	"OuterArray": func(d *codec.Decoder, _ *codec.Slab[cell], n int) (list []cell) {
		codec.OuterArray(d, arrayOf(n), 0, codec.Compact, 1, &list, new(codec.Slab[int64]), "F")
		return list
	},
	"InnerArray": func(d *codec.Decoder, slab *codec.Slab[cell], n int) (list []cell) {
		codec.InnerArray(d, arrayOf(n), 0, codec.Compact, 1, &list, slab, 10, "F")
		return list
	},
	"InnerArray of the only outer element": func(d *codec.Decoder, slab *codec.Slab[cell], n int) (list []cell) {
		var outer []byte
		codec.OuterArray(d, arrayOf(1), 0, codec.Compact, 1, &outer, slab, "F")
		codec.InnerArray(d, arrayOf(n), 0, codec.Compact, 1, &list, slab, 1, "F")
		return list
	},
}

// Slices must start as zeros, have no spare capacity, and keep their values until Reset.
func TestArraysInAnArenaAreSeparate(t *testing.T) {
	lengths := []int{1, 3, 0, 1, 2, 700, 1, 40, 1}
	for name, source := range cellSources {
		t.Run(name, func(t *testing.T) {
			var arena kwire.Arena
			for range 3 {
				arena.Reset()
				var d codec.Decoder
				var slab codec.Slab[cell]
				d.Begin(&arena, nil, 0)

				var lists [][]cell
				for i, n := range lengths {
					list := source(&d, &slab, n)
					if list == nil || cap(list) != n || !slices.Equal(list, make([]cell, n)) {
						t.Fatalf("got %v with capacity %d, want exactly %d zero cells", list, cap(list), n)
					}
					for j := range list {
						list[j].value = &i
					}
					lists = append(lists, list)
				}

				runtime.GC()
				for i, list := range lists {
					if slices.ContainsFunc(list, func(c cell) bool { return *c.value != i }) {
						t.Fatalf("list %d has changed", i)
					}
				}
			}
		})
	}
}

func TestResetTakesBackArrays(t *testing.T) {
	for name, source := range cellSources {
		for _, n := range []int{1, 2} {
			var arena kwire.Arena
			var d codec.Decoder
			d.Begin(&arena, nil, 0)
			list := source(&d, new(codec.Slab[cell]), n)
			list[n-1].value = new(int)

			arena.Reset()

			if list[n-1].value != nil {
				t.Errorf("%s of length %d: Reset has left a pointer", name, n)
			}
		}
	}
}

func TestResetTakesBackStructsAndScalarsButNotStrings(t *testing.T) {
	type values struct {
		Alone    *int32
		FromSlab *int64
		Ints     []int16
		Strings  []string
		Kept     string
	}
	var arena kwire.Arena
	var d codec.Decoder
	d.Begin(&arena, nil, 0)

	got := values{Alone: codec.NewAlone[int32](&d), FromSlab: codec.New(&d, new(codec.Slab[int64]), 5, 100, 8)}
	*got.Alone, *got.FromSlab = 1, 2
	codec.Ints(&d, []byte{2, 0, 7}, 0, codec.Compact, &got.Ints, nil, 1, "F")
	d.Strings([]byte{2, 3, 'h', 'i'}, 0, codec.Compact, &got.Strings, new(codec.Slab[string]), 5, "F")
	got.Kept = got.Strings[0]

	arena.Reset()
	d.Strings([]byte{2, 3, 'n', 'o'}, 0, codec.Compact, new([]string), nil, 1, "F")

	want := values{Alone: new(int32), FromSlab: new(int64), Ints: []int16{0}, Strings: []string{"no"}, Kept: "hi"}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("after Reset, got %+v, want %+v", got, want)
	}
}
