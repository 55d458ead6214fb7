package kframe

import (
	"errors"
	"fmt"
	"slices"

	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// This file resolves the names in a selection against a schema. The package treats a
// message as a tree and the result as a table:
//
//   - A selector is one call of Fields or Entity. A Selection has one or more.
//   - A node is a struct or an array of plain values that a selector matches in a schema.
//   - A row is one T. Each occurrence of a node in a frame yields a row.
//   - A column is a field of T, or T itself if it is a single value.
//   - A binding connects a column to the message field that fills it, for one node.
//   - A program is the list of steps that finds the rows in one version of one message.
//   - A cursor runs a program on a frame.
//
// For example, take the path "Topics.Partitions" in a DeleteRecordsRequest, and a T with
// these three columns. The node is the struct of a partition, and its bindings are:
//
//	column                    field   found in       nesting
//	Offset int64              Offset  the partition  2
//	Name string               Name    its topic      1
//	I int `kafka:"#Topics"`   Topics  the body       0

// A selector describes what a selection selects: fields of one message, or an entity
// in all messages.
type selector struct {
	// These are set by Fields.
	message  *kreflect.Message
	path     string
	isValue  bool  // T is a single value, not a struct of columns
	original *node // the node in message

	// This is set by Entity.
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

// isElement reports whether each row of n is an element of an array.
func (n *node) isElement() bool {
	return n.array != nil || (len(n.path) > 0 && n.path[len(n.path)-1].Array)
}

// A binding connects a column to the field from which it gets its value.
type binding struct {
	column  *column
	field   *kreflect.Field
	nesting int // the field is in the struct that node.path[:nesting] leads to

	storage storage // the Go representation of the column
	// recordsNull is set if T is a string. The row then notes a null, so that it can be skipped.
	recordsNull bool

	// The compiler sets the rest, for one version.
	state        state
	kind         kind    // how the length is encoded
	tag          int     // the number, if the field is tagged
	defaultBytes []byte  // the default, encoded without a length; nil for null
	level        int     // for an index, the cursor level that counts the elements
	offset       uintptr // of the column in cursor.rows
	cell         int     // the index in edit.cells
	node         int     // the index in program.nodes
}

// newBinding returns a binding, or an error if c cannot hold the values of f.
func newBinding(c *column, f *kreflect.Field, nesting int, isValue bool) (*binding, error) {
	b := &binding{column: c, field: f, nesting: nesting}
	if c.isIndex {
		return b, nil
	}

	var err error
	b.storage, err = storageOf(c.goType, f.Kind)
	if err != nil {
		return nil, fmt.Errorf("%s has type %s, and %w", f.GoName, f.Kind, err)
	}
	b.recordsNull = isValue && b.storage == text
	return b, nil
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
		return entityNodes(m, version, sel.entity, &columns[0]), nil
	}
	if !sel.isFor(m.Info) {
		return nil, nil
	}

	n, err := sel.resolve(m, columns, sel.original)
	if err != nil || n == nil {
		return nil, err
	}
	return []*node{n}, nil
}

// resolve returns the node that the selector's path leads to in m.
//
// Fields passes a nil original, and every name must then exist. A frame can come from
// another package, with an older or newer edition of the message, so later calls pass the
// node that Fields got. If the edition lacks the path, resolve then returns nil, and if it
// lacks a column's field, the column gets the default of the original field.
func (sel *selector) resolve(m *kreflect.Message, columns []column, original *node) (*node, error) {
	isTolerated := func(err error) bool { return original != nil && errors.Is(err, errUnknownField) }

	sc, err := resolvePath(m.Body, sel.path)
	if isTolerated(err) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	if err := sc.checkEnd(sel.isValue); err != nil {
		return nil, err
	}

	n := &node{path: sc.path, array: sc.plainArray()}
	for i := range columns {
		f, nesting, err := sc.lookUp(&columns[i], sel.isValue)
		if isTolerated(err) {
			// The compiler will not meet this field in m, so it counts as missing.
			f, nesting = original.bindings[i].field, len(n.path)
		} else if err != nil {
			return nil, err
		}
		if err := n.bind(&columns[i], f, nesting, sel.isValue); err != nil {
			return nil, err
		}
	}
	return n, nil
}

// bind adds a binding to n.
func (n *node) bind(c *column, f *kreflect.Field, nesting int, isValue bool) error {
	isDuplicate := func(other *binding) bool { return other.field == f && other.column.isIndex == c.isIndex }
	if slices.ContainsFunc(n.bindings, isDuplicate) {
		return fmt.Errorf("two fields of T map to %s", f.GoName)
	}

	b, err := newBinding(c, f, nesting, isValue)
	if err != nil {
		return err
	}
	n.bindings = append(n.bindings, b)
	if c.isIndex {
		n.indexes = append(n.indexes, b)
	}
	return nil
}
