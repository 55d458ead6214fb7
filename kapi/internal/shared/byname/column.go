package byname

import "reflect"

// A Path is the index sequence of a field. It has several elements in a struct that
// embeds a message.
type Path = []int

// PathOf returns the path of a field, or nil if it is missing.
func PathOf(t reflect.Type, name string) Path {
	f, _ := t.FieldByName(name)
	return f.Index
}

// A Column reads one field from many structs of the same type, looking up its name once.
type Column struct {
	Name  string
	index Path
}

// Of is like FieldOrSelf.
func (c *Column) Of(v reflect.Value) reflect.Value {
	if v.Kind() != reflect.Struct {
		return v
	}
	if c.index == nil {
		c.index = PathOf(v.Type(), c.Name)
	}
	if c.index == nil {
		return reflect.Value{}
	}
	return v.FieldByIndex(c.index)
}
