package kreflect

import (
	"slices"
	"strings"
)

// This file decides which fields of an item in the request (from) are echoed, or repeated,
// by its result in the response (to); fail_match.go has the whole rule and the lists of names.
// A field in both is not always echoed:
//
//	API           field          echoed      because
//	CreateTopics  Name           always      it identifies the topic
//	CreateTopics  NumPartitions  on success  the topic then has what was requested
//	ListOffsets   Timestamp      never       the server must look it up

// echoedField returns the field of item whose plain value a field of its result repeats, or nil.
func (m matcher) echoedField(to *Field, item *Struct) *Field {
	if to.Array || to.Struct != nil || !m.has(to) {
		return nil
	}

	for _, from := range item.byPreference() {
		isWanted := to.identifies() || from.MapKey || m.echoOnSuccess(to)
		if isWanted && m.hasBoth(to, from) && sameMeaning(to, from) {
			return from
		}
	}
	return renamedString(to, item)
}

// identifies reports whether the value of f identifies an element. Other
// numbers are results, such as an offset, even if the request has a field with
// the same name.
func (f *Field) identifies() bool {
	switch f.Kind {
	case String, UUID:
		return true
	case Bool, Float64, Bytes, Records:
		return false
	}

	namedLikeKey := slices.ContainsFunc(keySuffixes, func(s string) bool { return strings.HasSuffix(f.GoName, s) })
	return f.MapKey || f.isPartition() || (namedLikeKey && f.Entity != BrokerID)
}

func (f *Field) isPartition() bool {
	return f.Kind == Int32 && !f.Array && slices.Contains(partitionNames, f.GoName)
}

// echoOnSuccess reports whether a field repeats the requested value because the request
// has succeeded, such as the partition count of a new topic.
func (m matcher) echoOnSuccess(to *Field) bool {
	return m.succeeds && (to.Kind != Int64 || slices.Contains(echoedInt64s, to.GoName))
}

// renamedString returns the field of item that renamedStrings pairs with a field of its
// result, or nil. Unlike the other matches, it ignores the versions of the item's field.
func renamedString(to *Field, item *Struct) *Field {
	if to.Kind != String || !to.Nullable.Empty() {
		return nil
	}

	for _, names := range renamedStrings {
		if to.GoName != names.response {
			continue
		}
		if from := item.goField(names.request); from != nil && from.Kind == String && !from.Array {
			return from
		}
	}
	return nil
}

// echoedArray returns the array of structs in item that a field of its result repeats, such
// as the entity of a quota, or nil.
func (m matcher) echoedArray(to *Field, item *Struct) *Field {
	if !to.Array || to.Struct == nil || to.holdsResults() {
		return nil
	}

	from := item.goField(to.GoName)
	if from == nil || !from.Array || from.Struct == nil || !m.hasBoth(to, from) {
		return nil
	}
	if !to.Nullable.Empty() && !m.succeeds {
		return nil // an optional result, such as the configuration of a new topic
	}
	return from
}

// keyFor returns the field of the result s that repeats an item of an array of plain values,
// such as group IDs: the field with their entity, or else the first of their type, or nil.
func (m matcher) keyFor(s *Struct, from *Field) *Field {
	var first *Field
	for _, to := range s.byPreference() {
		if to.Kind != from.Kind || to.Array || !m.hasBoth(to, from) || to.describesError() {
			continue
		}
		if sameEntity(to, from) {
			return to
		}
		if first == nil {
			first = to
		}
	}
	return first
}
