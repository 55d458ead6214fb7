package sarama

import (
	"encoding/base64"
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"time"
)

// compareValues returns an error for the first difference between a decoded body and the values of its vector.
func compareValues(m *message, v vector, body protocolBody) error {
	c := comparison{m, v.Version}
	return c.structs(m.Name, m.Body, reflect.ValueOf(body).Elem(), v.JSON)
}

type comparison struct {
	message *message
	version int16
}

func (c comparison) structs(path string, s structure, got reflect.Value, want map[string]any) error {
	for _, f := range s.Fields {
		value, given := want[strings.ToLower(f.Name[:1])+f.Name[1:]]
		if !given {
			value = f.valueIfOmitted(c.version)
		}
		if err := c.fields(path+"."+f.Name, f, goField(got, f), value); err != nil {
			return err
		}
	}
	return nil
}

// goField returns the field of a generated struct for a field of the schema.
func goField(s reflect.Value, f field) reflect.Value {
	if f.Name == "ThrottleTimeMs" {
		return s.FieldByName("ThrottleTime")
	}
	return s.FieldByNameFunc(func(name string) bool { return strings.EqualFold(name, f.Name) })
}

func (c comparison) fields(path string, f field, got reflect.Value, want any) error {
	if !got.IsValid() {
		return fmt.Errorf("%s has no Go field", path)
	}

	// A nil slice means null only if the field is nullable. Otherwise, it is empty.
	isNull := (f.isNullable() || got.Kind() == reflect.Pointer) && got.IsNil()
	if isNull != (want == nil) {
		return fmt.Errorf("%s = %#v, want %#v", path, got, want)
	}
	if isNull {
		return nil
	}

	if !f.Array {
		return c.values(path, f, reflect.Indirect(got), want)
	}
	elements := want.([]any)
	if got.Len() != len(elements) {
		return fmt.Errorf("len(%s) = %d, want %d", path, got.Len(), len(elements))
	}
	for i, element := range elements {
		if err := c.values(fmt.Sprintf("%s[%d]", path, i), f, got.Index(i), element); err != nil {
			return err
		}
	}
	return nil
}

// values compares a struct or a scalar.
func (c comparison) values(path string, f field, got reflect.Value, want any) error {
	if f.Struct != "" {
		return c.structs(path, c.message.structNamed(f.Struct), got, want.(map[string]any))
	}
	if !scalarEquals(got.Interface(), fmt.Sprint(want)) {
		return fmt.Errorf("%s = %#v, want %v", path, got, want)
	}
	return nil
}

// scalarEquals reports whether a vector writes a value as text.
func scalarEquals(value any, text string) bool {
	switch v := value.(type) {
	case []byte:
		value = base64.StdEncoding.EncodeToString(v)
	case KError:
		value = int16(v)
	case time.Duration:
		value = v.Milliseconds()
	case float64:
		want, err := strconv.ParseFloat(text, 64)
		return err == nil && fmt.Sprint(v) == fmt.Sprint(want) // as text, NaN equals itself
	}
	return fmt.Sprint(value) == text
}
