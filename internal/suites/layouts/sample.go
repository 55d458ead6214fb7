package layouts

import (
	"encoding/binary"
	"fmt"
	"reflect"
)

// A Value is the value of a header, a body, a field or an element in a frame.
type Value struct {
	Field    *Field
	Path     string // such as "topics[0].name"; empty for the body
	Offset   int    // from the start of the frame, including its size
	Omitted  bool   // for a tagged field that the frame does not have
	Null     bool
	Scalar   any      // has one of the types in zeros
	Elements []*Value // of an array
	Fields   []*Value // of a struct
}

// A style is a way to choose values. A style takes several rounds if one frame cannot show everything.
type style string

const (
	// Every number and string differs from the others, arrays have two elements, and tagged fields
	// are present. Booleans cannot all differ, so the nth is true in round r if n has bit r.
	distinct style = "distinct"
	// Numbers are zero, strings are empty, and arrays have one element, which shows their fields.
	smallest style = "smallest"
	// Like smallest, but in round r the arrays inside r other arrays have no elements.
	empty style = "empty"
	// Like smallest, but in round r the nullable fields inside r other nullable fields are null.
	nulls style = "nulls"
)

// A sampler chooses the values of one frame.
type sampler struct {
	style style
	round int

	scalars, booleans int  // chosen so far
	needsRound        bool // whether the style needs another round
}

// nesting counts the fields around a value that can hide it by being empty or null.
type nesting struct{ arrays, nullables int }

// message returns a value for a layout. Its fields have paths that start with path.
func (s *sampler) message(layout *Message, path string) *Value {
	root := &Field{Name: layout.Name, Type: "struct", Tag: None, Fields: layout.Fields}
	return s.value(root, path, nesting{})
}

func (s *sampler) value(f *Field, path string, around nesting) *Value {
	v := &Value{Field: f, Path: path}
	if !f.Null.Empty() {
		v.Null = s.style == nulls && around.nullables == s.round
		around.nullables++
	}

	switch {
	case v.Null:
		s.needsRound = s.needsRound || contains(f.Fields, func(f *Field) bool { return !f.Null.Empty() })
	case f.Array:
		v.Elements = s.elements(f, path, around)
	case f.Type == "struct":
		v.Fields = s.fields(f, path, around)
	case s.style == distinct:
		v.Scalar = s.distinctScalar(f)
	default:
		v.Scalar = zeros[f.Type]
	}
	return v
}

func (s *sampler) elements(array *Field, path string, around nesting) []*Value {
	if s.style == empty && around.arrays == s.round {
		s.needsRound = s.needsRound || contains(array.Fields, func(f *Field) bool { return f.Array })
		return nil
	}
	around.arrays++

	element := &Field{Name: array.Name, Type: array.Type, Tag: None, Fields: array.Fields}
	list := []*Value{s.value(element, path+"[0]", around)}
	if s.style == distinct {
		list = append(list, s.value(element, path+"[1]", around))
	}
	return list
}

func (s *sampler) fields(parent *Field, path string, around nesting) []*Value {
	var list []*Value
	for _, f := range parent.Fields {
		v := s.value(f, Join(path, f.Name), around)

		// Encoders omit a tagged field that has its default, and the guide has no defaults. So a frame has
		// only the distinct values, except false. Null is the default of every nullable tagged field.
		v.Omitted = f.Tag != None && (s.style != distinct || v.Scalar == false)
		list = append(list, v)
	}
	return list
}

func (s *sampler) distinctScalar(f *Field) any {
	if f.Type == "bool" {
		s.booleans++
		s.needsRound = s.needsRound || s.booleans>>(s.round+1) > 0
		return s.booleans>>s.round&1 == 1
	}

	// The first byte has the sign bit, but is never 0xff, so no number is -1 or NaN. No byte is zero.
	// The moduli are coprime, so the first two bytes repeat only after 1,905 values.
	s.scalars++
	pattern := []byte{byte(0x80 + s.scalars%127)}
	for i := 1; i < 16; i++ {
		pattern = append(pattern, byte(0x10*i+1+s.scalars%15))
	}

	switch f.Type {
	case "string":
		return fmt.Sprint("text", s.scalars)
	case "bytes", "records":
		return pattern[:5]
	}
	fixed := reflect.New(reflect.TypeOf(zeros[f.Type]))
	if _, err := binary.Decode(pattern, binary.BigEndian, fixed.Interface()); err != nil {
		panic(err) // the remaining types have at most 16 bytes
	}
	return fixed.Elem().Interface()
}

// contains reports whether a field at any depth satisfies match.
func contains(fields []*Field, match func(*Field) bool) bool {
	for _, f := range fields {
		if match(f) || contains(f.Fields, match) {
			return true
		}
	}
	return false
}

// Join returns the path of a field of the struct at path.
func Join(path, name string) string {
	if path == "" {
		return name
	}
	return path + "." + name
}
