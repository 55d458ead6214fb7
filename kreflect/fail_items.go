package kreflect

import "slices"

// This file finds the items of a request that an array of results in the response is about;
// fail_match.go has the whole rule. The names of the arrays often differ, so it scores what
// their elements have in common. For Produce v9:
//
//	results (to)        items (from)   shared fields  score
//	Responses           TopicData      Name           2
//	PartitionResponses  PartitionData  Index          2
//
// The highest score wins, and among equals the first array on the wire.

// findItems finds the items in parent that an array of results is about.
func (m matcher) findItems(to *Field, parent *Struct) []itemSource {
	arrays := m.candidates(to, parent)
	if from := m.mostSimilar(to, arrays); from != nil {
		return m.sources(to, from)
	}

	// AlterReplicaLogDirs has a result for each topic, but requests them by directory.
	if deeper := m.similarWithin(to, arrays); len(deeper) > 0 {
		return deeper
	}

	// The results of CreateAcls repeat nothing. Only their order ties them to the items.
	if to.Struct.onlyOutcomes() {
		return m.sources(to, arrays...)
	}
	return nil
}

// sources returns a source of items for each of the arrays, with the plan for their results.
func (m matcher) sources(to *Field, arrays ...*Field) []itemSource {
	var all []itemSource
	for _, from := range arrays {
		all = append(all, itemSource{array: from.list(), plan: m.planResult(to.Struct, from)})
	}
	return all
}

// candidates returns the arrays of s that share a version with the results.
func (m matcher) candidates(to *Field, s *Struct) (arrays []*Field) {
	for _, from := range s.byPreference() {
		if from.Array && m.hasBoth(to, from) {
			arrays = append(arrays, from)
		}
	}
	return arrays
}

// mostSimilar returns the first of the arrays with the highest score, or nil if all are
// unrelated to the results.
func (m matcher) mostSimilar(to *Field, arrays []*Field) (best *Field) {
	bestScore := unrelated
	for _, from := range arrays {
		if score := m.similarity(to, from); score > bestScore {
			best, bestScore = from, score
		}
	}
	return best
}

// similarWithin looks one level deeper, into the elements of the arrays. It takes every
// array there that is related to the results, not only the most similar.
func (m matcher) similarWithin(to *Field, arrays []*Field) (sources []itemSource) {
	isUnrelated := func(from *Field) bool { return m.similarity(to, from) == unrelated }
	for _, outer := range arrays {
		if outer.Struct == nil {
			continue
		}
		if inner := slices.DeleteFunc(m.candidates(to, outer.Struct), isUnrelated); len(inner) > 0 {
			sources = append(sources, itemSource{array: outer.list(), nested: m.sources(to, inner...)})
		}
	}
	return sources
}

// The array that shares most fields with the results wins. Between arrays of structs, a hint
// only breaks a tie. For an array of plain values, a hint alone makes a match, so findItems
// does not try its fallbacks.
const (
	unrelated   = 0
	hint        = 1
	sharedField = 2
)

// similarity scores how much the elements of two arrays have in common.
func (m matcher) similarity(to, from *Field) int {
	if from.Struct == nil { // plain values have no fields to compare
		key := m.keyFor(to.Struct, from)
		switch {
		case key == nil:
			return unrelated
		case sameEntity(key, from):
			return sharedField
		}
		return hint // only the types agree
	}

	score := unrelated
	for _, a := range to.Struct.Fields {
		isShared := func(b *Field) bool { return m.hasBoth(a, b) && sameMeaning(a, b) }
		if slices.ContainsFunc(from.Struct.Fields, isShared) {
			score += sharedField
		}
	}
	if score != unrelated && to.GoName == from.GoName {
		score += hint
	}
	return score
}

func sameEntity(a, b *Field) bool { return a.Entity != "" && a.Entity == b.Entity }

// sameMeaning reports whether two fields have the same meaning, judging by
// their names and entities. BrokerID is not enough, because brokers have several roles,
// such as leader and replica.
func sameMeaning(a, b *Field) bool {
	switch {
	case a.Kind != b.Kind || a.Array != b.Array || a.describesError():
		return false
	case a.Kind == StructKind:
		return a.GoName == b.GoName && a.Array
	case a.GoName == b.GoName || (sameEntity(a, b) && a.Entity != BrokerID):
		return true
	}
	return a.isPartition() && b.isPartition()
}

// onlyOutcomes guesses whether s holds the outcomes of items rather than data: it does if each
// of its struct fields contains an error code. Plain fields are not examined.
func (s *Struct) onlyOutcomes() bool {
	for _, f := range s.Fields {
		if f.Struct != nil && !f.Struct.hasErrorCodes() {
			return false
		}
	}
	return true
}
