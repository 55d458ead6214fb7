package schema

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/text/printable"
)

// Finding is an error or a warning about a schema.
type Finding struct {
	Path    string
	Pos     Pos
	Message string
	Rule    string // ID of the rule, such as "tag-unique"; it never changes
	// Also is a second position that helps to understand the message, or nil.
	Also    *Place
	Warning bool // the schema can still be used
}

// Place is a position in a file and a note about it, such as "first used".
type Place struct {
	Path string
	Pos  Pos
	Note string
}

// String returns the diagnostic as one line, in a format that editors recognize:
//
//	path:line:col: message (note at line:col) [rule]
//
// Control characters are escaped, because a terminal would execute them.
func (f Finding) String() string {
	var b strings.Builder
	pos := f.Pos
	if !pos.IsValid() {
		pos = Pos{1, 1}
	}
	fmt.Fprintf(&b, "%s:%s: ", f.Path, pos)
	if f.Warning {
		b.WriteString("warning: ")
	}
	b.WriteString(f.Message)
	if a := f.Also; a != nil {
		if a.Path == f.Path {
			fmt.Fprintf(&b, " (%s at %s)", a.Note, a.Pos)
		} else {
			fmt.Fprintf(&b, " (%s at %s:%s)", a.Note, a.Path, a.Pos)
		}
	}
	fmt.Fprintf(&b, " [%s]", f.Rule)
	return printable.Line(b.String())
}

// SortFindings sorts by path, position, message and rule, and removes
// duplicates.
func SortFindings(list []Finding) []Finding {
	slices.SortStableFunc(list, func(a, b Finding) int {
		return cmp.Or(
			strings.Compare(a.Path, b.Path),
			cmp.Compare(a.Pos.Line, b.Pos.Line),
			cmp.Compare(a.Pos.Col, b.Pos.Col),
			strings.Compare(a.Message, b.Message),
			strings.Compare(a.Rule, b.Rule),
		)
	})
	return slices.CompactFunc(list, func(a, b Finding) bool {
		return a.Path == b.Path && a.Pos == b.Pos && a.Message == b.Message && a.Rule == b.Rule
	})
}

// HasErrors reports whether list contains an error, not only warnings.
func HasErrors(list []Finding) bool {
	return slices.ContainsFunc(list, func(f Finding) bool { return !f.Warning })
}
