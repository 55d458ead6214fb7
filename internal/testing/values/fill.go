package values

import (
	"fmt"
	"reflect"

	"github.com/kgen-go/kgen/internal/model/value"
	"github.com/kgen-go/kgen/kwire"
)

// Fill sets a message to a value of its schema. The message shares the bytes of
// the value. If the Go type cannot hold a value, the error names the field.
func Fill(m kwire.Message, s *value.Struct) error {
	return fillStruct(reflect.ValueOf(m).Elem(), s, "")
}

func fillStruct(target reflect.Value, s *value.Struct, path string) error {
	target.Set(defaults(target.Type()))
	for i, f := range s.Type.Fields {
		name, field := goField(target, f.Name)
		below := join(path, name)
		if !field.IsValid() {
			if !mayBeMissing(f, s.Fields[i]) {
				return fmt.Errorf("%s: missing in Go", below)
			}
			continue
		}

		if mayBeNil(f, s.Fields[i], field) {
			continue
		}
		if err := fill(field, s.Fields[i], below); err != nil {
			return err
		}
	}

	if len(s.Unknown) > 0 {
		tags, err := tagsOf(s.Unknown)
		if err != nil {
			return fmt.Errorf("%s: %w", join(path, "UnknownTags"), err)
		}
		target.FieldByName("UnknownTags").Set(reflect.ValueOf(tags))
	}
	return nil
}

func fill(target reflect.Value, v any, path string) error {
	if target.Type() == nullStringType && v != nil {
		text, isText := v.(string)
		if !isText {
			return fmt.Errorf("%s: %v in a field of type %s", path, v, target.Type())
		}
		target.Set(reflect.ValueOf(kwire.StringOf(text)))
		return nil
	}

	switch v := v.(type) {
	case nil:
		if k := target.Kind(); k != reflect.Pointer && k != reflect.Slice && target.Type() != nullStringType {
			return fmt.Errorf("%s: null in a field of type %s", path, target.Type())
		}
		target.SetZero()
	case *value.Struct:
		if target.Kind() == reflect.Pointer {
			target.Set(reflect.New(target.Type().Elem()))
			target = target.Elem()
		}
		return fillStruct(target, v, path)
	case []any:
		target.Set(reflect.MakeSlice(target.Type(), len(v), len(v)))
		for i, e := range v {
			if err := fill(target.Index(i), e, element(path, i)); err != nil {
				return err
			}
		}
	default:
		scalar := scalarOf(v, target.Type())
		if !scalar.IsValid() {
			return fmt.Errorf("%s: %v in a field of type %s", path, v, target.Type())
		}
		target.Set(scalar)
	}
	return nil
}

// scalarOf converts a boolean, number, string, UUID or bytes to a Go type. The
// result is invalid if the type cannot hold the value.
func scalarOf(v any, t reflect.Type) reflect.Value {
	from := reflect.ValueOf(v)
	sameKind := from.Kind() == t.Kind()
	if n, isInt := v.(int64); isInt {
		to := reflect.New(t).Elem()
		fitsSigned := to.CanInt() && !to.OverflowInt(n)
		fitsUnsigned := to.CanUint() && n >= 0 && !to.OverflowUint(uint64(n))
		sameKind = fitsSigned || fitsUnsigned
	}

	if !sameKind || !from.CanConvert(t) {
		return reflect.Value{}
	}
	return from.Convert(t)
}

// tagsOf converts unknown tagged fields to their Go type, which is sorted and
// has no duplicates.
func tagsOf(list []value.Tag) (kwire.Tags, error) {
	var tags kwire.Tags
	for _, tag := range list {
		if _, found := tags.Get(tag.Number); found {
			return tags, fmt.Errorf("duplicate tag %d", tag.Number)
		}
		tags.Set(tag.Number, tag.Data)
	}
	return tags, nil
}
