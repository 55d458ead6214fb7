// Package phrase formats counts and lists for diagnostics and reports.
package phrase

import (
	"strconv"
	"strings"
)

// Count returns the number and the noun, such as "1 byte" or "2 bytes".
func Count[N int | int64](n N, noun string) string {
	if n != 1 {
		noun += "s"
	}
	return strconv.FormatInt(int64(n), 10) + " " + noun
}

// And joins words as in "a, b and c".
func And(words []string) string { return join(words, " and ") }

// Or joins words as in "a, b or c".
func Or(words []string) string { return join(words, " or ") }

func join(words []string, conjunction string) string {
	if len(words) < 2 {
		return strings.Join(words, "")
	}
	last := len(words) - 1
	return strings.Join(words[:last], ", ") + conjunction + words[last]
}
