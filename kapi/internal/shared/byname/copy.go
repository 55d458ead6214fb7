package byname

import (
	"reflect"

	"github.com/kgen-go/kgen/kwire"
)

// NewLike returns a new message of the same type as m, which may be a nil pointer. A struct
// that embeds a message keeps its other fields.
func NewLike(m kwire.Message) kwire.Message {
	created := ShallowCopy(m)
	created.SetDefaults()
	return created
}

// NilLike returns a nil pointer of the same type as m. It is the cheapest argument for NewLike.
func NilLike(m kwire.Message) kwire.Message {
	return reflect.Zero(reflect.TypeOf(m)).Interface().(kwire.Message)
}

// ShallowCopy returns a copy of m whose fields can be set without affecting m.
func ShallowCopy(m kwire.Message) kwire.Message {
	return CopyStruct(reflect.ValueOf(m)).Interface().(kwire.Message)
}

// CopyStruct returns a pointer to a copy of *p, or to a zero value if p is nil.
func CopyStruct(p reflect.Value) reflect.Value {
	copied := reflect.New(p.Type().Elem())
	if !p.IsNil() {
		copied.Elem().Set(p.Elem())
		unshareAnonymous(copied.Elem())
	}
	return copied
}

// unshareAnonymous copies the messages that anonymous fields of v point to, as in struct{ *FetchRequest }.
func unshareAnonymous(v reflect.Value) {
	if v.Kind() != reflect.Struct {
		return
	}

	for i := range v.NumField() {
		f := v.Field(i)
		if reflect.Indirect(f).Kind() != reflect.Struct || !v.Type().Field(i).Anonymous {
			continue
		}

		f = reflect.NewAt(f.Type(), f.Addr().UnsafePointer()).Elem() // it may be unexported
		if f.Kind() == reflect.Struct {
			unshareAnonymous(f)
		} else if f.Type().Implements(reflect.TypeFor[kwire.Message]()) {
			f.Set(CopyStruct(f))
		}
	}
}
