package layouts

import (
	"fmt"
	"strings"
)

// Format is the inverse of [Parse]. It leaves ranges open where it can, so that a new version
// changes only the line of its message and those of the fields that differ.
func Format(messages []*Message) string {
	var b strings.Builder
	for _, m := range messages {
		fmt.Fprintf(&b, "\n%s%s versions=%s%s",
			m.Name, formatNumber("key", m.Key), closed(m.Versions), formatRange("flexible", m.Flexible, m.Versions))
		for i, r := range m.Headers {
			b.WriteString(formatRange(fmt.Sprint("header", i), r, m.Versions))
		}
		b.WriteString("\n")

		formatFields(&b, m.Fields, m.Versions, "\t")
	}
	return b.String()
}

func formatFields(b *strings.Builder, fields []*Field, parent Range, indent string) {
	for _, f := range fields {
		b.WriteString(indent + f.Name + " ")
		if f.Array {
			b.WriteString("[]")
		}
		b.WriteString(f.Type)

		if f.Versions != parent {
			b.WriteString(formatRange("versions", f.Versions, parent))
		}
		b.WriteString(formatRange("null", f.Null, f.Versions))
		b.WriteString(formatRange("classic", f.Classic, f.Versions))
		b.WriteString(formatNumber("tag", f.Tag) + "\n")

		formatFields(b, f.Fields, f.Versions, indent+"\t")
	}
}

func formatNumber(name string, n int) string {
	if n == None {
		return ""
	}
	return fmt.Sprintf(" %s=%d", name, n)
}

func formatRange(name string, r, all Range) string {
	switch {
	case r.Empty():
		return ""
	case r == all:
		return " " + name
	case r.Below == all.Below:
		return fmt.Sprintf(" %s=%d+", name, r.From)
	}
	return " " + name + "=" + closed(r)
}

// closed formats a range as 3 or 3-5.
func closed(r Range) string {
	if r == Only(r.From) {
		return fmt.Sprint(r.From)
	}
	return fmt.Sprintf("%d-%d", r.From, r.Below-1)
}
