package input

import (
	"regexp"
	"strings"
)

// This file recognizes rows of a dump that can be parsed, but would give the wrong bytes:
// reversed, or too few. dumpReader.readRow and readDetectedDump reject them.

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

	return !line.colon || row.text != "" && !row.textAgrees()
}

// startsWithBytes matches a line whose first word may be an offset, and also whole bytes.
var startsWithBytes = regexp.MustCompile(`^([[:xdigit:]]{2}){2,}\b`)

// unmarkedRow splits the first line of a dump, and reports whether it may also be plain hex.
// A heading, a border, 0x or a column of text shows that it is not.
func unmarkedRow(text string) (line dumpLine, mayBeHex bool) {
	line, _, _ = splitOffset(1, strings.TrimSpace(text))
	row := splitRow(line.rest, usualRow)
	hasText := row.text != "" && (isBorder(row.text[0]) || row.textAgrees())
	return line, startsWithBytes.MatchString(text) && !hasText
}

// textAgrees reports whether the text of a row shows its bytes.
func (r dumpRow) textAgrees() bool { return visible(r.text) == visible(string(r.bytes)) }

// visible returns the characters of text that all tools print unchanged. It omits the
// placeholders for other bytes: the dot that most tools print, and foreign, the question mark
// with which this package has replaced unusual characters in the input.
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

// Damage to a row, such as a stray bar or space, can end its bytes early. These patterns
// match the rest of the row, which then passes for its text.
var (
	// bytesToEnd matches groups of digits up to the end of the line. The first may have
	// lost a digit to the stray character.
	//
	//	0000  00 01  02 03      the text is "02 03"
	//	0000  00 01 |2 03       the text is "|2 03"
	bytesToEnd = regexp.MustCompile(leadingGroups + ` *$`)

	// bytesThenText matches such groups before the bar that opens the real text. A bar at
	// the end of the line does not count: it closes text, which is stale if the bytes were edited.
	//
	//	|00000000| 00 01 |02 03 |....|      the text is "02 03 |....|"
	bytesThenText = regexp.MustCompile(leadingGroups + ` +\|.`)

	// offsetCell matches the start of a table's next row, after a lost line break.
	//
	//	|00000000| 00 01 |..||00000002| 02 03 |..|
	offsetCell = regexp.MustCompile(`\|[[:xdigit:]]{8}\| `)
)

// leadingGroups matches any borders at the start of the text, and then groups of hex digits.
const leadingGroups = `^[|> ]*[[:xdigit:]]{1,4}( +[[:xdigit:]]{2,4})*`

// isMoreBytes reports whether the text after data is really more bytes. It must be written
// like bytes, and not just show data: "06 07" is the right text for 30 36 20 30 37.
func isMoreBytes(text string, data []byte) bool {
	likeBytes := bytesToEnd.MatchString(text) || bytesThenText.MatchString(text) || offsetCell.MatchString(text)
	return likeBytes && digitsIn(text) != digitsIn(string(data))
}

var notDigit = regexp.MustCompile(`[^[:xdigit:]]`)

// digitsIn returns the hex digits in s.
func digitsIn(s string) string { return notDigit.ReplaceAllString(s, "") }
