package messages_test

import (
	"fmt"
	"reflect"
	"sort"

	"github.com/kgen-go/kgen/internal/testing/messages"
	"github.com/kgen-go/kgen/kwire"
)

// limits has values that some codecs cannot distinguish in any message. Each
// function changes a field so that such values become equal.
var limits = map[string]func(field reflect.Value){
	// The codec discards unknown tagged fields.
	"unknown tags": func(field reflect.Value) {
		if field.Type() == reflect.TypeFor[kwire.Tags]() {
			field.SetZero()
		}
	},
	// The codec does not distinguish null and empty strings.
	"null strings": func(field reflect.Value) {
		if field.Type() == reflect.TypeFor[kwire.NullString]() && !field.Interface().(kwire.NullString).Valid {
			field.Set(reflect.ValueOf(kwire.StringOf("")))
		}
	},
	// The codec stores arrays in maps, so it loses their order.
	"order": func(field reflect.Value) {
		if field.Kind() == reflect.Slice && field.Type().Elem().Kind() == reflect.Struct {
			sort.SliceStable(field.Interface(), func(i, j int) bool {
				return fmt.Sprintf("%+v", field.Index(i)) < fmt.Sprintf("%+v", field.Index(j))
			})
		}
	},
	// The codec does not distinguish null and empty arrays or bytes.
	"null arrays": func(field reflect.Value) {
		if field.Kind() == reflect.Slice && field.IsNil() {
			field.Set(reflect.MakeSlice(field.Type(), 0, 0))
		}
	},
}

// equalWithin reports whether two bodies have the same value, except for
// differences that the limits in list explain.
func equalWithin(m message, body []byte, list []*difference) bool {
	want, got := messages.New(m.Message), messages.New(m.Message)
	if want.Decode(m.body, m.Version) != nil || got.Decode(body, m.Version) != nil {
		return false
	}

	for _, d := range list {
		walk(reflect.ValueOf(want).Elem(), limits[d.Limit])
		walk(reflect.ValueOf(got).Elem(), limits[d.Limit])
	}
	return reflect.DeepEqual(got, want)
}

// walk calls visit for all values within v, and then for v.
func walk(v reflect.Value, visit func(reflect.Value)) {
	defer visit(v)
	switch v.Kind() {
	case reflect.Pointer:
		if !v.IsNil() && v.Type().Elem().Kind() == reflect.Struct {
			walk(v.Elem(), visit)
		}
	case reflect.Slice:
		for i := range v.Len() {
			walk(v.Index(i), visit)
		}
	case reflect.Struct:
		if v.Type() == reflect.TypeFor[kwire.Tags]() {
			return
		}
		for _, field := range v.Fields() {
			walk(field, visit)
		}
	}
}
