package kframe

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// The implementation treats a message as a tree and the result as a table:
//
//   - A selector is one call of Fields or Entity. A Selection has one or more.
//   - A node is a struct or an array of plain values that a selector matches in a schema.
//   - A row is one T. Each occurrence of a node in a frame yields a row.
//   - A column is a field of T, or T itself if it is a single value.
//   - A binding connects a column to the message field that fills it, for one node.
//   - A program is the list of steps that finds the rows in one version of one message.
//   - A cursor runs a program on a frame.

// A selector describes what a selection selects: fields of one message, or an entity
// in all messages.
type selector struct {
	message *kreflect.Message // nil for an entity
	path    string
	isValue bool  // T is a single value
	node    *node // in message

	entity kreflect.Entity
}

// A node is a struct or a plain array in a message. There is one row for each
// struct, or for each element of the array.
type node struct {
	path     []*kreflect.Field // from the body to the struct
	array    *kreflect.Field   // the plain array, a field of this struct, or nil
	bindings []*binding        // of the columns
	indexes  []*binding        // the bindings for columns that get an index
	// isResource is set if the value is the name of a resource, and its type the
	// last binding.
	isResource bool

	selector int // index in the selectors of the selection
}

// A binding connects a column to the field from which it gets its value.
type binding struct {
	column *column
	field  *kreflect.Field
	depth  int // of the struct with the field, in the path of the node

	storage storage
	offset  uintptr // in the rows
	// recordsNull is set if the row must remember that a string was null.
	recordsNull bool

	// These are set when the program is compiled.
	state state
	kind  kind   // how the version encodes the length
	tag   int    // number of the tagged field
	deflt []byte // the default, encoded without a length. It is nil for null
	level int    // of the array whose index the column gets
	cell  int    // index in edit.cells
	node  int    // index of the node
}

// state is where a version has the field of a binding.
type state uint8

const (
	missing   state = iota // the version does not have it
	enclosing              // in a struct around the row
	untagged               // in the row
	tagged                 // in the tagged fields of the row
)

// isFor reports whether the selector selects fields of the message, also if it is from
// another package.
func (sel *selector) isFor(m kwire.Info) bool {
	if sel.message == nil {
		return true
	}
	ours := sel.message.Info
	return m.Name == ours.Name && m.Kind == ours.Kind && m.APIKey == ours.APIKey
}

// nodes returns the nodes that the selector selects in a version of a message.
func (sel *selector) nodes(m *kreflect.Message, version int16, columns []column) ([]*node, error) {
	if sel.message == nil {
		return entityNodes(m, version, sel.entity, columns), nil
	}
	if !sel.isFor(m.Info) {
		return nil, nil
	}
	n, err := sel.find(m, columns)
	if err != nil || n == nil {
		return nil, err
	}
	return []*node{n}, nil
}

// find returns the node that the path leads to. Other packages may contain an
// older or newer edition of the message. If such an edition does not have the
// node, find returns nil. If it does not have one of the fields, the field has
// the default of the original message.
func (sel *selector) find(m *kreflect.Message, columns []column) (*node, error) {
	original := sel.node // nil if m is the original
	n := new(node)
	structs := []*kreflect.Struct{m.Body}
	var names []string
	if sel.path != "" {
		names = strings.Split(sel.path, ".")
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
		n.path = append(n.path, last)
		structs = append(structs, last.Struct)
	}
	in := structs[len(structs)-1]
	switch {
	case in != nil && sel.isValue:
		what := "the message"
		if last != nil {
			what = last.GoName
		}
		return nil, fmt.Errorf("%s is a struct, not a single value: want a path to one of its fields", what)
	case in == nil && !last.Array && !sel.isValue:
		return nil, fmt.Errorf("%s has type %s, want a struct or an array", last.GoName, last.Type())
	case in == nil:
		n.path = n.path[:len(n.path)-1]
		structs = structs[:len(structs)-1]
		if last.Array {
			n.array = last
		}
	}
	for i := range columns {
		s := &binding{column: &columns[i]}
		if err := s.find(n, structs, last, sel.isValue); err != nil {
			if original == nil || !errors.Is(err, errUnknownField) {
				return nil, err
			}
			s.field, s.depth = original.bindings[i].field, len(n.path)
		}
		isDuplicate := slices.ContainsFunc(n.bindings, func(other *binding) bool {
			return other.field == s.field && other.column.isIndex == s.column.isIndex
		})
		if isDuplicate {
			return nil, fmt.Errorf("two fields of T map to %s", s.field.GoName)
		}
		if err := s.setStorage(sel.isValue); err != nil {
			return nil, err
		}
		n.bindings = append(n.bindings, s)
		if s.column.isIndex {
			n.indexes = append(n.indexes, s)
		}
	}
	return n, nil
}

// find looks for the field of a binding: in the struct of the node, and then in the
// structs around it. Last is the field at the end of the path.
func (s *binding) find(n *node, structs []*kreflect.Struct, last *kreflect.Field, isValue bool) error {
	c := s.column
	next := append(slices.Clone(n.path), n.array) // the field of each struct that leads on
	if c.isIndex {
		for s.depth = len(n.path); s.depth >= 0; s.depth-- {
			if f := next[s.depth]; f != nil && f.Array && isNamed(f, c.name) {
				s.field = f
				return nil
			}
		}
		return fmt.Errorf("#%s is not an array in the path", c.name)
	}
	s.depth = len(n.path)
	if isValue || (n.array != nil && isNamed(last, c.name)) {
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

func (s *binding) setStorage(isValue bool) (err error) {
	if s.column.isIndex {
		return nil
	}
	s.storage, err = storageOf(s.column.goType, s.field.Kind)
	if err != nil {
		return fmt.Errorf("%s has type %s, and %w", s.field.GoName, s.field.Kind, err)
	}
	s.recordsNull = isValue && s.storage == text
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

// entityNodes returns a node for each field with the given entity that the version
// has.
func entityNodes(m *kreflect.Message, version int16, entity kreflect.Entity, columns []column) (nodes []*node) {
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
			value := &binding{column: &columns[0], field: f, depth: len(path)}
			n := &node{path: path, bindings: []*binding{value}}
			if f.Array {
				n.array = f
			}
			if entity == kreflect.TopicResource {
				t := resourceType(s, f)
				if t == nil {
					continue
				}
				n.isResource = true
				n.bindings = append(n.bindings, &binding{column: &resourceColumn, field: t, depth: len(path), storage: integer1})
			} else if f.Entity != entity {
				continue
			}
			if value.setStorage(true) == nil { // a custom schema may use the entity for another type
				nodes = append(nodes, n)
			}
		}
	}
	visit(m.Body, nil)
	return nodes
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
