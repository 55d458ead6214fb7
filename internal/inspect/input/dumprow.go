package input

import (
	"encoding/hex"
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
	mistyped  string // the group at which the bytes end, if it has one wrong digit
}

// halfRow is the number of bytes after which some tools write an extra space.
const halfRow = usualRow / 2

// A stop is the reason why the bytes of a row end.
type stop int

const (
	atLineEnd   stop = iota // "6d 65"
	atWideSpace             // "6d 65  me"
	atLimit                 // "61 62 ab", if the row has at most two bytes
	atOtherWord             // "6d 65 |me|": the next word is not bytes, or has too many
)

// splitRow parses up to limit bytes at the start of line, and takes the rest for text.
func splitRow(line string, limit int) dumpRow {
	data, text, why := cutBytes(line, limit)
	separated := isSeparated(data, text, why)

	// When it follows a TCP stream, Wireshark puts the extra space into the text too.
	if len(data) > halfRow && len(text) == len(data)+1 && text[halfRow] == ' ' {
		text = text[:halfRow] + text[halfRow+1:]
	}
	row := dumpRow{bytes: data, text: text, separated: separated}
	if word, _, _ := strings.Cut(text, " "); why == atOtherWord && isMistyped(word) {
		row.mistyped = word
	}
	return row
}

// isMistyped reports whether word is a group of bytes, except for one character.
func isMistyped(word string) bool {
	return len(strings.Trim(word, hexDigits)) == 1 && !strings.ContainsAny(word, "|>")
}

// cutBytes parses groups of digits with one space between them, up to limit bytes. It
// also returns the rest of the line, without leading spaces, and why it stopped there.
func cutBytes(line string, limit int) (data []byte, rest string, why stop) {
	rest = strings.TrimLeft(line, " \t")
	for rest != "" {
		if len(data) == limit {
			return data, rest, atLimit
		}

		word, after, _ := strings.Cut(rest, " ")
		group, err := hex.DecodeString(word)
		if err != nil || len(data)+len(group) > limit {
			return data, rest, atOtherWord
		}
		data = append(data, group...)

		rest = strings.TrimLeft(after, " ")
		extraSpaces := len(after) - len(rest)
		isMiddleOfRow := extraSpaces == 1 && len(data) == halfRow && len(group) == 1
		if extraSpaces > 0 && !isMiddleOfRow {
			return data, rest, atWideSpace
		}
	}
	return data, "", atLineEnd
}

// isSeparated reports whether the results of cutBytes show a clear end of the bytes. A single
// space is usually not enough: in "6d 6x 65", the supposed text begins with a mistyped byte.
func isSeparated(data []byte, text string, why stop) bool {
	if why == atLineEnd || why == atWideSpace || isBorder(text[0]) {
		return true
	}
	if why == atLimit {
		// Some tools write a single space between a full row and its text.
		return len(data) == usualRow && isTextOf(text, data)
	}
	return len(data) == 0 // there is nothing to separate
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
