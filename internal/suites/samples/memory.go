package samples

import (
	"cmp"
	"reflect"
	"slices"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/kwire"
)

// This file checks which memory the parts of a decoded message share, with each other and with the input.

// A region is the memory of a slice, up to its capacity, or of a struct behind a pointer.
type region struct {
	start, end uintptr
	path       string
}

// regionOf returns the memory of count elements, starting at the slice or pointer v.
func regionOf(v reflect.Value, count int, path string) region {
	size := uintptr(count) * v.Type().Elem().Size()
	return region{start: v.Pointer(), end: v.Pointer() + size, path: path}
}

// holds reports whether the string v is in the region.
func (r region) holds(v reflect.Value) bool { return r.start <= v.Pointer() && v.Pointer() < r.end }

// checkMemory checks m, which has been decoded from input with the flags. With AliasStrings, m must be new.
func (c *checker) checkMemory(s *sample, m kwire.Message, how string, input []byte, flags kwire.DecodeFlags) {
	if first, second, found := findOverlap(m); found {
		c.problem(s, "%s: %s and %s share memory", how, first.path, second.path)
	}

	in := regionOf(reflect.ValueOf(input), len(input), "")
	if flags&kwire.AliasStrings != 0 {
		c.checkAliased(s, m, how, in)
		return
	}
	eachPart(m, func(part reflect.Value, path string) {
		if part.Kind() == reflect.String && part.Len() > 0 && in.holds(part) {
			c.problem(s, "%s: %s aliases the input", how, path)
		}
	})
}

// checkAliased checks that the string fields of m alias the input. Decoding may keep a default instead.
func (c *checker) checkAliased(s *sample, m kwire.Message, how string, input region) {
	for _, t := range twinsOf(m, s.value) {
		for _, f := range t.want.Type.Fields {
			if !isInGo(f) || f.Type.Kind != model.String {
				continue
			}

			text := t.field(f)
			if !f.Nullable.Empty() {
				text = text.FieldByName("Value")
			}
			if text.Len() > 0 && text.String() != f.Default.String && !input.holds(text) {
				c.problem(s, "%s: %s does not alias the input", how, f.Name)
			}
		}
	}
}

// findOverlap returns two parts of m that share memory.
func findOverlap(m kwire.Message) (first, second region, found bool) {
	var regions []region
	eachPart(m, func(part reflect.Value, path string) {
		switch {
		case part.Kind() == reflect.Slice:
			regions = append(regions, regionOf(part, part.Cap(), path))
		case part.Kind() == reflect.Pointer && !part.IsNil():
			regions = append(regions, regionOf(part, 1, path))
		}
	})

	regions = slices.DeleteFunc(regions, func(r region) bool { return r.start == r.end })
	slices.SortStableFunc(regions, func(a, b region) int { return cmp.Compare(a.start, b.start) })
	for i := 1; i < len(regions); i++ {
		if regions[i].start < regions[i-1].end {
			return regions[i-1], regions[i], true
		}
	}
	return region{}, region{}, false
}
