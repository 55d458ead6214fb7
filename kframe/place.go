package kframe

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// A rule describes what a selection selects: fields of one message, or an entity
// in all messages.
type rule struct {
	message *kreflect.Message // nil for an entity
	path    string
	isValue bool   // T is a single value
	place   *place // in message

	entity kreflect.Entity
}

// A place is a struct or a plain array in a message. There is one row for each
// struct, or for each element of the array.
type place struct {
	path    []*kreflect.Field // from the body to the struct
	array   *kreflect.Field   // the plain array, a field of this struct, or nil
	sources []*source         // of the columns
	indexes []*source         // the sources for columns that get an index
	// isResource is set if the value is the name of a resource, and its type the
	// last source.
	isResource bool

	rule int // index in the rules of the selection
}

// A source is the field from which a column gets its value.
type source struct {
	column *column
	field  *kreflect.Field
	depth  int // of the struct with the field, in the path of the place

	form   form
	offset uintptr // in the rows
	// recordsNull is set if the row must remember that a string was null.
	recordsNull bool

	// These are set when the program is compiled.
	state state
	kind  kind   // how the version encodes the length
	tag   int    // number of the tagged field
	deflt []byte // the default, encoded without a length. It is nil for null
	level int    // of the array whose index the column gets
	cell  int    // index in edit.cells
	place int    // index of the place
}

// state is where a version has the field of a source.
type state uint8

const (
	missing  state = iota // the version does not have it
	around                // in a struct around the row
	untagged              // in the row
	tagged                // in the tagged fields of the row
)

// isFor reports whether the rule selects fields of the message, also if it is from
// another package.
func (r *rule) isFor(m kwire.Info) bool {
	if r.message == nil {
		return true
	}
	ours := r.message.Info
	return m.Name == ours.Name && m.Kind == ours.Kind && m.APIKey == ours.APIKey
}

// places returns the places that the rule selects in a version of a message.
func (r *rule) places(m *kreflect.Message, version int16, columns []column) ([]*place, error) {
	if r.message == nil {
		return entityPlaces(m, version, r.entity, columns), nil
	}
	if !r.isFor(m.Info) {
		return nil, nil
	}
	p, err := r.find(m, columns)
	if err != nil || p == nil {
		return nil, err
	}
	return []*place{p}, nil
}

// find returns the place that the path leads to. Other packages may contain an
// older or newer edition of the message. If such an edition does not have the
// place, find returns nil. If it does not have one of the fields, the field has
// the default of the original message.
func (r *rule) find(m *kreflect.Message, columns []column) (*place, error) {
	original := r.place // nil if m is the original
	p := new(place)
	structs := []*kreflect.Struct{m.Body}
	var names []string
	if r.path != "" {
		names = strings.Split(r.path, ".")
	}
	var last *kreflect.Field
	for i, name := range names {
		in := structs[i]
		if in == nil {
			return nil, fmt.Errorf("%s has type %s, which has no field %q", last.GoName, last.Type(), name)
		}
		last = fieldOf(in, name)
		if last == nil {
			if original != nil {
				return nil, nil
			}
			return nil, unknownField(name, in)
		}
		p.path = append(p.path, last)
		structs = append(structs, last.Struct)
	}
	in := structs[len(structs)-1]
	switch {
	case in != nil && r.isValue:
		what := "the message"
		if last != nil {
			what = last.GoName
		}
		return nil, fmt.Errorf("%s is a struct, not a single value: want a path to one of its fields", what)
	case in == nil && !last.Array && !r.isValue:
		return nil, fmt.Errorf("%s has type %s, want a struct or an array", last.GoName, last.Type())
	case in == nil:
		p.path = p.path[:len(p.path)-1]
		structs = structs[:len(structs)-1]
		if last.Array {
			p.array = last
		}
	}
	for i := range columns {
		s := &source{column: &columns[i]}
		if err := s.find(p, structs, last, r.isValue); err != nil {
			if original == nil || !errors.Is(err, errUnknownField) {
				return nil, err
			}
			s.field, s.depth = original.sources[i].field, len(p.path)
		}
		isDuplicate := slices.ContainsFunc(p.sources, func(other *source) bool {
			return other.field == s.field && other.column.isIndex == s.column.isIndex
		})
		if isDuplicate {
			return nil, fmt.Errorf("two fields of T map to %s", s.field.GoName)
		}
		if err := s.setForm(r.isValue); err != nil {
			return nil, err
		}
		p.sources = append(p.sources, s)
		if s.column.isIndex {
			p.indexes = append(p.indexes, s)
		}
	}
	return p, nil
}

