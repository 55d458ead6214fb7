package byname

import (
	"reflect"
	"strings"

	"github.com/kgen-go/kgen/kwire"
)

// SetInt sets an integer field if it exists.
func SetInt(v reflect.Value, n int64) {
	if v.IsValid() {
		v.SetInt(n)
	}
}

// Push appends elem to list and returns the new element.
func Push(list, elem reflect.Value) reflect.Value {
	n := list.Len()
	list.Grow(1)
	list.SetLen(n + 1)
	list.Index(n).Set(elem)
	return list.Index(n)
}

// DeleteFunc removes elements from a list if it exists. It works on a copy of the list's array, so del may change its argument.
func DeleteFunc(list reflect.Value, del func(elem reflect.Value) bool) {
	if Len(list) == 0 {
		return
	}
	copied := reflect.MakeSlice(list.Type(), list.Len(), list.Len())
	reflect.Copy(copied, list)

	kept := 0
	for i := range copied.Len() {
		elem := copied.Index(i)
		if del(elem) {
			continue
		}
		if kept < i {
			copied.Index(kept).Set(elem)
		}
		kept++
	}
	list.Set(copied)
	list.SetLen(kept)
}

// NewElement returns a new element for the given slice, with all fields set to
// their defaults.
func NewElement(list reflect.Value) reflect.Value {
	elem := reflect.New(list.Type().Elem()).Elem()
	setDefaults(elem)
	return elem
}

// setDefaults sets the fields of a new struct to their defaults.
func setDefaults(v reflect.Value) {
	if d, ok := v.Addr().Interface().(interface{ SetDefaults() }); ok {
		d.SetDefaults()
	}
}

// ListOf returns a slice of the same type as list with one element.
func ListOf(list, element reflect.Value) reflect.Value {
	one := reflect.MakeSlice(list.Type(), 1, 1)
	one.Index(0).Set(element)
	return one
}

// WithCopiedLists returns a copy of m whose nested lists can be changed, although a handler may share those of m.
func WithCopiedLists(m kwire.Message, names ...string) kwire.Message {
	m = ShallowCopy(m)
	for i, name := range names {
		ForEach(Body(m), strings.Join(names[:i], "."), func(parent reflect.Value) {
			if list := parent.FieldByName(name); Len(list) > 0 {
				list.Set(reflect.AppendSlice(reflect.Zero(list.Type()), list))
			}
		})
	}
	return m
}
