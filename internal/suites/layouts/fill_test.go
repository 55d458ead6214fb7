package layouts_test

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/suites/layouts"
	"github.com/kgen-go/kgen/kwire"
)

// A goField is a field of a generated struct.
type goField struct {
	path  string
	value reflect.Value
}

// fill sets m to a value. It returns the fields that the layout lacks, which keep their defaults.
func fill(m kwire.Message, v *layouts.Value) (lacking []goField, err error) {
	var f filler
	err = f.set(reflect.ValueOf(m).Elem(), v)
	return f.lacking, err
}

type filler struct{ lacking []goField }

func (f *filler) set(dst reflect.Value, v *layouts.Value) error {
	if err := checkType(dst.Type(), v); err != nil {
		return err
	}

	switch {
	case v.Null:
		dst.SetZero()
	case v.Omitted:
		// It keeps its default.
	case v.Field.Array:
		dst.Set(reflect.MakeSlice(dst.Type(), len(v.Elements), len(v.Elements)))
		for i, element := range v.Elements {
			if err := f.set(dst.Index(i), element); err != nil {
				return err
			}
		}
	case v.Field.Type == "struct":
		if dst.Kind() == reflect.Pointer {
			dst.Set(reflect.New(dst.Type().Elem()))
		}
		return f.setFields(reflect.Indirect(dst), v)
	case dst.Type() == nullString:
		dst.Set(reflect.ValueOf(kwire.StringOf(v.Scalar.(string))))
	default:
		dst.Set(reflect.ValueOf(v.Scalar).Convert(dst.Type()))
	}
	return nil
}

func (f *filler) setFields(dst reflect.Value, v *layouts.Value) error {
	dst.Set(defaults(dst.Type()))
	indexes, others, err := matchFields(dst.Type(), v)
	if err != nil {
		return err
	}

	for i, field := range v.Fields {
		if err := f.set(dst.Field(indexes[i]), field); err != nil {
			return err
		}
	}
	for _, other := range others {
		if other.Name != "UnknownTags" {
			f.lacking = append(f.lacking, goField{layouts.Join(v.Path, other.Name), dst.FieldByIndex(other.Index)})
		}
	}
	return nil
}

// matchFields returns the index in t of each field of v, and the other fields of t.
// The guide's topic_id matches TopicId.
func matchFields(t reflect.Type, v *layouts.Value) (indexes []int, others []reflect.StructField, err error) {
	others = reflect.VisibleFields(t)
	for _, field := range v.Fields {
		name := strings.ReplaceAll(field.Field.Name, "_", "")
		i := slices.IndexFunc(others, func(f reflect.StructField) bool { return strings.EqualFold(f.Name, name) })
		if i < 0 {
			return nil, nil, wrong(field, "is missing from %v", t)
		}

		indexes = append(indexes, others[i].Index[0])
		others = slices.Delete(others, i, i+1)
	}
	return indexes, others, nil
}

var nullString = reflect.TypeFor[kwire.NullString]()

// checkType checks that t is the Go type for v. A type that allows null is also
// right for a field that is nullable only in other versions.
func checkType(t reflect.Type, v *layouts.Value) error {
	var fits bool
	switch f := v.Field; {
	case f.Array:
		fits = t.Kind() == reflect.Slice
	case f.Type == "struct":
		fits = t.Kind() == reflect.Pointer || t.Kind() == reflect.Struct && t != nullString && f.Null.Empty()
	case f.Type == "string":
		fits = t == nullString || t.Kind() == reflect.String && f.Null.Empty()
	case f.Type == "bytes" || f.Type == "records":
		fits = t == reflect.TypeFor[[]byte]()
	case f.Type == "uuid":
		fits = t == reflect.TypeFor[kwire.UUID]()
	default:
		fits = t.Kind().String() == f.Type
	}

	if !fits {
		return wrong(v, "has Go type %v, which is not that of the documented %s", t, v.Field.Type)
	}
	return nil
}

// defaults returns a generated struct as SetDefaults leaves it.
func defaults(t reflect.Type) reflect.Value {
	p := reflect.New(t)
	p.Interface().(interface{ SetDefaults() }).SetDefaults()
	return p.Elem()
}

// change gives v another value, without modifying what the old one refers to.
func change(v reflect.Value) {
	switch {
	case v.Type() == nullString:
		v.Set(reflect.ValueOf(kwire.StringOf("changed")))
	case v.Kind() == reflect.String:
		v.SetString("changed")
	case v.Kind() == reflect.Bool:
		v.SetBool(!v.Bool())
	case v.CanInt():
		v.SetInt(^v.Int())
	case v.CanUint():
		v.SetUint(^v.Uint())
	case v.CanFloat():
		v.SetFloat(v.Float() + 1)
	case v.Kind() == reflect.Array:
		change(v.Index(0))
	case v.Kind() == reflect.Struct:
		change(v.Field(0))
	case v.Kind() == reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
	case v.IsNil():
		v.Set(reflect.New(v.Type().Elem()))
	default:
		v.SetZero()
	}
}

// wrong returns an error that starts with the name and offset of v.
func wrong(v *layouts.Value, format string, args ...any) error {
	return fmt.Errorf("%s at offset %d %s", v.Path, v.Offset, fmt.Sprintf(format, args...))
}
