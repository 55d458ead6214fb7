package layouts_test

import (
	"fmt"
	"reflect"

	"github.com/kgen-go/kgen/internal/suites/layouts"
	"github.com/kgen-go/kgen/kwire"
)

// compare returns an error for the first field in which a decoded message differs from want.
func compare(got kwire.Message, want *layouts.Value) error {
	return compareValue(reflect.ValueOf(got), want)
}

func compareValue(got reflect.Value, want *layouts.Value) error {
	if err := checkType(got.Type(), want); err != nil {
		return err
	}

	// A nil slice means null only in a version in which the field is nullable.
	isNull := false
	switch {
	case got.Type() == nullString, got.Kind() == reflect.Pointer:
		isNull = got.IsZero()
	case got.Kind() == reflect.Slice:
		isNull = got.IsNil() && !want.Field.Null.Empty()
	}

	switch {
	case isNull && want.Null:
		return nil
	case isNull:
		return wrong(want, "is null, want a value")
	case want.Null:
		return wrong(want, "is %+v, want null", got)
	case want.Field.Array:
		return compareElements(got, want)
	case want.Field.Type == "struct":
		return compareFields(reflect.Indirect(got), want)
	}
	return compareScalar(got, want)
}

func compareElements(got reflect.Value, want *layouts.Value) error {
	for i := range min(got.Len(), len(want.Elements)) {
		if err := compareValue(got.Index(i), want.Elements[i]); err != nil {
			return err
		}
	}
	if got.Len() != len(want.Elements) {
		return wrong(want, "has %d elements, want %d", got.Len(), len(want.Elements))
	}
	return nil
}

func compareFields(got reflect.Value, want *layouts.Value) error {
	indexes, others, err := matchFields(got.Type(), want)
	if err != nil {
		return err
	}
	initial := defaults(got.Type())

	for i, field := range want.Fields {
		value, fallback := got.Field(indexes[i]), initial.Field(indexes[i])
		if !field.Omitted || field.Null {
			if err := compareValue(value, field); err != nil {
				return err
			}
		} else if !reflect.DeepEqual(value.Interface(), fallback.Interface()) {
			return fmt.Errorf("%s is not in the frame, but is %+v, want the default %+v", field.Path, value, fallback)
		}
	}

	for _, other := range others {
		value, fallback := got.FieldByIndex(other.Index), initial.FieldByIndex(other.Index)
		if !reflect.DeepEqual(value.Interface(), fallback.Interface()) {
			return fmt.Errorf("%s is not in this version, but is %+v, want the default %+v",
				layouts.Join(want.Path, other.Name), value, fallback)
		}
	}
	return nil
}

func compareScalar(got reflect.Value, want *layouts.Value) error {
	if got.Type() == nullString {
		got = got.FieldByName("Value")
	}
	if got.Kind() == reflect.Slice && got.Len() == 0 {
		got = reflect.ValueOf([]byte{})
	}

	scalar := got.Convert(reflect.TypeOf(want.Scalar)).Interface()
	if !reflect.DeepEqual(scalar, want.Scalar) {
		return wrong(want, "is %#v, want %#v", scalar, want.Scalar)
	}
	return nil
}
