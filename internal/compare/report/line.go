package report

import (
	"fmt"
	"strings"

	"github.com/kgen-go/kgen/internal/text/printable"
)

// A Line is text that keeps its names and values apart from its words, so that a format can mark them.
type Line []Span

// A Span is a part of a [Line]. It has no control characters.
type Span struct {
	Text   string
	IsCode bool
}

// code is a name, a value or a flag, as the user would type it.
type code string

// line concatenates its arguments. All but a code or a Line become words. It escapes control
// characters, which schemas and file names can contain.
func line(parts ...any) Line {
	var l Line
	for _, part := range parts {
		switch part := part.(type) {
		case Line:
			l = append(l, part...)
		case code:
			l = append(l, Span{Text: printable.Line(string(part)), IsCode: true})
		default:
			l = append(l, Span{Text: printable.Line(fmt.Sprint(part))})
		}
	}
	return l
}

// joinLines concatenates lines, with the separator between them.
func joinLines(lines []Line, separator string) Line {
	var all Line
	for i, l := range lines {
		if i > 0 {
			all = append(all, Span{Text: separator})
		}
		all = append(all, l...)
	}
	return all
}

// String returns the text without marks.
func (l Line) String() string {
	var b strings.Builder
	for _, span := range l {
		b.WriteString(span.Text)
	}
	return b.String()
}
