package samples

import (
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/inspect/layout"
)

// This file finds the numbers in a body, from the tree that package layout has decoded.
// For a compact string "ab" and an int16, for example:
//
//	bytes     spot
//	03 61 62  offset 0, width 1, varint
//	00 07     offset 3, width 2, plainValue

// A spot is a number in a body: a value, a length, a count, a tag or a marker.
type spot struct {
	offset, width int
	role          role
	// sizes has the offsets of the sizes of the tagged fields around the spot.
	sizes []int
}

// A role is a set of kinds of numbers. A spot has exactly one.
type role uint8

const (
	plainValue role = 1 << iota
	boolValue
	fixedPrefix // a length, count or marker with a fixed width
	varint
)

// findSpots returns the spots in n. Sizes is for the tagged fields around n.
func findSpots(n *layout.Node, sizes []int) (list []spot) {
	isInRecords := n.Category == layout.RecordBatch || n.Category == layout.Unread
	if isInRecords || n.Length == 0 {
		return nil
	}
	if len(n.Children) == 0 {
		role, width := roleOf(n)
		return []spot{{offset: n.Offset, width: width, role: role, sizes: sizes}}
	}

	for _, child := range n.Children {
		list = append(list, findSpots(child, sizes)...)
		if child.Name == "size" && child.Category == layout.TaggedFields {
			sizes = append(slices.Clone(sizes), child.Offset)
		}
	}
	return list
}

// roleOf describes the number at the start of a node without children.
func roleOf(n *layout.Node) (_ role, width int) {
	switch {
	case n.Type == "bool":
		return boolValue, 1
	case n.Type == "uvarint":
		return varint, n.Length
	case n.Name == "length" || n.Name == "present":
		return fixedPrefix, n.Length

	// Strings and bytes have no node for their length. No sample needs three bytes for it.
	case strings.HasPrefix(n.Form, "compact") && n.Length > 0x7f:
		return varint, 2
	case strings.HasPrefix(n.Form, "compact"):
		return varint, 1
	case strings.HasPrefix(n.Form, "int16"):
		return fixedPrefix, 2
	case strings.HasPrefix(n.Form, "int32"):
		return fixedPrefix, 4
	}
	return plainValue, n.Length
}

// findSections returns the tag sections in n that have several fields.
func findSections(n *layout.Node) (list []*layout.Node) {
	if n.Name == "tagged_fields" && len(taggedFields(n)) > 1 {
		list = append(list, n)
	}
	for _, child := range n.Children {
		list = append(list, findSections(child)...)
	}
	return list
}

// taggedFields returns the children of a tag section that follow its count.
func taggedFields(section *layout.Node) []*layout.Node {
	if len(section.Children) == 0 {
		return nil
	}
	return section.Children[1:]
}
