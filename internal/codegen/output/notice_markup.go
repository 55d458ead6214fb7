package output

// This file keeps the dashes in a notice from breaking a comment of the form <!-- text -->:
//
//	line     in XML      in HTML and Markdown
//	-----    - - - - -   -----
//	a --> b  a - -> b    a -- > b
//
// Users commit the result, so a line that is valid as it is does not change.

import (
	"regexp"
	"strings"
)

// xmlComments matches a line of well-formed XML comments, in which no two dashes are adjacent.
var xmlComments = regexp.MustCompile(`^([ \t]*<!--(-?[^-])*-->)+$`)

// escapeMarkup returns text in a form that is valid in the comments of a file with the extension ext.
func escapeMarkup(text, ext string) string {
	c := comments[ext]
	if c.blockBegin != "<!--" {
		return text
	}

	escape := c.escapeHTML
	if ext == ".xml" {
		escape = c.escapeXML
	}

	lines := strings.Split(text, "\n")
	for i, line := range lines {
		lines[i] = escape(line)
	}
	return strings.Join(lines, "\n")
}

// escapeXML separates adjacent dashes. It also replaces the control characters that XML
// forbids, such as the form feeds between the pages of some licenses.
func (c comment) escapeXML(line string) string {
	line = strings.Map(func(r rune) rune {
		if r < ' ' && r != '\t' {
			return ' '
		}
		return r
	}, line)

	if xmlComments.MatchString(c.begin + line + c.end) {
		return line
	}
	for strings.Contains(line, "--") { // twice at most
		line = strings.ReplaceAll(line, "--", "- -")
	}
	return line
}

// escapeHTML splits what would end the comment early. Browsers also end one at "--!>".
func (c comment) escapeHTML(line string) string {
	line = strings.ReplaceAll(line, "--!>", "--! >")
	if _, hasCode := c.scanLine(c.begin+line+c.end, false); hasCode {
		line = strings.ReplaceAll(line, "-->", "-- >")
	}
	return line
}
