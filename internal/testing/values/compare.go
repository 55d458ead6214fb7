package values

import (
	"bytes"
	"fmt"
	"math"
	"reflect"

	"github.com/kgen-go/kgen/internal/model/value"
	"github.com/kgen-go/kgen/kwire"
)

// Compare returns the differences between a message and a value, one in each
// string. Floats must have the same bits.
func Compare(m kwire.Message, want *value.Struct) []string {
	return (&comparer{tags: true}).message(m, want)
}

// CompareKnown is like [Compare] but ignores unknown tagged fields.
func CompareKnown(m kwire.Message, want *value.Struct) []string {
	return new(comparer).message(m, want)
}

type comparer struct {
	tags        bool // compare unknown tagged fields
	differences []string
}

func (c *comparer) message(m kwire.Message, want *value.Struct) []string {
	c.structure(reflect.ValueOf(m).Elem(), want, "")
	return c.differences
}

func (c *comparer) differ(path, format string, args ...any) {
	c.differences = append(c.differences, path+": "+fmt.Sprintf(format, args...))
}

func (c *comparer) structure(got reflect.Value, want *value.Struct, path string) {
	asDefault := defaults(got.Type())
	inGo := 0
	for i, f := range want.Type.Fields {
		name, field := goField(got, f.Name)
		below := join(path, name)
		if !field.IsValid() {
			if !mayBeMissing(f, want.Fields[i]) {
				c.differ(below, "missing in Go")
			}
			continue
		}
		inGo++

		isNil := (field.Kind() == reflect.Slice || field.Kind() == reflect.Pointer) && field.IsNil()
		if isNil && mayBeNil(f, want.Fields[i], asDefault.FieldByName(name)) {
			continue
		}
		c.value(field, want.Fields[i], below)
	}

	var tags kwire.Tags
	if field := got.FieldByName("UnknownTags"); field.IsValid() {
		tags = field.Interface().(kwire.Tags)
		inGo++
	}
	if inGo != got.NumField() {
		c.differ(join(path, "struct"), "%s has %d fields, but only %d are in the schema",
			got.Type(), got.NumField(), inGo)
	}

	if !c.tags {
		return
	}
	if expected, err := tagsOf(want.Unknown); err != nil || !tags.Equal(expected) {
		c.differ(join(path, "UnknownTags"), "got %v, want %v, %v", tags, expected, err)
	}
}

// value compares a field or an element.
func (c *comparer) value(got reflect.Value, want any, path string) {
	if got.Type() == nullStringType {
		c.nullString(got.Interface().(kwire.NullString), want, path)
		return
	}

	isNil := (got.Kind() == reflect.Pointer || got.Kind() == reflect.Slice) && got.IsNil()
	if isNil || want == nil {
		if !isNil {
			c.differ(path, "got %v, want null", got)
		} else if want != nil {
			c.differ(path, "got nil, want %v", want)
		}
		return
	}

	switch want := want.(type) {
	case *value.Struct:
		if got.Kind() == reflect.Pointer {
			got = got.Elem()
		}
		c.structure(got, want, path)
	case []any:
		if got.Len() != len(want) {
			c.differ(path, "got %d elements, want %d", got.Len(), len(want))
			return
		}
		for i, e := range want {
			c.value(got.Index(i), e, element(path, i))
		}
	case []byte:
		if !bytes.Equal(got.Bytes(), want) {
			c.differ(path, "got %x, want %x", got, want)
		}
	default:
		if !sameScalar(got, scalarOf(want, got.Type())) {
			c.differ(path, "got %v, want %v", got, want)
		}
	}
}

func (c *comparer) nullString(got kwire.NullString, want any, path string) {
	text, isText := want.(string)
	if expected := (kwire.NullString{Value: text, Valid: isText}); got != expected {
		c.differ(path, "got %s, want %s", quoted(got), quoted(expected))
	}
}

// quoted returns s in quotes, or null without them.
func quoted(s kwire.NullString) string {
	if !s.Valid {
		return "null"
	}
	return fmt.Sprintf("%q", s.Value)
}

// sameScalar compares booleans, numbers, strings or UUIDs.
func sameScalar(got, want reflect.Value) bool {
	if !want.IsValid() {
		return false
	}
	if got.Kind() == reflect.Float64 {
		return math.Float64bits(got.Float()) == math.Float64bits(want.Float())
	}
	return got.Equal(want)
}
