package schema

import (
	"strconv"
	"strings"
)

// formatWidth is the line length up to which short members share a line.
const formatWidth = 110

// Format returns the schema as text with even indentation. It keeps the comments within
// the object, except those between a key and its value. It drops those before and after
// the object, such as the license.
func (f *File) Format() string {
	w := &formatter{}
	w.value(f.Root, "")
	w.WriteByte('\n')
	return w.String()
}

type formatter struct{ strings.Builder }

func (w *formatter) value(v *Value, indent string) {
	switch {
	case isFlat(v):
		w.WriteString(flat(v))
	case v.Kind == Object:
		w.WriteString("{")
		w.members(v, indent+"  ")
		w.comments(v.EndComments, indent+"  ")
		w.WriteString("\n" + indent + "}")
	default:
		w.WriteString("[")
		for i, item := range v.Items {
			w.comments(item.Comments, indent+"  ")
			w.WriteString("\n" + indent + "  ")
			w.value(item, indent+"  ")
			if i < len(v.Items)-1 {
				w.WriteByte(',')
			}
			w.trailing(item.Trailing)
		}
		w.comments(v.EndComments, indent+"  ")
		w.WriteString("\n" + indent + "]")
	}
}

// members writes the members of an object. Short ones share a line.
func (w *formatter) members(v *Value, indent string) {
	line := 0 // length of the current line, or 0 if it is complete
	for i, m := range v.Members {
		short := isFlat(m.Value)
		text := strconv.Quote(m.Key) + ": "
		if short {
			text += flat(m.Value)
		}

		w.comments(m.Comments, indent)
		fits := line > 0 && line+len(text) < formatWidth
		if short && fits && len(m.Comments) == 0 {
			w.WriteString(" " + text)
			line += len(text) + 2
		} else {
			w.WriteString("\n" + indent + text)
			line = len(indent) + len(text)
		}

		if !short {
			w.value(m.Value, indent)
			line = 0
		}
		if i < len(v.Members)-1 {
			w.WriteByte(',')
		}
		if len(m.Value.Trailing) > 0 {
			w.trailing(m.Value.Trailing)
			line = 0
		}
	}
}

// comments writes comments on lines of their own.
func (w *formatter) comments(list []Comment, indent string) {
	for _, c := range list {
		for _, line := range c.Lines {
			w.WriteString(strings.TrimRight("\n"+indent+"// "+line, " "))
		}
	}
}

// trailing writes the comments that follow a value on its line.
func (w *formatter) trailing(list []Comment) {
	for _, c := range list {
		w.WriteString(" // " + strings.Join(c.Lines, " "))
	}
}

// isFlat reports whether v fits on one line: it is a scalar, or an array of
// scalars without comments.
func isFlat(v *Value) bool {
	if v.Kind == Object || len(v.EndComments) > 0 {
		return false
	}
	for _, item := range v.Items {
		if !isFlat(item) || item.Kind == Array || len(item.Comments)+len(item.Trailing) > 0 {
			return false
		}
	}
	return true
}

func flat(v *Value) string {
	switch v.Kind {
	case String:
		return `"` + escapes.Replace(v.Text) + `"`
	case Array:
		items := make([]string, len(v.Items))
		for i, item := range v.Items {
			items[i] = flat(item)
		}
		return "[" + strings.Join(items, ", ") + "]"
	}
	return v.Text
}

var escapes = strings.NewReplacer(`"`, `\"`, `\`, `\\`, "\n", `\n`, "\t", `\t`, "\r", `\r`)
