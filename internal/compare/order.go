package compare

import (
	"slices"

	"github.com/kgen-go/kgen/internal/model"
)

// compareOrder reports fields that changed their position. It ignores fields that do
// not exist in the same version. To report as few fields as possible, it keeps
// the longest sequence of fields whose order did not change.
func (c *comparer) compareOrder(pairs []fieldPair, from []*model.Field, path string, in scope) {
	var inline []fieldPair // fields that are not always tagged
	var positions []int    // positions of their old fields in from
	for _, p := range pairs {
		if !inlineVersions(p.old).Empty() && !inlineVersions(p.new).Empty() {
			inline = append(inline, p)
			positions = append(positions, slices.Index(from, p.old))
		}
	}

	kept := longestIncreasing(positions)
	inOldOrder := slices.SortedFunc(slices.Values(inline), func(a, b fieldPair) int {
		return slices.Index(from, a.old) - slices.Index(from, b.old)
	})

	for i, p := range inline {
		if slices.Contains(kept, i) {
			continue
		}
		if s := movedVersions(inline, positions, i, in); !s.all.Empty() {
			was, is := positionTexts(inOldOrder, inline, positions, i)
			at := subject{path: join(path, p.new.Name), oldPos: p.old.Pos, newPos: p.new.Pos}
			c.compareEncoding(at, Order, s, Added, was, is)
		}
	}
}

// movedVersions returns the range from the first to the last version in which
// the i-th field swapped positions with another one.
func movedVersions(pairs []fieldPair, positions []int, i int, in scope) scope {
	inlineBoth := func(p fieldPair) scope { return in.within(inlineVersions(p.old)).within(inlineVersions(p.new)) }
	result := noVersion
	for j := range pairs {
		if swapped(positions, i, j) {
			both := inlineBoth(pairs[i])
			other := inlineBoth(pairs[j])
			result.all = result.all.Hull(both.all.Intersect(other.all))
			result.stable = result.stable.Hull(both.stable.Intersect(other.stable))
		}
	}
	return result
}

// swapped reports whether the i-th and the j-th field had the opposite order in the old
// struct, in which the fields had the given positions.
func swapped(positions []int, i, j int) bool { return (j < i) != (positions[j] < positions[i]) }

// positionTexts describes the old and the new position of to[i], which must have swapped
// positions with another field. The texts always differ.
func positionTexts(from, to []fieldPair, positions []int, i int) (was, is string) {
	was, is = positionText(from, slices.Index(from, to[i])), positionText(to, i)
	if was != is {
		return was, is
	}

	// The field has moved together with the one before it, so name one that it has passed.
	passed := 0
	for !swapped(positions, i, passed) {
		passed++
	}

	name := to[passed].new.Name
	if passed < i {
		return "before " + name, "after " + name
	}
	return "after " + name, "before " + name
}

// positionText describes the position of the i-th field.
func positionText(fields []fieldPair, i int) string {
	if i == 0 {
		return "first"
	}
	return "after " + fields[i-1].new.Name
}

// longestIncreasing returns the indexes of a longest increasing subsequence.
func longestIncreasing(values []int) []int {
	// best[i] is the longest such sequence that ends with values[i].
	best := make([][]int, len(values))
	var longest []int
	for i := range values {
		for j := range i {
			if values[j] < values[i] && len(best[j]) > len(best[i]) {
				best[i] = best[j]
			}
		}
		best[i] = append(slices.Clone(best[i]), i)
		if len(best[i]) > len(longest) {
			longest = best[i]
		}
	}
	return longest
}
