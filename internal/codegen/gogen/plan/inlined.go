package plan

import (
	"slices"

	"github.com/kgen-go/kgen/internal/codegen/gotype"
	"github.com/kgen-go/kgen/internal/model"
)

// This file decides which structs are inlined, and plans their inner arrays. A ProduceResponse has
// topics, each topic has partitions, and each partition has record errors, of which there are
// usually none. The partitions are inlined, so that the usual one needs no call:
//
//	for j, list := 0, m.PartitionResponses; j < len(list); j++ {
//		elem := &list[j]
//		...
//		if codec.NoElements(b, i, codec.Compact, &elem.RecordErrors) {
//			i++
//		} else if i = elem.decodeRecordErrorsFlexible(d, b, i, version, ...); i < 0 {
//
// The record errors are inlined too, in the loop of that method. The topics are not: they
// nearly always have partitions, so their loop would still make a call for each.

// inlinedStructs returns the structs whose code goes into the loop over the array that contains
// them. Such a struct must not be used anywhere else. It may hold other structs only if its array
// is itself inside an array, and the loop has a short step for each of them. It may have only one
// inner array, because with more, an element could take more calls than it saves.
func (a *analysis) inlinedStructs() structSet {
	users := map[*model.Struct][]*model.Field{}
	for _, s := range a.m.LiveStructs() {
		for _, f := range s.LiveFields() {
			if inner := f.Type.Inner(); inner != nil {
				users[inner] = append(users[inner], f)
			}
		}
	}

	inlined := structSet{}
	for s, fields := range users {
		inOneUntaggedArray := len(fields) == 1 && fields[0].IsStructArray() && fields[0].Tagged.Empty()
		if inOneUntaggedArray && a.fitsIntoLoop(s) {
			inlined[s] = true
		}
	}
	return inlined
}

func (a *analysis) fitsIntoLoop(s *model.Struct) bool {
	fields := s.LiveFields()
	if !a.innerElems[s] {
		return !slices.ContainsFunc(fields, holdsStruct)
	}
	return !slices.ContainsFunc(fields, lacksShortStep) && len(untaggedStructArrays(s)) <= 1
}

// untaggedStructArrays returns the arrays of structs that s has outside its tag section, in any version.
func untaggedStructArrays(s *model.Struct) []*model.Field {
	var arrays []*model.Field
	for _, f := range s.LiveFields() {
		if f.IsStructArray() && !untaggedVersions(f).Empty() {
			arrays = append(arrays, f)
		}
	}
	return arrays
}

func holdsStruct(f *model.Field) bool { return f.Type.Inner() != nil }

// lacksShortStep reports whether f holds a struct that a loop cannot leave to a method.
// A tagged field has encodeTags and decodeTags, and most arrays have an [innerArrayStep].
func lacksShortStep(f *model.Field) bool {
	untagged := untaggedVersions(f)
	if !holdsStruct(f) || untagged.Empty() {
		return false
	}

	refusesNilInSome := nilRefusal(f, untagged) != never
	clashesWithTags := gotype.FieldName(f.Name) == "Tags" // its method would be named encodeTags
	return !f.IsStructArray() || refusesNilInSome || clashesWithTags
}

// An innerArrayStep handles an inner array that has no elements. For any other, and for
// malformed input, it calls a method that has the [structArrayStep].
type innerArrayStep struct {
	field
	Form lengthForm
	Call call
	// Run is the preceding run, if encoding puts the length into its last byte.
	// That saves a check of the buffer's capacity.
	Run *run
}

// addInnerArray adds the inner array f for the versions v, which have one layout.
func (p *planner) addInnerArray(f *model.Field, v model.Versions) {
	method := p.calls(p.s, v, p.remaining())[0]
	method.Suffix = arraySuffix(f, method.Suffix)
	st := &innerArrayStep{field: p.newField(f), Form: formOf(f, v), Call: method}

	if st.Form.Compact() && p.endsWithLongRun(v) {
		st.Run = p.openRun
		st.Run.HasNextLength = true
	}

	p.openRun = nil
	p.add(guardOf(v, p.variant), &step{Inner: st})
}

// endsWithLongRun reports whether the last step of encoding is a run for the versions v that has the variable p.
func (p *planner) endsWithLongRun(v model.Versions) bool {
	if p.openRun == nil || p.openRunVersions != v {
		return false
	}
	last := p.encode[len(p.encode)-1]
	step := last.Then[len(last.Then)-1]
	return step.Run == p.openRun && step.usesP()
}

// arrayFunctions plans the methods for the inner array of the inlined struct s, in the variant v.
func (a *analysis) arrayFunctions(s *model.Struct, v model.Versions) []Function {
	var functions []Function
	for _, f := range untaggedStructArrays(s) {
		untagged := untaggedVersions(f).Intersect(v)
		if untagged.Empty() {
			continue
		}

		d := a.signature(s, v)
		d.Suffix, d.Purpose = arraySuffix(f, d.Suffix), "an array that has elements"
		d.Body = a.planInnerArray(s, f, untagged)
		functions = append(functions, d)
	}
	return functions
}

// arraySuffix returns what follows "encode" and "decode" in the names of the methods for the inner array f.
func arraySuffix(f *model.Field, variantSuffix string) string {
	return gotype.FieldName(f.Name) + variantSuffix
}

// planInnerArray returns the plan of the methods for the inner array f of s, in the versions v.
func (a *analysis) planInnerArray(s *model.Struct, f *model.Field, v model.Versions) *plan {
	inCaller := pendingErrors{Encoding: true, Decoding: true} // the loop does not check before the call
	p := &planner{a: a, s: s, variant: v, scope: openCodedScope, pending: inCaller}
	p.addVariableWidth(f, v)
	return p.end(&sectionStep{scope: p.scope}) // it has no tags, and only returns
}
