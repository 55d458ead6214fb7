package byname

import (
	"reflect"
	"strings"

	"github.com/kgen-go/kgen/kwire"
)

// Body returns the struct that m points to, or an invalid value if there is none.
func Body(m kwire.Message) reflect.Value {
	v := reflect.ValueOf(m)
	if v.Kind() != reflect.Pointer || v.Elem().Kind() != reflect.Struct {
		return reflect.Value{}
	}
	return v.Elem()
}

// BodyType returns the type of the struct that m points to, or nil if there is none. m may be a nil pointer.
func BodyType(m kwire.Message) reflect.Type {
	t := reflect.TypeOf(m)
	if t.Kind() != reflect.Pointer || t.Elem().Kind() != reflect.Struct {
		return nil
	}
	return t.Elem()
}

// Field returns the named field of m, or an invalid value if there is none.
func Field(m kwire.Message, name string) reflect.Value { return FieldOrSelf(Body(m), name) }

// FieldOrSelf returns the named field if v is a struct, and v otherwise.
func FieldOrSelf(v reflect.Value, name string) reflect.Value {
	if v.Kind() != reflect.Struct {
		return v
	}
	return v.FieldByName(name)
}

// Int returns the value of a signed integer field.
func Int(v reflect.Value) int64 {
	if !v.CanInt() {
		return 0
	}
	return v.Int()
}

// String returns the value of a string field, nullable or not.
func String(v reflect.Value) kwire.NullString {
	switch {
	case v.Kind() == reflect.String:
		return kwire.StringOf(v.String())
	case v.IsValid() && v.Type() == nullStringType:
		return *v.Addr().Interface().(*kwire.NullString)
	}
	return kwire.NullString{}
}

// UUID returns the value of a UUID field.
func UUID(v reflect.Value) kwire.UUID {
	if !v.IsValid() {
		return kwire.UUID{}
	}
	return *v.Addr().Interface().(*kwire.UUID)
}

// Len returns the length of a list, and 0 for any other value.
func Len(v reflect.Value) int {
	if v.Kind() != reflect.Slice {
		return 0
	}
	return v.Len()
}

// IsSet reports whether a field exists and is neither zero nor empty.
func IsSet(v reflect.Value) bool {
	if v.Kind() == reflect.Slice {
		return v.Len() > 0
	}
	return v.IsValid() && !v.IsZero()
}

// ForEach calls f for each element at the end of a path of lists, such as
// "Topics.Partitions". An empty path means v itself.
func ForEach(v reflect.Value, path string, f func(elem reflect.Value)) {
	if path == "" {
		f(v)
		return
	}
	name, rest, _ := strings.Cut(path, ".")
	list := v.FieldByName(name)
	for i := range Len(list) {
		ForEach(list.Index(i), rest, f)
	}
}

// Every reports whether f is true of all elements that ForEach visits.
func Every(v reflect.Value, path string, f func(elem reflect.Value) bool) bool {
	all := true
	ForEach(v, path, func(elem reflect.Value) { all = all && f(elem) })
	return all
}

var nullStringType = reflect.TypeFor[kwire.NullString]()

// FieldPointer returns a pointer to the field with the given name, or nil if
// the struct does not have one of type T.
func FieldPointer[T any](of reflect.Value, name string) *T { return pointerTo[T](of.FieldByName(name)) }

// pointerTo returns the address of a field, or nil if it is missing or not a T.
func pointerTo[T any](f reflect.Value) *T {
	if !f.IsValid() {
		return nil
	}
	p, _ := f.Addr().Interface().(*T)
	return p
}