// find looks for the field of a source: in the struct of the place, and then in the
// structs around it. Last is the field at the end of the path.
func (s *source) find(p *place, structs []*kreflect.Struct, last *kreflect.Field, isValue bool) error {
	c := s.column
	next := append(slices.Clone(p.path), p.array) // the field of each struct that leads on
	if c.isIndex {
		for s.depth = len(p.path); s.depth >= 0; s.depth-- {
			if f := next[s.depth]; f != nil && f.Array && isNamed(f, c.name) {
				s.field = f
				return nil
			}
		}
		return fmt.Errorf("#%s is not an array in the path", c.name)
	}
	s.depth = len(p.path)
	if isValue || (p.array != nil && isNamed(last, c.name)) {
		s.field = last
		return nil
	}
	for ; s.depth >= 0; s.depth-- {
		s.field = fieldOf(structs[s.depth], c.name)
		if s.field != nil {
			break
		}
	}
	switch {
	case s.field == nil:
		return unknownField(c.name, structs[len(structs)-1])
	case s.field.Array || s.field.Struct != nil:
		return fmt.Errorf("%s has type %s: select it with a path", s.field.GoName, s.field.Type())
	case next[s.depth] != nil && !precedes(structs[s.depth], s.field, next[s.depth]):
		return fmt.Errorf("%s comes after %s in the message, so it cannot be in the same T", s.field.GoName, next[s.depth].GoName)
	}
	return nil
}

func (s *source) setForm(isValue bool) (err error) {
	if s.column.isIndex {
		return nil
	}
	s.form, err = formOf(s.column.goType, s.field.Kind)
	if err != nil {
		return fmt.Errorf("%s has type %s, and %w", s.field.GoName, s.field.Kind, err)
	}
	s.recordsNull = isValue && s.form == text
	return nil
}

// precedes reports whether a comes before b in all versions.
func precedes(s *kreflect.Struct, a, b *kreflect.Field) bool {
	return slices.Index(s.Fields, a) < slices.Index(s.Fields, b) && a.Tagged.Empty()
}

// fieldOf returns the field with the given name or entity, or nil if there is none.
func fieldOf(s *kreflect.Struct, name string) *kreflect.Field {
	for _, f := range s.Fields {
		if isNamed(f, name) {
			return f
		}
	}
	return nil
}

func isNamed(f *kreflect.Field, name string) bool {
	return f.GoName == name || f.Name == name || string(f.Entity) == name
}

var errUnknownField = errors.New("unknown field")

func unknownField(name string, in *kreflect.Struct) error {
	var names []string
	for _, f := range in.Fields {
		names = append(names, f.GoName)
	}
	return fmt.Errorf("%w %q: %s has %s", errUnknownField, name, in.Name, strings.Join(names, ", "))
}

// entityPlaces returns a place for each field with the given entity that the version
// has.
func entityPlaces(m *kreflect.Message, version int16, entity kreflect.Entity, columns []column) (places []*place) {
	var visit func(s *kreflect.Struct, path []*kreflect.Field)
	visit = func(s *kreflect.Struct, path []*kreflect.Field) {
		for _, f := range s.Fields {
			if !f.Versions.Contains(version) {
				continue
			}
			if f.Struct != nil {
				visit(f.Struct, append(path[:len(path):len(path)], f))
				continue
			}
			value := &source{column: &columns[0], field: f, depth: len(path)}
			p := &place{path: path, sources: []*source{value}}
			if f.Array {
				p.array = f
			}
			if entity == kreflect.TopicResource {
				t := resourceType(s, f)
				if t == nil {
					continue
				}
				p.isResource = true
				p.sources = append(p.sources, &source{column: &resourceColumn, field: t, depth: len(path), form: integer1})
			} else if f.Entity != entity {
				continue
			}
			if value.setForm(true) == nil { // a custom schema may use the entity for another type
				places = append(places, p)
			}
		}
	}
	visit(m.Body, nil)
	return places
}

// topicResource is the ResourceType of topics.
const topicResource = 2

// resourceType returns the field with the type of the resource whose name is in f.
// It is nil if f is not the name of a resource.
func resourceType(s *kreflect.Struct, f *kreflect.Field) *kreflect.Field {
	suffix, found := strings.CutPrefix(f.GoName, "ResourceName")
	if !found || f.Kind != kreflect.String || f.Array {
		return nil
	}
	for _, t := range s.Fields {
		if t.GoName == "ResourceType"+suffix && t.Kind == kreflect.Int8 && !t.Array {
			return t
		}
	}
	return nil
}
