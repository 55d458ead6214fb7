package kapi

import (
	"math"
	"reflect"
	"strings"
	"sync"

	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// A codeTree describes a code that reports a failure, or a response or field that contains such codes.
// Unlike a codeLayout, it knows their versions.
type codeTree struct {
	index       fieldPath // in the enclosing struct
	versions    Range     // those that have the field and all that enclose it
	complete    Range     // those that also have every code in it
	fields      []codeTree
	hasMessages bool // the tree has a code with a message

	// These are set if the tree describes a code.
	defaultCode     kerror.Code
	isMain          bool      // it is the ErrorCode of its struct
	message         fieldPath // nil unless the struct has a message for the code that is empty by default
	nullableMessage Range
}

var everyVersion = Range{0, math.MaxInt16}

var codeTrees sync.Map // reflect.Type of the response -> *codeTree

func codeTreeOf(resp kwire.Message) *codeTree {
	t := reflect.TypeOf(resp)
	if cached, found := codeTrees.Load(t); found {
		return cached.(*codeTree)
	}

	tree := codeTree{complete: everyVersion}
	if schema, err := kreflect.Of(resp); err == nil {
		tree = newCodeTree(schema.Body, t, everyVersion)
	}
	codeTrees.Store(t, &tree)
	return &tree
}

// newCodeTree returns the tree for a value of type t, which holds one or more structs s in the given versions.
func newCodeTree(s *kreflect.Struct, t reflect.Type, versions Range) codeTree {
	if t.Kind() == reflect.Pointer || t.Kind() == reflect.Slice {
		t = t.Elem()
	}
	tree := codeTree{versions: versions, complete: versions}
	if t.Kind() != reflect.Struct {
		return tree // a type that embeds the response has shadowed the field
	}

	for _, f := range s.Fields {
		index := fieldIndex(t, f.GoName)
		present := versions.common(Range{f.Versions.Low, f.Versions.High})

		inner := codeTree{versions: present, complete: present}
		if f.Struct != nil {
			inner = newCodeTree(f.Struct, t.FieldByIndex(index).Type, present)
		}
		if len(inner.fields) > 0 || reportsFailure(f) {
			inner.index = index
			if f.Struct == nil {
				inner.describeCode(f, s, t)
			}
			tree.fields = append(tree.fields, inner)
			tree.complete = tree.complete.common(inner.complete)
			tree.hasMessages = tree.hasMessages || inner.hasMessages
		}
	}
	return tree
}

// describeCode completes the tree for a code in the struct s, whose Go type is goType.
func (t *codeTree) describeCode(code *kreflect.Field, s *kreflect.Struct, goType reflect.Type) {
	t.defaultCode, _ = code.Default().(kerror.Code)
	t.isMain = code.GoName == "ErrorCode"

	name := strings.TrimSuffix(code.GoName, "Code") + "Message"
	for _, f := range s.Fields {
		if f.GoName != name || f.Nullable.Empty() || f.Default() != any(kwire.StringOf("")) {
			continue
		}
		t.message, t.hasMessages = fieldIndex(goType, name), true
		t.nullableMessage = t.versions.common(Range{f.Nullable.Low, f.Nullable.High})
	}
}

// reportsFailure reports whether f is a code that means that a request or an item has failed.
// A tagged code, such as TopicConfigErrorCode, does not; see [kreflect.Errors]. The exceptions
// are the two names to which [kreflect.Fail] gives the code of a failed request.
func reportsFailure(f *kreflect.Field) bool {
	isMainCode := f.GoName == "ErrorCode" || f.GoName == "PartitionErrorCode"
	return f.IsErrorCode() && (f.Tagged.Empty() || isMainCode)
}

// topLevelCode returns the ErrorCode of resp if a handler has set it, and otherwise None.
func (t *codeTree) topLevelCode(resp kwire.Message) kerror.Code {
	for i := range t.fields {
		if f := &t.fields[i]; f.isMain {
			return f.firstSet(body(resp).FieldByIndex(f.index))
		}
	}
	return kerror.None
}

// omittedCode returns a code that a handler has set in resp, if the version omits all failures.
func (t *codeTree) omittedCode(resp kwire.Message, version int16) kerror.Code {
	if t.complete.contains(version) {
		return kerror.None
	}
	if code := t.firstSet(body(resp)); code != kerror.None && !t.sentIn(resp, version).hasFailure {
		return code
	}
	return kerror.None
}

// firstSet returns the first code in v that is neither None nor its default, or else None. t describes v.
func (t *codeTree) firstSet(v reflect.Value) (code kerror.Code) {
	if v.Kind() == reflect.Int16 && kerror.Code(v.Int()) != t.defaultCode {
		return kerror.Code(v.Int())
	}
	eachStruct(v, func(s reflect.Value) {
		for i := 0; i < len(t.fields) && code == kerror.None; i++ {
			code = t.fields[i].firstSet(s.FieldByIndex(t.fields[i].index))
		}
	})
	return code
}

// A sentOutcome says what a client sees in a response. A success inside a failed result does not count.
type sentOutcome struct{ hasFailure, hasSuccess bool }

// sentIn returns what a client of the given version sees in resp.
func (t *codeTree) sentIn(resp kwire.Message, version int16) (sent sentOutcome) {
	converted, err := toLegacy(resp, version)
	if err != nil {
		return sentOutcome{hasFailure: true} // the server closes the connection
	}
	t.addSent(&sent, body(converted), version)
	return sent
}

func (t *codeTree) addSent(sent *sentOutcome, v reflect.Value, version int16) {
	eachStruct(v, func(s reflect.Value) {
		hasCode := false
		for i := range t.fields {
			f := &t.fields[i]
			if code := s.FieldByIndex(f.index); code.Kind() == reflect.Int16 && f.versions.contains(version) {
				if hasCode = true; !code.IsZero() {
					sent.hasFailure = true
					return
				}
			}
		}

		sent.hasSuccess = sent.hasSuccess || hasCode
		for i := range t.fields {
			if f := &t.fields[i]; f.versions.contains(version) {
				f.addSent(sent, s.FieldByIndex(f.index), version)
			}
		}
	})
}

// eachEmptyMessage calls visit for each empty message of a failure in v that the version allows to be null.
func (t *codeTree) eachEmptyMessage(v reflect.Value, version int16, visit func(message reflect.Value)) {
	if !t.hasMessages {
		return
	}
	eachStruct(v, func(s reflect.Value) {
		for i := range t.fields {
			f := &t.fields[i]
			value := s.FieldByIndex(f.index)
			if f.message == nil {
				f.eachEmptyMessage(value, version, visit)
			} else if !value.IsZero() && f.nullableMessage.contains(version) {
				if message := s.FieldByIndex(f.message); stringValue(message) == kwire.StringOf("") {
					visit(message)
				}
			}
		}
	})
}

// eachStruct calls f for each struct that v is, points to or lists.
func eachStruct(v reflect.Value, f func(reflect.Value)) {
	switch v.Kind() {
	case reflect.Struct:
		f(v)
	case reflect.Pointer:
		eachStruct(v.Elem(), f)
	case reflect.Slice:
		for i := range v.Len() {
			eachStruct(v.Index(i), f)
		}
	}
}
