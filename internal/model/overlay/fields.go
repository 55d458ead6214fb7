package overlay

// This file walks the structs of an overlay ("ours") and of the schema that it replaces ("theirs")
// side by side. It pairs them by the names of the fields that lead to them, so a struct may have
// another name in the overlay, or be common on only one side.

import (
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/model"
)

// A fieldPath is the way from the body of a message to a field. The body's own is nil.
type fieldPath struct {
	parent *fieldPath
	name   string
}

func (p *fieldPath) String() string {
	var names []string
	for ; p != nil; p = p.parent {
		names = append(names, p.name)
	}
	slices.Reverse(names)
	return strings.Join(names, ".")
}

// A pair is the two structs at one path.
type pair struct {
	path         *fieldPath
	ours, theirs *structure
}

// missingFields returns the fields of theirs that ours lacks, outermost first. A field of a common
// struct counts once, and the fields inside a missing field do not count. Nor does a field that no
// version has, or that ends below the lowest version of ours.
//
// Exponentially many paths can lead to a common struct, and quadratically many pairs. To take linear
// time, the walk skips a pair if it has met both structs, even with other partners, and looks for a
// field only until it is missing once.
func missingFields(ours, theirs *message) []*fieldPath {
	relevant := theirs.valid.Intersect(model.Versions{Low: ours.valid.Low, High: model.MaxVersion})
	isIrrelevant := func(f *field) bool { return f.versions.Intersect(relevant).Empty() }

	var missing []*fieldPath
	met := map[*structure]bool{}
	wanted := map[*structure][]*field{} // for each struct of theirs, the fields that were never missing

	for queue := []pair{{ours: ours.body, theirs: theirs.body}}; len(queue) > 0; queue = queue[1:] {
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
			path := &fieldPath{parent: p.path, name: f.name}
			counterpart := p.ours.byKey[f.key()]
			if counterpart == nil {
				missing = append(missing, path)
				continue
			}

			present = append(present, f)
			if f.inner != nil {
				queue = append(queue, pair{path: path, ours: counterpart.innerOrEmpty(), theirs: f.inner})
			}
		}
		wanted[p.theirs] = present
	}
	return missing
}

// innerOrEmpty returns the struct of f, or a struct without fields if f has another type.
func (f *field) innerOrEmpty() *structure {
	if f.inner == nil {
		return &structure{}
	}
	return f.inner
}
