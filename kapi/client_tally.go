package kapi

import (
	"reflect"
	"sync"

	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// A codeLayout locates the error codes in a struct of a response. It is the fast path for
// checking responses: unlike [kreflect.Errors], it visits no other fields.
type codeLayout struct {
	codes  []fieldPath
	nested []nestedCodes
}

// A nestedCodes is a field whose structs contain error codes.
type nestedCodes struct {
	index  fieldPath
	layout *codeLayout
}

var codeLayouts sync.Map // reflect.Type of the message -> *codeLayout

// codeLayoutOf returns the layout of resp. It panics if resp has no schema metadata.
func codeLayoutOf(resp kwire.Message) *codeLayout {
	t := reflect.TypeOf(resp)
	if cached, found := codeLayouts.Load(t); found {
		return cached.(*codeLayout)
	}

	schema, err := kreflect.Of(resp)
	if err != nil {
		panic("kapi: " + err.Error())
	}
	layout := newCodeLayout(schema.Body, t)
	codeLayouts.Store(t, layout)
	return layout
}

func newCodeLayout(s *kreflect.Struct, t reflect.Type) *codeLayout {
	if t.Kind() != reflect.Struct {
		t = t.Elem()
	}

	l := new(codeLayout)
	for _, f := range s.Fields {
		index := fieldIndex(t, f.GoName)
		if f.IsErrorCode() && f.Tagged.Empty() {
			l.codes = append(l.codes, index)
		}
		if f.Struct == nil {
			continue
		}
		if inner := newCodeLayout(f.Struct, t.FieldByIndex(index).Type); len(inner.codes)+len(inner.nested) > 0 {
			l.nested = append(l.nested, nestedCodes{index, inner})
		}
	}
	return l
}

// A tally counts results. A failed result counts once, whatever it contains; a successful
// one counts only if it contains no other results.
type tally struct{ failed, succeeded int }

func tallyOf(resp kwire.Message) (t tally) {
	t.add(codeLayoutOf(resp), body(resp))
	return t
}

func (t *tally) add(l *codeLayout, v reflect.Value) {
	switch v.Kind() {
	case reflect.Pointer:
		t.add(l, v.Elem())
	case reflect.Slice:
		for i := range v.Len() {
			t.addStruct(l, v.Index(i))
		}
	case reflect.Struct:
		t.addStruct(l, v)
	}
}

func (t *tally) addStruct(l *codeLayout, v reflect.Value) {
	for _, index := range l.codes {
		if v.FieldByIndex(index).Int() != 0 {
			t.failed++
			return
		}
	}

	before := *t
	for _, n := range l.nested {
		t.add(n.layout, v.FieldByIndex(n.index))
	}
	if len(l.codes) > 0 && *t == before {
		t.succeeded++
	}
}
