package samples

import (
	"math/rand/v2"
	"reflect"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/value"
	"github.com/kgen-go/kgen/internal/testing/randomvalue"
)

// This file checks the functions that return defaults: NewMessage, SetDefaults and the getters.
// Each check puts a result into a message, changes the expected value to match, and compares the two.

// checkDefaults checks a new message, and calls SetDefaults on one struct of a random value.
func (c *checker) checkDefaults(r *rand.Rand, version int16) {
	c.compare(&sample{version: version, value: value.New(c.m.Body)}, c.newMessage(), "NewMessage")

	s := &sample{version: version, value: randomvalue.Message(r, c.m, version)}
	m := c.filled(s.value)
	t := oneOf(r, twinsOf(m, s.value)...)

	method(t.got.Addr(), "SetDefaults").Call(nil)
	*t.want = *value.New(t.want.Type)

	c.compare(s, m, t.want.Type.Name+".SetDefaults")
}

// checkGetters calls the getter of each pointer field in a random value.
func (c *checker) checkGetters(r *rand.Rand, version int16) {
	s := &sample{version: version, value: randomvalue.Message(r, c.m, version)}
	m := c.filled(s.value)

	for _, t := range twinsOf(m, s.value) {
		for i, f := range t.want.Type.Fields {
			if !isInGo(f) || t.field(f).Kind() != reflect.Pointer {
				continue
			}
			name, want := t.getterName(f), &t.want.Fields[i]

			t.pointTo(f, method(t.got.Addr(), name).Call(nil)[0])
			if *want == nil {
				*want = value.New(f.Type.Struct)
			}
			c.compare(s, m, name)

			// Calls such as m.GetA().GetB() need a value receiver. Other receivers may be nil.
			receiver := reflect.Zero(t.got.Addr().Type())
			if isFieldType(c.m, t.want.Type) {
				t.field(f).SetZero()
				receiver = t.got
			}
			t.pointTo(f, method(receiver, name).Call(nil)[0])
			*want = value.New(f.Type.Struct)
			c.compare(s, m, name+" for nil")
		}
	}
}

// getterName returns the name of the getter for f, which ends in an underscore if a field has the name.
func (t twin) getterName(f *model.Field) string {
	name := "Get" + t.goName(f)
	if t.got.FieldByName(name).IsValid() {
		return name + "_"
	}
	return name
}

// pointTo sets the field f to a pointer to a copy of v.
func (t twin) pointTo(f *model.Field, v reflect.Value) {
	pointer := reflect.New(v.Type())
	pointer.Elem().Set(v)
	t.field(f).Set(pointer)
}

// isFieldType reports whether a field of m has the type s, rather than an array of s.
func isFieldType(m *model.Message, s *model.Struct) bool {
	for _, user := range append([]*model.Struct{m.Body}, m.Structs...) {
		for _, f := range user.Fields {
			if isInGo(f) && f.Type.Struct == s {
				return true
			}
		}
	}
	return false
}
