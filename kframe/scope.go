package kframe

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/kreflect"
)

// A scope holds the structs along the path of a Fields selection. The name of a column, a
// field of T, is looked up in them from the inside out, like a variable in nested blocks.
// For the path "Topics.Partitions.ReplicaNodes" in a MetadataResponse, the scope is:
//
//	nesting  structs        path        plain
//	0        the body       Topics
//	1        a topic        Partitions
//	2        a partition                ReplicaNodes
//
// The column ErrorCode is then that of the partition, and Name is that of the topic.
type scope struct {
	structs []*kreflect.Struct
	path    []*kreflect.Field // path[i] leads from structs[i] to structs[i+1]
	plain   *kreflect.Field   // the last field, if it holds numbers, strings or the like; otherwise nil
}

// resolvePath follows a dotted path from the body of a message.
func resolvePath(body *kreflect.Struct, path string) (*scope, error) {
	sc := &scope{structs: []*kreflect.Struct{body}}
	if path == "" {
		return sc, nil
	}

	for _, name := range strings.Split(path, ".") {
		if sc.plain != nil {
			return nil, fmt.Errorf("%s has type %s, which has no field %q", sc.plain.GoName, sc.plain.Type(), name)
		}

		switch f := fieldOf(sc.innermost(), name); {
		case f == nil:
			return nil, unknownField(name, sc.innermost())
		case f.Struct == nil:
			sc.plain = f
		default:
			sc.path = append(sc.path, f)
			sc.structs = append(sc.structs, f.Struct)
		}
	}
	return sc, nil
}

func (sc *scope) innermost() *kreflect.Struct { return sc.structs[len(sc.structs)-1] }

// plainArray returns the array of plain values at which the path ends, or nil.
func (sc *scope) plainArray() *kreflect.Field {
	if sc.plain != nil && sc.plain.Array {
		return sc.plain
	}
	return nil
}

// towardRows returns the field of structs[nesting] that contains the rows, or nil if
// that struct is itself the row.
func (sc *scope) towardRows(nesting int) *kreflect.Field {
	if nesting < len(sc.path) {
		return sc.path[nesting]
	}
	return sc.plainArray()
}

// checkEnd returns an error if the end of the path does not suit T, which is a single
// value if isValue is set, and otherwise a struct.
func (sc *scope) checkEnd(isValue bool) error {
	switch {
	case isValue && sc.plain == nil:
		what := "the message"
		if len(sc.path) > 0 {
			what = sc.path[len(sc.path)-1].GoName
		}
		return fmt.Errorf("%s is a struct, not a single value: want a path to one of its fields", what)
	case !isValue && sc.plain != nil && !sc.plain.Array:
		return fmt.Errorf("%s has type %s, want a struct or an array", sc.plain.GoName, sc.plain.Type())
	}
	return nil
}

// lookUp returns the field that fills c, and the index of its struct in sc.structs.
func (sc *scope) lookUp(c *column, isValue bool) (f *kreflect.Field, nesting int, err error) {
	switch {
	case c.isIndex:
		return sc.lookUpArray(c.name)
	case isValue, sc.plain != nil && isNamed(sc.plain, c.name):
		return sc.plain, len(sc.path), nil
	}
	return sc.lookUpValue(c.name)
}

// lookUpArray finds an array on the path, for a column that gets an index in it.
func (sc *scope) lookUpArray(name string) (*kreflect.Field, int, error) {
	for nesting := range slices.Backward(sc.structs) {
		if f := sc.towardRows(nesting); f != nil && f.Array && isNamed(f, name) {
			return f, nesting, nil
		}
	}
	return nil, 0, fmt.Errorf("#%s is not an array in the path", name)
}

// lookUpValue finds a field with a single value. A frame is read only once, so a field
// outside the rows must come before them.
func (sc *scope) lookUpValue(name string) (*kreflect.Field, int, error) {
	for nesting, s := range slices.Backward(sc.structs) {
		f := fieldOf(s, name)
		if f == nil {
			continue
		}

		if f.Array || f.Struct != nil {
			return nil, 0, fmt.Errorf("%s has type %s: select it with a path", f.GoName, f.Type())
		}
		if rows := sc.towardRows(nesting); rows != nil && !precedes(s, f, rows) {
			return nil, 0, fmt.Errorf("%s comes after %s in the message, so it cannot be in the same T",
				f.GoName, rows.GoName)
		}
		return f, nesting, nil
	}
	return nil, 0, unknownField(name, sc.innermost())
}

// precedes reports whether a is declared before b and is never tagged, which puts it first
// in all versions. It is false for an a declared later, even if b is tagged and so follows it.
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
