package errcodes

import (
	"cmp"
	"math"
	"reflect"
	"strings"

	"github.com/kgen-go/kgen/internal/byaddress"
	"github.com/kgen-go/kgen/internal/text/schemafacts"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kapi/internal/shared/legacy"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// A Tree describes a code that reports a failure, or a response or field that contains such codes.
// It is the fast path for checking responses: unlike [kreflect.Errors], it visits no other fields.
type Tree struct {
	Index       byname.Path // in the enclosing struct
	versions    apis.Range  // those that have the field and all that enclose it
	complete    apis.Range  // those that also have every code in it
	fields      []Tree
	noSchema    error     // the response has no metadata, so the tree is empty
	hasMessages bool      // the tree has a code with a message
	list        *listScan // nil unless it describes a list

	// These select from fields what makes a struct a result.
	Codes  []byname.Path
	Nested []*Tree // the fields that hold further results

	// These are set if the tree describes a code.
	defaultCode     kerror.Code
	isMain          bool        // it is the ErrorCode of its struct
	message         byname.Path // nil unless the struct has a message for the code that is empty by default
	nullableMessage apis.Range
}

var everyVersion = apis.Range{Lowest: 0, Highest: math.MaxInt16}

var codeTrees byaddress.Cache[*Tree]

// TreeOf returns the tree for the type of resp.
func TreeOf(resp kwire.Message) *Tree {
	if cached, found := codeTrees.Load(resp); found {
		return cached
	}

	schema, err := kreflect.Of(resp)
	tree := Tree{complete: everyVersion, noSchema: err}
	if err == nil {
		tree = newCodeTree(schema.Body, reflect.TypeOf(resp), everyVersion)
	}
	return codeTrees.Add(resp, &tree)
}

// newCodeTree returns the tree for a value of type t, which holds one or more structs s in the given versions.
func newCodeTree(s *kreflect.Struct, t reflect.Type, versions apis.Range) Tree {
	if t.Kind() == reflect.Pointer || t.Kind() == reflect.Slice {
		t = t.Elem()
	}
	tree := Tree{versions: versions, complete: versions}
	if t.Kind() != reflect.Struct {
		return tree // a type that embeds the response has shadowed the field
	}

	for _, f := range s.Fields {
		index := byname.PathOf(t, f.GoName)
		present := versions.Common(apis.Range{Lowest: f.Versions.Low, Highest: f.Versions.High})

		inner := Tree{versions: present, complete: present}
		if f.Struct != nil {
			inner = newCodeTree(f.Struct, t.FieldByIndex(index).Type, present)
		}
		if len(inner.fields) > 0 || f.IsErrorCode() && schemafacts.ReportsFailure(f.GoName, !f.Tagged.Empty()) {
			inner.Index = index
			if f.Struct == nil {
				inner.describeCode(f, s, t)
			} else {
				inner.list = findListScan(t.FieldByIndex(index).Type, &inner)
			}
			tree.addField(f, inner)
		}
	}
	return tree
}

func (t *Tree) addField(f *kreflect.Field, inner Tree) {
	t.fields = append(t.fields, inner)
	t.complete = t.complete.Common(inner.complete)
	t.hasMessages = t.hasMessages || inner.hasMessages

	if f.IsErrorCode() {
		t.Codes = append(t.Codes, inner.Index)
	}
	if len(inner.Codes)+len(inner.Nested) > 0 {
		t.Nested = append(t.Nested, &inner)
	}
}

// describeCode completes the tree for a code in the struct s, whose Go type is goType.
func (t *Tree) describeCode(code *kreflect.Field, s *kreflect.Struct, goType reflect.Type) {
	t.defaultCode, _ = code.Default().(kerror.Code)
	t.isMain = code.GoName == "ErrorCode"

	name := strings.TrimSuffix(code.GoName, "Code") + "Message"
	for _, f := range s.Fields {
		if f.GoName != name || f.Nullable.Empty() || f.Default() != any(kwire.StringOf("")) {
			continue
		}
		t.message, t.hasMessages = byname.PathOf(goType, name), true
		t.nullableMessage = t.versions.Common(apis.Range{Lowest: f.Nullable.Low, Highest: f.Nullable.High})
	}
}

// TopLevelCode returns the ErrorCode of resp if a handler has set it, and otherwise None.
func (t *Tree) TopLevelCode(resp kwire.Message) kerror.Code {
	for i := range t.fields {
		if f := &t.fields[i]; f.isMain {
			return f.firstSet(byname.Body(resp).FieldByIndex(f.Index))
		}
	}
	return kerror.None
}

// OmittedCode returns a code that a handler has set in resp, if the version shows a success in its place.
// A code in a list that the version lacks does not count if another failure is visible beside it, because
// a handler fills in both an old list and the one that has replaced it.
func (t *Tree) OmittedCode(resp kwire.Message, version int16) kerror.Code {
	if t.complete.Contains(version) || t.firstSet(byname.Body(resp)) == kerror.None {
		return kerror.None
	}
	return t.omittedIn(byname.Body(resp), version, t.SentIn(resp, version))
}

// omittedIn is like OmittedCode for the struct s, in which the client sees the outcome sent.
func (t *Tree) omittedIn(s reflect.Value, version int16, sent Outcome) (code kerror.Code) {
	if !sent.HasFailure {
		return t.firstSet(s)
	}
	if t.ownOutcome(s, version).HasFailure {
		return kerror.None // that covers all of s
	}

	for i := 0; i < len(t.fields) && code == kerror.None; i++ {
		f := &t.fields[i]
		switch v := s.FieldByIndex(f.Index); {
		case f.versions.Contains(version):
			eachStruct(v, func(result reflect.Value) {
				var sent Outcome
				f.addSent(&sent, result, version)
				code = cmp.Or(code, f.omittedIn(result, version, sent))
			})
		case v.Kind() != reflect.Slice && sent.HasSuccess:
			code = f.firstSet(v)
		}
	}
	return code
}

// firstSet returns the first code in v that is neither None nor its default, or else None. t describes v.
func (t *Tree) firstSet(v reflect.Value) (code kerror.Code) {
	if v.Kind() == reflect.Int16 && kerror.Code(v.Int()) != t.defaultCode {
		return kerror.Code(v.Int())
	}
	if t.list != nil && v.Kind() == reflect.Slice && !t.list.hasCode(v) {
		return kerror.None
	}
	eachStruct(v, func(s reflect.Value) {
		for i := 0; i < len(t.fields) && code == kerror.None; i++ {
			code = t.fields[i].firstSet(s.FieldByIndex(t.fields[i].Index))
		}
	})
	return code
}

// An Outcome says what a client sees in a response. A success inside a failed result does not count.
type Outcome struct{ HasFailure, HasSuccess bool }

// SentIn returns what a client of the given version sees in resp.
func (t *Tree) SentIn(resp kwire.Message, version int16) (sent Outcome) {
	converted, err := legacy.OldForm(resp, version)
	if err != nil {
		return Outcome{HasFailure: true} // the server closes the connection
	}
	t.addSent(&sent, byname.Body(converted), version)
	return sent
}

func (t *Tree) addSent(sent *Outcome, v reflect.Value, version int16) {
	eachStruct(v, func(s reflect.Value) {
		own := t.ownOutcome(s, version)
		if own.HasFailure {
			sent.HasFailure = true
			return
		}

		sent.HasSuccess = sent.HasSuccess || own.HasSuccess
		for i := range t.fields {
			if f := &t.fields[i]; f.versions.Contains(version) {
				f.addSent(sent, s.FieldByIndex(f.Index), version)
			}
		}
	})
}

// ownOutcome returns what the version shows in the codes of the struct s itself.
func (t *Tree) ownOutcome(s reflect.Value, version int16) (own Outcome) {
	for i := range t.fields {
		f := &t.fields[i]
		if code := s.FieldByIndex(f.Index); code.Kind() == reflect.Int16 && f.versions.Contains(version) {
			if !code.IsZero() {
				return Outcome{HasFailure: true}
			}
			own.HasSuccess = true
		}
	}
	return own
}

// EachEmptyMessage calls visit for each empty message of a failure in v that the version allows to be null.
func (t *Tree) EachEmptyMessage(v reflect.Value, version int16, visit func(message reflect.Value)) {
	if !t.hasMessages {
		return
	}
	eachStruct(v, func(s reflect.Value) {
		for i := range t.fields {
			f := &t.fields[i]
			value := s.FieldByIndex(f.Index)
			if f.message == nil {
				f.EachEmptyMessage(value, version, visit)
			} else if !value.IsZero() && f.nullableMessage.Contains(version) {
				if message := s.FieldByIndex(f.message); byname.String(message) == kwire.StringOf("") {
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
