// Package phrase formats pieces of English, such as counts and lists, for diagnostics, reports and comments.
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

// Article returns the indefinite article for a name that starts with an upper-case letter.
// It goes by the letter and not by its sound, so it returns "an" for "UpdateRequest" and "User".
func Article(name string) string {
	if strings.ContainsRune("AEIOU", rune(name[0])) {
		return "an"
	}
	return "a"
}

// And joins items as in "a, b and c".
func And(items []string) string { return join(items, " and ") }

// Or joins items as in "a, b or c".
func Or(items []string) string { return join(items, " or ") }

func join(items []string, conjunction string) string {
	if len(items) < 2 {
		return strings.Join(items, "")
	}
	last := len(items) - 1
	return strings.Join(items[:last], ", ") + conjunction + items[last]
}
