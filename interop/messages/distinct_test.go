package messages_test

import (
	"bytes"
	"fmt"
	"reflect"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/workload"
	"github.com/kgen-go/kgen/kwire"
)

// withDistinctValues returns a copy of c in which the numbers, strings and lists of
// int32 that its version has are all different, and none is zero or empty. In a list of
// structs, only the first element changes.
//
// In the workloads, many fields are zero or equal to their neighbors, so [leaves]
// would not show that two of them were exchanged.
func withDistinctValues(t *testing.T, c workload.Case) workload.Case {
	t.Helper()
	c.Message = c.New()
	if err := c.Message.Decode(c.Wire, c.Version); err != nil {
		t.Fatalf("%v: %v", c, err)
	}

	for i, field := range firstFields(reflect.ValueOf(c.Message)) {
		original := reflect.ValueOf(field.Interface())
		setDistinct(field, i+2) // for leaves, 0 is absent and 1 is true

		wire, err := c.Message.Encode(nil, c.Version)
		if inVersion := err == nil && !bytes.Equal(wire, c.Wire); inVersion {
			c.Wire = wire
		} else {
			field.Set(original)
		}
	}
	return c
}

// firstFields returns the fields in v that are not structs of the schema, or lists of
// such structs. It descends into the first element of each list.
func firstFields(v reflect.Value) []reflect.Value {
	switch {
	case v.Type() == reflect.TypeFor[kwire.Tags]():
		return nil
	case v.Type() == reflect.TypeFor[kwire.NullString]():
		return []reflect.Value{v}
	case v.Kind() == reflect.Pointer:
		if v.IsNil() {
			return nil
		}
		return firstFields(v.Elem())
	case v.Kind() == reflect.Slice && v.Type().Elem().Kind() == reflect.Struct:
		if v.Len() == 0 {
			return nil
		}
		return firstFields(v.Index(0))
	case v.Kind() == reflect.Struct:
		var fields []reflect.Value
		for i := range v.NumField() {
			fields = append(fields, firstFields(v.Field(i))...)
		}
		return fields
	}
	return []reflect.Value{v}
}

// setDistinct sets a field to a value derived from n. A boolean becomes true, and
// bytes and UUIDs do not change.
func setDistinct(field reflect.Value, n int) {
	switch p := field.Addr().Interface().(type) {
	case *bool:
		*p = true
	case *string:
		*p = fmt.Sprint("field-", n)
	case *kwire.NullString:
		*p = kwire.StringOf(fmt.Sprint("field-", n))
	case *[]int32:
		*p = []int32{int32(n)}
	default:
		if field.CanInt() {
			field.SetInt(int64(n))
		}
	}
}
