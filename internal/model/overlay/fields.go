package overlay

// This file walks the structs of an overlay ("ours") and of the schema that it replaces ("theirs")
// side by side. It pairs them by the names of the fields that lead to them, so a struct may have
// another name in the overlay, or be common on only one side.

import (
	"slices"

	"github.com/kgen-go/kgen/internal/model"
)

// A pair is the two structs at one path.
type pair struct{ ours, theirs *structure }

// missingFields returns the fields of theirs that ours lacks, outermost first. A field of a common
// struct counts once, and the fields inside a missing field do not count. Nor does a field that
// is in none of the shared versions.
//
// Exponentially many paths can lead to a common struct, and quadratically many pairs. To take linear
// time, the walk skips a pair if it has met both structs, even with other partners, and looks for a
// field only until it is missing once.
func missingFields(ours, theirs *structure, shared model.Versions) []Gap {
	isIrrelevant := func(f *field) bool { return f.versions.Intersect(shared).Empty() }

	var missing []Gap
	met := map[*structure]bool{}
	wanted := map[*structure][]*field{} // for each struct of theirs, the fields that were never missing

	for queue := []pair{{ours, theirs}}; len(queue) > 0; queue = queue[1:] {
		p := queue[0]
		if met[p.ours] && met[p.theirs] {
			continue
		}
		if !met[p.theirs] {
			wanted[p.theirs] = slices.DeleteFunc(slices.Clone(p.theirs.fields), isIrrelevant)
		}
		met[p.ours], met[p.theirs] = true, true

		var present []*field
		for _, f := range wanted[p.theirs] {
			counterpart := p.ours.byKey[f.key()]
			if counterpart == nil {
				missing = append(missing, Gap{Pos: p.ours.pos, Field: f.name})
				continue
			}

			present = append(present, f)
			if f.inner != nil {
				queue = append(queue, pair{ours: counterpart.innerOrEmpty(), theirs: f.inner})
			}
		}
		wanted[p.theirs] = present
	}
	return missing
}

// innerOrEmpty returns the struct of f, or a struct without fields if f has another type.
func (f *field) innerOrEmpty() *structure {
	if f.inner == nil {
		return &structure{pos: f.pos}
	}
	return f.inner
}
