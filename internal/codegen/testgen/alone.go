package testgen

// This file has the style alone. Whether Encode writes a tag depends on conditions that list every
// tagged field of a struct, and every field of a tagged struct. Likewise, it tests each field that
// the version lacks. If several fields are set, one hides a mistake in the condition for another.
// For a FetchResponse, two of the values are:
//
//	{"Responses": [{"Partitions": [{"CurrentLeader": {"LeaderId": 0}}]}]}
//	{"Responses": [{"Partitions": [{"CurrentLeader": {"LeaderEpoch": 0}}]}]}

import (
	"slices"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/value"
)

// loneValues returns values of m in which only one operand of those conditions differs from its default.
func loneValues(m *model.Message, version int16) []*value.Struct {
	w := loneWalk{version: version, visited: map[loneVisit]bool{}}
	values := w.structOf(m.Body, false)
	for _, s := range values {
		emptyRecords(s, version)
	}
	return values
}

type loneWalk struct {
	version int16
	visited map[loneVisit]bool // the paths to a common struct can double with each level
}

type loneVisit struct {
	t     *model.Struct
	inTag bool
}

// structOf returns the lone values of t. If inTag is set, t is written only if it differs from its defaults.
func (w *loneWalk) structOf(t *model.Struct, inTag bool) []*value.Struct {
	visit := loneVisit{t, inTag}
	if w.visited[visit] {
		return nil
	}
	w.visited[visit] = true

	var values []*value.Struct
	for i, f := range t.Fields {
		for _, v := range w.fieldOf(f, inTag) {
			s := value.New(t)
			s.Fields[i] = v
			values = append(values, s)
		}
	}

	isTagged := func(f *model.Field) bool { return f.Tagged.Contains(w.version) }
	if inTag || slices.ContainsFunc(t.Fields, isTagged) {
		s := value.New(t)
		s.Unknown = []value.Tag{{Number: unknownTag(t), Data: []byte("tag")}}
		values = append(values, s)
	}
	return values
}

// fieldOf returns the lone values of f, and those of the structs in it.
func (w *loneWalk) fieldOf(f *model.Field, inTag bool) []any {
	if !f.Versions.Contains(w.version) {
		return refusedValues(f)
	}

	var values []any
	decides := inTag || f.Tagged.Contains(w.version)
	if decides {
		values = otherThanDefault(f, w.version)
	}

	switch {
	case f.Type.Kind == model.StructKind:
		for _, s := range w.structOf(f.Type.Struct, decides) {
			values = append(values, s)
		}
	case holdsStructs(f.Type):
		for _, s := range w.structOf(f.Type.Elem.Struct, false) { // any element makes the array differ
			values = append(values, []any{s})
		}
	}
	return values
}

// refusedValues returns a value of f that Encode must refuse in a version without f, if there is one.
func refusedValues(f *model.Field) []any {
	if f.Ignorable || f.Versions.Empty() {
		return nil
	}
	values := otherThanDefault(f, f.Versions.Low)
	if len(values) == 0 || values[0] == nil { // a nil slice never counts as set
		return nil
	}
	return values[:1]
}

// otherThanDefault returns a filled value, an empty one and null, unless f has it by default or does not allow it.
func otherThanDefault(f *model.Field, version int16) []any {
	e := sampler{style: alone, version: version, flexible: true}
	values := []any{e.valueOf(f.Type)}

	switch f.Type.Kind {
	case model.Bool:
		values = []any{true, false}
	case model.Array:
		values = append(values, []any{})
	case model.StructKind:
		values = append(values, value.New(f.Type.Struct))
	default:
		values = append(values, zeroOf(f.Type.Kind))
	}
	if f.Nullable.Contains(version) {
		values = append(values, nil)
	}

	return slices.DeleteFunc(values, func(v any) bool { return value.IsDefault(f, v) })
}
