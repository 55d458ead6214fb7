package input

import (
	"fmt"
	"regexp"
	"strings"
)

// This file recognizes rows of a dump that can be parsed, but would give the wrong bytes:
// reversed, or too few. dumpReader.readRow and checkFirstOffset reject them.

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

// hexOrDump begins the format of an error about text whose first word may be bytes or an offset.
const hexOrDump = "this may be hex or a dump, because %.30q may be bytes or an offset; " +
	"if it is hex, write it on one line, with one space and no other character between the groups; "

// wiresharkStart is how Wireshark begins the bytes that it copies as a dump, with or without text.
const wiresharkStart = "0000   "

// checkFirstOffset rejects a valid dump that may also be plain hex, whose first group would be lost.
// Unless the first line settles that, the offset of a later line must confirm the first.
func checkFirstOffset(dump string) error {
	line, mayBeHex := firstRow(dump)
	if !mayBeHex || strings.HasPrefix(dump, wiresharkStart) {
		return nil
	}

	_, laterLines, _ := strings.Cut(dump, "\n")
	hasSecondOffset := strings.ContainsAny(laterLines, hexDigits)
	if line.rest != "" && hasSecondOffset {
		return nil
	}
	return fmt.Errorf(hexOrDump+"if it is a dump, keep only the bytes", line.offset)
}

// startsWithBytes matches a line whose first word may be an offset, and also whole bytes.
var startsWithBytes = regexp.MustCompile(`^([[:xdigit:]]{2}){2,}:?\|?(\s|$)`)

// firstRow splits the first line of a dump, and reports whether it may also be plain hex.
// A heading, a border, 0x or a column of text shows that it is not.
func firstRow(dump string) (line dumpLine, mayBeHex bool) {
	text, _, _ := strings.Cut(dump, "\n")
	line, _, _ = splitOffset(1, strings.TrimSpace(text)) // it fails only for a border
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
