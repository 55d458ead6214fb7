// Package printable makes untrusted text safe to print.
package printable

import (
	"strconv"
	"strings"
	"unicode/utf8"
)

// Line replaces invalid UTF-8 and nonprinting characters, including line breaks and tabs,
// with Go escape sequences such as \n and \x1b. The result cannot control a terminal,
// start a new line in a CI log, or change the direction of text.
//
// Backslashes and quotes are unchanged, so applying Line twice is harmless.
func Line(text string) string {
	if isPrintable(text) {
		return text
	}

	var b strings.Builder
	for text != "" {
		_, size := utf8.DecodeRuneInString(text)
		char := text[:size]
		if !isPrintable(char) {
			char = strings.Trim(strconv.Quote(char), `"`)
		}
		b.WriteString(char)
		text = text[size:]
	}
	return b.String()
}

func isPrintable(text string) bool {
	return utf8.ValidString(text) && !strings.ContainsFunc(text, func(r rune) bool { return !strconv.IsGraphic(r) })
}
