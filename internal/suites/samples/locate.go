package samples

import (
	"slices"
	"strconv"
	"strings"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/model"
)

// This file turns the nodes that lead to a fault of package layout into a path, as in [kwire.Error]:
//
//	Topics, FetchTopic[1], Partitions, FetchPartition[0], FetchOffset
//	Topics[1].Partitions[0].FetchOffset

// A location is where package layout has found a fault.
type location struct {
	fault *layout.Fault
	path  string
	typ   model.Type // of the value at path

	// isNullable is set if the last field in path can be null in some version.
	isNullable bool
	// starts has the offset of each field on the way to the fault, by its path.
	starts map[string]int

	// section is set if the fault is in a count, a tag or a size in the tag section of the struct at path.
	section *layout.Node
	// taggedField is the name of the field with that tag, if the schema has one.
	taggedField string
}

// locate follows the nodes that lead to the fault of d through the schema.
func locate(d *layout.Decoded) location {
	at := location{
		fault:  d.Fault,
		typ:    model.Type{Kind: model.StructKind, Struct: d.Message.Body},
		starts: make(map[string]int),
	}
	body := d.Root.Children[0]

	for _, n := range nodesTo(d.Fault, body)[1:] {
		_, index, isElement := strings.Cut(n.Name, "[")
		switch {
		case at.typ.Kind == model.Array && isElement:
			at.path += "[" + index
			at.typ = *at.typ.Elem

		case at.typ.Kind != model.StructKind:
			return at // the node is a part of a value, such as its length

		case n.Name == "tagged_fields":
			at.section = n

		case n.Category == layout.TaggedFields:
			if len(n.Children) > 0 {
				at.taggedField = nameOfTag(at.typ.Struct, n.Children[0].Value)
			}

		default:
			fields := at.typ.Struct.Fields
			i := slices.IndexFunc(fields, func(f *model.Field) bool { return f.Name == n.Name })
			if i < 0 {
				return at // the marker of a nullable struct
			}
			at = location{
				fault:      d.Fault,
				path:       join(at.path, n.Name),
				typ:        fields[i].Type,
				isNullable: !fields[i].Nullable.Empty(),
				starts:     at.starts,
			}
			at.starts[at.path] = n.Offset
		}
	}
	return at
}

// nameOfTag returns the name of the field of s with the tag, which is in decimal, or "" if there is none.
func nameOfTag(s *model.Struct, tag string) string {
	for _, f := range s.Fields {
		if strconv.Itoa(f.Tag) == tag {
			return f.Name
		}
	}
	return ""
}

// nodesTo returns the nodes from n down to the one with the fault, or nil if n does not contain it.
func nodesTo(fault *layout.Fault, n *layout.Node) []*layout.Node {
	if n.Fault == fault {
		return []*layout.Node{n}
	}
	for _, child := range n.Children {
		if below := nodesTo(fault, child); below != nil {
			return append([]*layout.Node{n}, below...)
		}
	}
	return nil
}
