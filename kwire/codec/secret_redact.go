package codec

import (
	"reflect"
	"slices"

	"github.com/kgen-go/kgen/internal/text/secret"
	"github.com/kgen-go/kgen/kwire"
)

// redacted returns a copy of m, a generated struct or a pointer to one, with a placeholder
// for each secret that is not empty. It does not modify m.
func redacted(m any) any {
	v := reflect.New(reflect.TypeOf(m)).Elem()
	v.Set(reflect.ValueOf(m))
	redactor{}.redact(v)
	return v.Interface()
}

// A redactor knows what encloses a value.
type redactor struct {
	sensitive bool  // whether an enclosing configuration is marked as sensitive
	pointers  []any // those that lead to the value
}

// redact replaces the secrets in v: a struct, a pointer to one, or a slice of them.
// v belongs to the copy, but what it refers to does not, until redact has copied that too.
func (r redactor) redact(v reflect.Value) {
	switch {
	case v.Kind() == reflect.Struct:
		r.redactFields(v)

	case v.IsNil():

	case v.Kind() == reflect.Slice:
		v.Set(reflect.AppendSlice(reflect.MakeSlice(v.Type(), 0, v.Len()), v))
		for i := range v.Len() {
			r.redactFields(v.Index(i))
		}

	case slices.Contains(r.pointers, v.Interface()):
		v.SetZero() // a template has added a field that forms a cycle

	default:
		r.pointers = append(r.pointers, v.Interface())
		copied := reflect.New(v.Type().Elem())
		copied.Elem().Set(v.Elem())
		v.Set(copied)
		r.redactFields(copied.Elem())
	}
}

func (r redactor) redactFields(s reflect.Value) {
	mark := ownField(s, secret.Mark)
	hasMark := mark.Kind() == reflect.Bool
	r.sensitive = r.sensitive || (hasMark && mark.Bool())

	for i := range s.NumField() {
		field, v := s.Type().Field(i), s.Field(i)
		switch {
		case !field.IsExported():
		case holdsGeneratedStructs(field.Type):
			r.redact(v)
		case secret.IsField(field.Name):
			hideStrings(v)
			hideBytes(v)
		case secret.IsValue(field.Name) && (r.sensitive || configOf(s, hasMark).IsSecret()):
			hideStrings(v)
		}
	}
}

// holdsGeneratedStructs reports whether t is a generated struct, a pointer to one, or a slice of
// them. A template can add fields of any other type, which may not be safe to copy.
func holdsGeneratedStructs(t reflect.Type) bool {
	if t.Kind() == reflect.Pointer || t.Kind() == reflect.Slice {
		t = t.Elem()
	}
	generated := reflect.TypeFor[interface{ SetDefaults() }]()
	return t.Kind() == reflect.Struct && reflect.PointerTo(t).Implements(generated)
}

// ownField returns a field of the struct s, or the zero Value. It ignores promoted fields.
func ownField(s reflect.Value, name string) reflect.Value {
	if field, found := s.Type().FieldByName(name); found && len(field.Index) == 1 {
		return s.Field(field.Index[0])
	}
	return reflect.Value{}
}

// configOf describes the configuration that the struct s holds, if it is one.
func configOf(s reflect.Value, hasMark bool) secret.Config {
	for _, field := range secret.NameFields {
		name := ownField(s, field)
		if name.IsValid() && name.Type() == reflect.TypeFor[kwire.NullString]() {
			name = name.FieldByName("Value")
		}
		if name.Kind() == reflect.String {
			return secret.Config{NameField: field, Name: name.String(), HasMark: hasMark}
		}
	}
	return secret.Config{}
}

// hideStrings puts placeholders in v, if it holds strings.
func hideStrings(v reflect.Value) {
	switch p := v.Addr().Interface().(type) {
	case *string:
		*p = hidden(*p)
	case *kwire.NullString:
		p.Value = hidden(p.Value)
	case *[]string:
		*p = allHidden(*p)
	}
}

// hideBytes puts placeholders in v, if it holds bytes.
func hideBytes(v reflect.Value) {
	switch p := v.Addr().Interface().(type) {
	case *[]byte:
		*p = hidden(*p)
	case *[][]byte:
		*p = allHidden(*p)
	}
}

// hidden returns the placeholder, or value if that is empty and so gives nothing away.
func hidden[T string | []byte](value T) T {
	if len(value) == 0 {
		return value
	}
	return T(secret.Placeholder)
}

func allHidden[T string | []byte](values []T) []T {
	values = slices.Clone(values)
	for i := range values {
		values[i] = hidden(values[i])
	}
	return values
}
