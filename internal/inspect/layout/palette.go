package layout

import "fmt"

// Palette colors text for terminals.
type Palette struct{ Colored bool }

// terminalColors sticks to the standard ANSI colors, which follow the user's
// theme.
var terminalColors = map[Category]int{
	Frame:        90,
	RPCHeader:    36,
	RequestBody:  32,
	ResponseBody: 34,
	Body:         32,
	RecordBatch:  35,
	Record:       33,
	TaggedFields: 31,
	Unread:       7,
}

// Paint returns text in the color of c.
func (p Palette) Paint(c Category, text string) string {
	color, found := terminalColors[c]
	if !p.Colored || !found {
		return text
	}
	return fmt.Sprintf("\x1b[%dm%s\x1b[0m", color, text)
}

// Bad returns text in the color of errors.
func (p Palette) Bad(text string) string {
	if !p.Colored {
		return text
	}
	return "\x1b[1;31m" + text + "\x1b[0m"
}
