package input

import (
	"encoding/hex"
	"regexp"
	"strings"
)

// A dumpRow is what follows the offset in a line of a dump, split into its two columns.
// Each of these has the bytes 0x00, 0x6d and 0x65:
//
//	00 6d 65  |.me|     hexdump -C
//	00 6d 65  >.me<     od -tx1z
//	006d 65  .me        xxd
//	00 6d 65            od -tx1
type dumpRow struct {
	bytes     []byte
	text      string // the rest of the line, with any borders
	separated bool   // it is clear where the bytes end and the text begins
}

// halfRow is the number of bytes after which some tools write an extra space.
const halfRow = usualRow / 2

// splitRow parses up to limit bytes at the start of line, and takes the rest for text.
func splitRow(line string, limit int) dumpRow {
	data, text, separated := cutBytes(line, limit)

	// When it follows a TCP stream, Wireshark puts the extra space into the text too.
	if len(data) > halfRow && len(text) == len(data)+1 && text[halfRow] == ' ' {
		text = text[:halfRow] + text[halfRow+1:]
	}
	return dumpRow{bytes: data, text: text, separated: separated}
}

// cutBytes parses groups of digits with one space between them. They end after limit
// bytes, at a wider space, or at anything that can only be text. See dumpRow for the results.
func cutBytes(line string, limit int) (data []byte, text string, separated bool) {
	rest := strings.TrimLeft(line, " \t")
	for rest != "" {
		if len(data) == limit {
			// Some tools write a single space between a full row and its text.
			return data, rest, isBorder(rest[0]) || (limit == usualRow && isTextOf(rest, data))
		}

		digits, after, _ := strings.Cut(rest, " ")
		group, err := hex.DecodeString(digits)
		if err != nil || len(data)+len(group) > limit {
			return data, rest, isBorder(rest[0]) || len(data) == 0
		}
		data = append(data, group...)

		rest = strings.TrimLeft(after, " ")
		extraSpaces := len(after) - len(rest)
		isMiddleOfRow := extraSpaces == 1 && len(data) == halfRow && len(group) == 1
		if extraSpaces > 0 && !isMiddleOfRow {
			return data, rest, true
		}
	}
	return data, "", true
}

// isBorder reports whether c begins the text after the bytes. od writes it as >text<.
func isBorder(c byte) bool { return c == '|' || c == '>' }

// isTextOf reports whether text contains the printable characters of b in their
// places. Spaces at the end may be missing.
func isTextOf(text string, b []byte) bool {
	if len(text) > len(b) {
		return false
	}
	for i, c := range b {
		shown := byte(' ')
		if i < len(text) {
			shown = text[i]
		}
		if c >= ' ' && c < 0x7f && shown != c {
			return false
		}
	}
	return true
}

// hasUnknownByteOrder reports whether a row has groups of several bytes that may be
// reversed. By default, hexdump and od print 0x6d 0x65 as 656d on most machines.
//
// Only xxd, which puts a colon after the offset, keeps the original order. With -e it does
// not, and then its text disagrees with the bytes.
func hasUnknownByteOrder(line dumpLine, row dumpRow) bool {
	firstGroup, _, _ := strings.Cut(strings.TrimSpace(line.rest), " ")
	if len(row.bytes) <= 1 || len(firstGroup) <= 2 {
		return false
	}

	textDisagrees := row.text != "" && visible(row.text) != visible(string(row.bytes))
	return !line.colon || textDisagrees
}

// visible returns the characters of text that all tools print unchanged.
func visible(text string) string {
	return strings.Map(func(c rune) rune {
		isGraphic := ' ' < c && c < 0x7f
		isPlaceholder := c == '.' || c == foreign
		if isGraphic && !isPlaceholder {
			return c
		}
		return -1
	}, text)
}

// The parts of byteColumn.
const (
	// digitGroups matches "02 03" and "|2 03": a stray border may have replaced a digit.
	digitGroups = `^[|> ]*[[:xdigit:]]{1,4}( +[[:xdigit:]]{2,4})*`
	// textOrEnd matches the start of the real text, or the end of the line. A bar that ends
	// the line does not match: it closes text, which may be stale if the bytes were edited.
	textOrEnd = `( +\|.| *$)`
	// joinedRow matches "|00000010| ", the next row of a table that has lost a line break.
	joinedRow = `\|[[:xdigit:]]{8}\| `
)

var (
	byteColumn = regexp.MustCompile(digitGroups + textOrEnd + "|" + joinedRow)
	notDigit   = regexp.MustCompile(`[^[:xdigit:]]`)
)

// isMoreBytes reports whether the text after data is really more bytes. It must be written
// like bytes, and not just show data: "06 07" is the right text for 30 36 20 30 37.
func isMoreBytes(text string, data []byte) bool {
	digitsIn := func(s string) string { return notDigit.ReplaceAllString(s, "") }
	return byteColumn.MatchString(text) && digitsIn(text) != digitsIn(string(data))
}
