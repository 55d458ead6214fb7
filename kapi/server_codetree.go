package kapi

import (
	"math"
	"reflect"

	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
)

// A codeTree describes a code that reports a failure, or a response or field that contains such codes.
// Unlike a codeLayout, it knows their versions.
type codeTree struct {
	path        string    // from the response, as in "Groups.ErrorCode"
	index       fieldPath // in the enclosing struct
	versions    Range     // those that have the field and all that enclose it
	complete    Range     // those that also have every code in it
	fields      []codeTree
	defaultCode kerror.Code // if the tree describes a code
}

var everyVersion = Range{0, math.MaxInt16}

// newCodeTree returns the tree for a value of type t, which holds one or more structs s in the given versions.
func newCodeTree(s *kreflect.Struct, t reflect.Type, prefix string, versions Range) codeTree {
	if t.Kind() == reflect.Pointer || t.Kind() == reflect.Slice {
		t = t.Elem()
	}
	tree := codeTree{versions: versions, complete: versions}
	if t.Kind() != reflect.Struct {
		return tree // a type that embeds the response has shadowed the field
	}

	for _, f := range s.Fields {
		path, index := prefix+f.GoName, fieldIndex(t, f.GoName)
		present := versions.common(Range{f.Versions.Low, f.Versions.High})

		inner := codeTree{versions: present, complete: present}
		if f.Struct != nil {
			inner = newCodeTree(f.Struct, t.FieldByIndex(index).Type, path+".", present)
		}
		if len(inner.fields) > 0 || reportsFailure(f) {
			inner.path, inner.index = path, index
			inner.defaultCode, _ = f.Default().(kerror.Code)
			tree.fields = append(tree.fields, inner)
			tree.complete = tree.complete.common(inner.complete)
		}
	}
	return tree
}

// reportsFailure reports whether f is a code that means that a request or an item has failed.
// A tagged code, such as TopicConfigErrorCode, does not; see [kreflect.Errors]. The exceptions
// are the two names to which [kreflect.Fail] gives the code of a failed request.
func reportsFailure(f *kreflect.Field) bool {
	isMainCode := f.GoName == "ErrorCode" || f.GoName == "PartitionErrorCode"
	return f.IsErrorCode() && (f.Tagged.Empty() || isMainCode)
}

// isDefaultCode reports whether t describes a code, and v is its default.
func (t *codeTree) isDefaultCode(v reflect.Value) bool {
	return v.Kind() == reflect.Int16 && kerror.Code(v.Int()) == t.defaultCode
}

// firstSet returns the first code other than None in v, and the field that holds it. If there is
// none, field is nil. t describes v, and only the fields for which visit is true are searched.
func (t *codeTree) firstSet(v reflect.Value, visit func(*codeTree, reflect.Value) bool) (field *codeTree, code kerror.Code) {
	switch v.Kind() {
	case reflect.Int16:
		if code := kerror.Code(v.Int()); code != kerror.None {
			return t, code
		}
	case reflect.Pointer:
		return t.firstSet(v.Elem(), visit)
	case reflect.Slice:
		for i := 0; i < v.Len() && field == nil; i++ {
			field, code = t.firstSet(v.Index(i), visit)
		}
	case reflect.Struct:
		for i := 0; i < len(t.fields) && field == nil; i++ {
			f := &t.fields[i]
			if value := v.FieldByIndex(f.index); visit(f, value) {
				field, code = f.firstSet(value, visit)
			}
		}
	}
	return field, code
}
