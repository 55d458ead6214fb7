package kreflect

import (
	"reflect"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// Fail fills in resp as the response to a request that has failed with the
// given error code. It sets the code of the response as a whole, if there is
// one. For each item of the request, it adds an element with the code and the
// name or ID of the item. The response to a ProduceRequest, for example, gets
// an element for each partition of each topic. Records are empty instead of
// null, which some clients reject. All other fields have their defaults.
//
// Fail finds the items by comparing the names and entities of the fields in
// both messages. A few responses have no place for the items of the request: a
// DescribeLogDirsRequest names topics, but the response lists directories. Such
// a response gets only the code for the whole, or no elements.
//
// The version is that of the request and the response. Strings and bytes in
// resp alias req.
func Fail(resp, req kwire.Message, version int16, code kerror.Code) {
	resp.SetDefaults()
	f := filler{version, int64(code)}
	to, from := mustOf(resp), mustOf(req)
	f.fill(to.Body, to.structOf(resp), source{from.Body, from.structOf(req), nil}, true)
}

// Outline fills in resp like [Fail], but without an error code. A server can
// start with it and then fill in the results: resp already has an element for
// each item of the request, with its name or ID.
func Outline(resp, req kwire.Message, version int16) { Fail(resp, req, version, kerror.None) }

// filler fills in a response from a request.
//
// Schemas do not define which part of a response answers which part of a
// request. So for each array of the response, a filler chooses the array of the
// request that has most in common with it.
type filler struct {
	version int16
	code    int64
}

// source is the part of the request that a part of the response answers: the request
// itself or an element of an array.
type source struct {
	s     *Struct // nil for plain values, such as strings
	v     reflect.Value
	array *Field // nil for the request itself
}

// fill sets the fields of v, a struct of the response, which answers the part
// of the request in from. If isBody is set, v is the response itself, and its
// own fields are not copied from the request.
func (w filler) fill(s *Struct, v reflect.Value, from source, isBody bool) {
	for _, f := range s.Fields {
		if !f.Versions.Contains(w.version) {
			continue
		}
		value := v.Field(f.index)
		if f.Kind == Records && !f.Nullable.Empty() && f.Tagged.Empty() {
			f.setEmpty(value)
		}
		switch {
		case f.IsErrorCode() && (f.GoName == "ErrorCode" || f.GoName == "PartitionErrorCode"):
			value.SetInt(w.code)
		case f.Array && f.Struct != nil && f.Struct.hasErrorCodes():
			w.addItems(f, value, from)
		case f.Array && !isBody:
			w.copyArray(f, value, from)
		case !f.Array && f.Struct == nil && from.s != nil && !isBody:
			w.copyField(f, value, from)
		}
	}
	if from.s == nil {
		if key := w.keyFor(s, from.array); key != nil {
			w.setFrom(key, v.Field(key.index), from.v)
		}
	}
}

// addItems adds an element to list for each item of the request that f answers.
func (w filler) addItems(f *Field, list reflect.Value, from source) {
	if from.s == nil {
		return
	}
	sources := w.findItems(f, from)
	list.Set(reflect.MakeSlice(f.goType, 0, len(sources)))
	for _, item := range sources {
		elem := f.Struct.newValue()
		w.fill(f.Struct, elem, item, false)
		list.Set(reflect.Append(list, elem))
	}
}

// findItems returns the items of the request that the elements of f answer.
// They are the first of these that exist:
//
//   - the elements of the array that has most in common with f,
//   - one level deeper, the elements of all arrays that have something in common
//     with f,
//   - the elements of all arrays, if f contains only outcomes, as in the response
//     to CreateAcls.
func (w filler) findItems(f *Field, from source) []source {
	var best *Field
	bestScore := 0
	var arrays []*Field
	for _, q := range from.s.Fields {
		if !q.Array || !q.Versions.Contains(w.version) {
			continue
		}
		arrays = append(arrays, q)
		if score := w.similarity(f, q); score > bestScore {
			best, bestScore = q, score
		}
	}
	if best != nil {
		return elements(best, from.v)
	}
	var below []source
	found := false
	for _, q := range arrays {
		if q.Struct == nil {
			continue
		}
		inner := w.similarArrays(f, q.Struct)
		found = found || len(inner) > 0
		for _, item := range elements(q, from.v) {
			for _, list := range inner {
				below = append(below, elements(list, item.v)...)
			}
		}
	}
	if found || !f.Struct.onlyOutcomes() {
		return below
	}
	for _, q := range arrays {
		below = append(below, elements(q, from.v)...)
	}
	return below
}

// similarArrays returns the arrays in s that have something in common with f.
func (w filler) similarArrays(f *Field, s *Struct) (arrays []*Field) {
	for _, q := range s.Fields {
		if q.Array && q.Versions.Contains(w.version) && w.similarity(f, q) > 0 {
			arrays = append(arrays, q)
		}
	}
	return arrays
}

// elements returns the elements of the array f of the struct v.
func elements(f *Field, v reflect.Value) []source {
	list := v.Field(f.index)
	all := make([]source, list.Len())
	for i := range all {
		all[i] = source{f.Struct, list.Index(i), f}
	}
	return all
}

// similarity returns a score for how much the elements of f, in the response,
// have in common with those of q, in the request. It is 0 if they have nothing
// in common.
func (w filler) similarity(f, q *Field) int {
	if q.Struct == nil {
		key := w.keyFor(f.Struct, q)
		switch {
		case key == nil:
			return 0
		case q.Entity != "" && q.Entity == key.Entity:
			return 2
		}
		return 1
	}
	n := 0
	for _, a := range f.Struct.Fields {
		if a.Versions.Contains(w.version) && slices.ContainsFunc(q.Struct.Fields, func(b *Field) bool {
			return b.Versions.Contains(w.version) && sameMeaning(a, b)
		}) {
			n += 2
		}
	}
	if n > 0 && f.GoName == q.GoName {
		n++
	}
	return n
}

// sameMeaning reports whether two fields have the same meaning, judging by
// their names and entities. Brokers have several roles, such as leader and replica.
func sameMeaning(a, b *Field) bool {
	switch {
	case a.Kind != b.Kind || a.Array != b.Array || a.IsErrorCode() || a.GoName == "ErrorMessage":
		return false
	case a.Kind == StructKind:
		return a.GoName == b.GoName && a.Array
	case a.GoName == b.GoName || (a.Entity != "" && a.Entity != BrokerID && a.Entity == b.Entity):
		return true
	}
	return a.isPartition() && b.isPartition()
}

// echoOnSuccess reports whether f repeats the requested value, such as the partition
// count of a new topic. Most int64 fields are offsets and times that the server must look
// up, but FetchSnapshot returns the requested Position.
func (w filler) echoOnSuccess(f *Field) bool {
	return w.code == 0 && (f.Kind != Int64 || f.GoName == "Position")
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
	namedLikeKey := strings.HasSuffix(f.GoName, "Id") || strings.HasSuffix(f.GoName, "Type")
	return f.MapKey || f.isPartition() || (namedLikeKey && f.Entity != BrokerID)
}

// partitionNames are the names of fields for partition numbers, which have no
// entity.
var partitionNames = []string{"Index", "Partition", "PartitionIndex", "PartitionId"}

func (f *Field) isPartition() bool {
	return f.Kind == Int32 && !f.Array && slices.Contains(partitionNames, f.GoName)
}

// keyFor returns the field of s, in the response, that identifies an element of
// q, an array of plain values in the request. It is nil if there is no such
// field.
func (w filler) keyFor(s *Struct, q *Field) *Field {
	var first *Field
	for _, f := range s.Fields {
		if f.Kind != q.Kind || f.Array || !f.Versions.Contains(w.version) || f.IsErrorCode() || f.GoName == "ErrorMessage" {
			continue
		}
		if f.Entity != "" && f.Entity == q.Entity {
			return f
		}
		if first == nil {
			first = f
		}
	}
	return first
}

// onlyOutcomes reports whether s contains only the outcomes of items and no
// data. That is the case if all structs nested in it have error codes.
func (s *Struct) onlyOutcomes() bool {
	for _, f := range s.Fields {
		if f.Struct != nil && !f.Struct.hasErrorCodes() {
			return false
		}
	}
	return true
}

// copyField sets v, the value of f, to the value of the request field with the
// same meaning, if there is one.
func (w filler) copyField(f *Field, v reflect.Value, from source) {
	for _, q := range from.s.Fields {
		if q.Versions.Contains(w.version) && sameMeaning(f, q) && (f.identifies() || q.MapKey || w.echoOnSuccess(f)) {
			w.setFrom(f, v, from.v.Field(q.index))
			return
		}
	}
	// For SCRAM credentials, the request has the user as Name.
	if f.Kind == String && f.Nullable.Empty() && f.GoName == "User" {
		if q := from.s.goField("Name"); q != nil && q.Kind == String && !q.Array {
			w.setFrom(f, v, from.v.Field(q.index))
		}
	}
}

// copyArray copies an array that is part of an item's identity, such as the
// entity of a quota.
func (w filler) copyArray(f *Field, list reflect.Value, from source) {
	if from.s == nil || f.Struct == nil {
		return
	}
	for _, q := range from.s.Fields {
		if q.GoName != f.GoName || !q.Array || q.Struct == nil || !q.Versions.Contains(w.version) {
			continue
		}
		if !f.Nullable.Empty() && w.code != 0 {
			continue // an optional result, such as the configuration of a new topic
		}
		for _, item := range elements(q, from.v) {
			elem := f.Struct.newValue()
			w.fill(f.Struct, elem, item, false)
			list.Set(reflect.Append(list, elem))
		}
	}
}

// setFrom sets v, the value of f, to a value of the same kind. Null becomes
// empty if the version does not allow it.
func (w filler) setFrom(f *Field, v, from reflect.Value) {
	switch {
	case v.Type() == from.Type():
		v.Set(from)
		if f.nullString() && !f.Nullable.Contains(w.version) {
			v.Field(1).SetBool(true)
		}
	case f.nullString():
		v.Set(reflect.ValueOf(kwire.StringOf(from.String())))
	default: // from a NullString
		v.SetString(from.Field(0).String())
	}
}
