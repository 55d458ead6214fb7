package samples

import (
	"reflect"
	"strconv"
	"strings"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/value"
	"github.com/kgen-go/kgen/kwire"
)

// This file visits the parts of generated messages, by reflection.

// eachPart calls visit for m, and then for its exported fields and their elements, at any depth.
// It skips elements that are numbers. The paths consist of Go names.
func eachPart(m kwire.Message, visit func(part reflect.Value, path string)) {
	walk(reflect.ValueOf(m), "", visit)
}

func walk(v reflect.Value, path string, visit func(part reflect.Value, path string)) {
	visit(v, path)

	switch v.Kind() {
	case reflect.Pointer:
		if !v.IsNil() {
			walk(v.Elem(), path, visit)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			if f := v.Type().Field(i); f.IsExported() {
				walk(v.Field(i), join(path, f.Name), visit)
			}
		}
	case reflect.Slice:
		if k := v.Type().Elem().Kind(); k == reflect.Struct || k == reflect.Slice || k == reflect.String {
			for i := range v.Len() {
				walk(v.Index(i), element(path, i), visit)
			}
		}
	}
}

// element appends an index to a path.
func element(path string, i int) string { return path + "[" + strconv.Itoa(i) + "]" }

// A twin is a struct in a generated message, with the value that it must have.
type twin struct {
	got  reflect.Value
	want *value.Struct
}

// twinsOf returns the structs of m, which has the value v. Each comes after those inside
// it, so a caller may replace them in order.
func twinsOf(m kwire.Message, v *value.Struct) []twin {
	return appendTwins(nil, reflect.ValueOf(m), v)
}

func appendTwins(list []twin, got reflect.Value, want any) []twin {
	got = reflect.Indirect(got)
	if !got.IsValid() {
		return list // a nil pointer
	}

	switch want := want.(type) {
	case []any:
		for i := range min(len(want), got.Len()) {
			list = appendTwins(list, got.Index(i), want[i])
		}
	case *value.Struct:
		t := twin{got: got, want: want}
		for i, f := range want.Type.Fields {
			if isInGo(f) && f.Type.Inner() != nil {
				list = appendTwins(list, t.field(f), want.Fields[i])
			}
		}
		list = append(list, t)
	}
	return list
}

// isInGo reports whether the generated struct has the field.
func isInGo(f *model.Field) bool { return !f.Versions.Empty() }

// goName returns the Go name of f, which ends in an underscore if a method has the name.
func (t twin) goName(f *model.Field) string {
	name := strings.ToUpper(f.Name[:1]) + f.Name[1:]
	if t.got.FieldByName(name + "_").IsValid() {
		return name + "_"
	}
	return name
}

func (t twin) field(f *model.Field) reflect.Value { return t.got.FieldByName(t.goName(f)) }

// method returns the method with the given name. If there is none, method panics, for
// [checker.guard] to report.
func method(receiver reflect.Value, name string) reflect.Value {
	m := receiver.MethodByName(name)
	if !m.IsValid() {
		panic(receiver.Type().String() + " lacks the method " + name)
	}
	return m
}
