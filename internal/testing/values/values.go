// Package values converts values of package model/value, which are based on
// schemas, to generated messages and compares the two. It accesses the fields
// of messages by reflection.
//
// It does not use the encoding and decoding functions of package kwire, so that
// it cannot hide their bugs.
package values

import (
	"fmt"
	"math"
	"reflect"
	"strings"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/value"
	"github.com/kgen-go/kgen/kwire"
)

// Parse sets a message to a value in the notation of [value.FromPartialJSON].
// It also returns the value.
func Parse(m kwire.Message, schema *model.Message, text []byte) (*value.Struct, error) {
	s, err := value.FromPartialJSON(schema, text)
	if err != nil {
		return nil, err
	}
	return s, Fill(m, s)
}

// UnknownTags returns the number of unknown tagged fields in m, including
// nested structs.
func UnknownTags(m kwire.Message) int { return countTags(reflect.ValueOf(m)) }

func countTags(v reflect.Value) (n int) {
	switch {
	case v.Type() == tagsType:
		tags := v.Interface().(kwire.Tags)
		return tags.Len()
	case v.Kind() == reflect.Pointer && !v.IsNil():
		return countTags(v.Elem())
	case v.Kind() == reflect.Slice:
		for i := range v.Len() {
			n += countTags(v.Index(i))
		}
	case v.Kind() == reflect.Struct:
		for i := range v.NumField() {
			n += countTags(v.Field(i))
		}
	}
	return n
}

var (
	tagsType       = reflect.TypeFor[kwire.Tags]()
	nullStringType = reflect.TypeFor[kwire.NullString]()
)

// goField returns the field with the given schema name, and its Go name. The Go
// name starts with a capital letter. It ends with an underscore if it would
// otherwise clash with a method or the unknown tagged fields. The field is
// invalid if Go does not have it.
func goField(s reflect.Value, name string) (goName string, field reflect.Value) {
	goName = strings.ToUpper(name[:1]) + name[1:]
	field = s.FieldByName(goName + "_")
	if field.IsValid() {
		return goName + "_", field
	}

	field = s.FieldByName(goName)
	if field.IsValid() && field.Type() == tagsType {
		return goName, reflect.Value{} // the schema field has no valid version, so Go does not have it
	}
	return goName, field
}

// defaults returns a new struct with the schema's defaults. Structs without
// SetDefaults have only zero defaults.
func defaults(t reflect.Type) reflect.Value {
	v := reflect.New(t)
	if s, ok := v.Interface().(interface{ SetDefaults() }); ok {
		s.SetDefaults()
	}
	return v.Elem()
}

// mayBeMissing reports whether Go can lack the field if its value is v. Go does
// not have fields without a valid version, whose values are always the default.
// The default NaN needs a check of its own, because it does not equal itself.
func mayBeMissing(f *model.Field, v any) bool {
	n, isFloat := v.(float64)
	isNaN := isFloat && math.IsNaN(n)
	return value.IsDefault(f, v) || (f.Versions.Empty() && isNaN)
}

// mayBeNil reports whether the field can be nil instead of v. This is the case
// if the constructor leaves it nil, although it cannot be null in any version:
// an empty array, empty bytes, or a tagged struct with only defaults.
func mayBeNil(f *model.Field, v any, byDefault reflect.Value) bool {
	k := byDefault.Kind()
	leftNil := (k == reflect.Slice || k == reflect.Pointer) && byDefault.IsNil()
	return leftNil && f.Nullable.Empty() && value.IsDefault(f, v)
}

func join(path, name string) string {
	if path == "" {
		return name
	}
	return path + "." + name
}

func element(path string, i int) string { return fmt.Sprintf("%s[%d]", path, i) }
