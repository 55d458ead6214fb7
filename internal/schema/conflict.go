package schema

import (
	"bytes"
	"regexp"
)

// conflictMarker omits "=======", which may underline a heading in a license.
var conflictMarker = regexp.MustCompile(`(?m)^(<{7}|>{7}) `)

// HasConflict reports whether a line of text is a marker of a merge conflict.
func HasConflict(text string) bool { return conflictMarker.MatchString(text) }

// findConflict returns an error at the first marker of a merge conflict in text, or nil.
func findConflict(text []byte) *syntaxError {
	match := conflictMarker.FindIndex(text)
	if match == nil {
		return nil
	}

	count := func(lineEnd string) int { return bytes.Count(text[:match[0]], []byte(lineEnd)) }
	line := 1 + count("\n") + count("\r") - count("\r\n")
	return errorAt(Pos{line, 1}, "unresolved merge conflict: keep the lines that you want, and delete the markers")
}
