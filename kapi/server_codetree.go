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
	path     string    // from the response, as in "Groups.ErrorCode"
	index    fieldPath // in the enclosing struct
	versions Range     // those that have the field and all that enclose it
	complete Range     // those that also have every code in it
	fields   []codeTree
}

var everyVersion = Range{0, math.MaxInt16}

// newCodeTree returns the tree for a value of type t, which holds one or more structs s in the given versions.
func newCodeTree(s *kreflect.Struct, t reflect.Type, prefix string, versions Range) codeTree {
	if t.Kind() != reflect.Struct {
		t = t.Elem()
	}

	tree := codeTree{versions: versions, complete: versions}
	for _, f := range s.Fields {
		path, index := prefix+f.GoName, fieldIndex(t, f.GoName)
		present := versions.common(Range{f.Versions.Low, f.Versions.High})

		inner := codeTree{versions: present, complete: present}
		if f.Struct != nil {
			inner = newCodeTree(f.Struct, t.FieldByIndex(index).Type, path+".", present)
		}
		if len(inner.fields) > 0 || reportsFailure(f) {
			inner.path, inner.index = path, index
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

// firstSet returns the first code other than None in v, a value that t describes, and its path.
// It visits only the fields for which visit is true.
func (t *codeTree) firstSet(v reflect.Value, visit func(*codeTree) bool) (path string, code kerror.Code) {
	switch v.Kind() {
	case reflect.Int16:
		return t.path, kerror.Code(v.Int())
	case reflect.Pointer:
		return t.firstSet(v.Elem(), visit)
	case reflect.Slice:
		for i := 0; i < v.Len() && code == kerror.None; i++ {
			path, code = t.firstSet(v.Index(i), visit)
		}
	case reflect.Struct:
		for i := 0; i < len(t.fields) && code == kerror.None; i++ {
			if f := &t.fields[i]; visit(f) {
				path, code = f.firstSet(v.FieldByIndex(f.index), visit)
			}
		}
	}
	return path, code
}
