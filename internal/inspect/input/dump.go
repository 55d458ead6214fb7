package input

import (
	"bytes"
	"encoding/hex"
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/kgen-go/kgen/internal/inspect/packet"
)

// dumpLine is a line of a dump.
type dumpLine struct {
	number int    // line number, from 1
	offset string // digits of the offset of the first byte
	rest   string // the bytes, and perhaps the same bytes as text
	boxed  bool   // the line is a row of a table with a text column
	spills bool   // that column satisfies isMoreBytes
	colon  bool   // a colon follows the offset
	repeat bool   // an asterisk: the previous line is repeated up to the next offset
}

const (
	// maxRow limits the number of bytes in the last line of a dump, unless an
	// earlier line is longer. Only the next offset shows the length of a line.
	maxRow = 16
	// maxLongRow limits the number of bytes in a line.
	maxLongRow = 1 << 10
	// maxRepeated limits the total size of the lines that an asterisk replaces.
	maxRepeated = 1 << 20
)

// readRun parses lines that begin with an offset. The next offset shows how
// many bytes a line has. So text after the bytes is never mistaken for bytes,
// even if it looks like them.
//
// Most tools write hexadecimal offsets; od writes octal or decimal ones.
// Usually only one of these fits. If more than one fits, with different
// results, readRun returns an error.
func readRun(text string) ([]byte, error) {
	lines, packets, err := dumpLines(text)
	if err != nil {
		return nil, err
	}
	var found []byte
	var first error
	for _, base := range []int{16, 8, 10} {
		b, err := readRows(lines, base)
		switch {
		case errors.Is(err, errTooManyRepeats):
			return nil, err
		case err == nil && found != nil && !bytes.Equal(b, found):
			return nil, errors.New("the offsets may be hexadecimal, octal or decimal; dump all lines, without asterisks (-v)")
		case err == nil:
			found = b
		case first == nil:
			first = err
		}
	}
	switch {
	case found == nil:
		return nil, first
	case packets:
		return payload(packet.Sniff(found))
	}
	return found, nil
}

// errTooManyRepeats means that asterisks replace too many lines.
var errTooManyRepeats = fmt.Errorf("asterisks replace more than %d bytes of the dump; use the original bytes instead",
	maxRepeated)

// readRows parses the lines, with offsets of the given base.
func readRows(lines []dumpLine, base int) ([]byte, error) {
	offsets := make([]uint64, len(lines))
	for i, line := range lines {
		if line.repeat {
			continue
		}
		n, err := strconv.ParseUint(line.offset, base, 48)
		if err != nil {
			return nil, fmt.Errorf("line %d does not begin with an offset of at least four digits", line.number)
		}
		offsets[i] = n
	}
	var dst, last []byte
	row, repeated, hasText := maxRow, uint64(0), false
	for i, line := range lines {
		have := offsets[0] + uint64(len(dst))
		if line.repeat {
			more := offsets[min(i+1, len(lines)-1)] - have
			// The asterisk needs a row to repeat, and an offset that tells how often.
			hasNeighbors := len(last) > 0 && i+1 < len(lines)
			switch {
			case !hasNeighbors || offsets[i+1] < have || more%uint64(len(last)) != 0:
				return nil, fmt.Errorf("line %d: cannot tell how many lines the asterisk stands for", line.number)
			case more > maxRepeated-repeated:
				return nil, fmt.Errorf("line %d: %w", line.number, errTooManyRepeats)
			}
			repeated += more
			dst = append(dst, bytes.Repeat(last, int(more)/len(last))...)
			continue
		}
		if offsets[i] != have {
			return nil, fmt.Errorf("line %d: offset %s, but the previous lines have %d bytes", line.number, line.offset, len(dst))
		}
		want, isLast := row, i == len(lines)-1
		if !isLast && !lines[i+1].repeat {
			if offsets[i+1] == 0 {
				return nil, fmt.Errorf("line %d: a second dump begins here; decode one at a time", lines[i+1].number)
			}
			if offsets[i+1] < offsets[i] || offsets[i+1]-offsets[i] > maxLongRow {
				return nil, fmt.Errorf("line %d: offset %s is too far from the previous one", lines[i+1].number, lines[i+1].offset)
			}
			want = int(offsets[i+1] - offsets[i])
			row = max(row, want)
		}
		b, text, separate := rowBytes(line.rest, want)
		text = withoutGap(text, len(b))
		// The offsets miss bytes that are taken for text in the last line, or if another base fits.
		losesBytes := (line.boxed || (isLast && !hasText)) && isMoreBytes(text, b)
		hasText = hasText || text != ""
		switch {
		// Only xxd, which puts a colon after the offset, keeps groups in their original
		// order. With -e it does not, and then its text disagrees with the bytes.
		case hasMultibyteGroups(line.rest, len(b)) && (!line.colon || disagrees(text, b)):
			return nil, fmt.Errorf("line %d: the digits are grouped into words of unknown byte order; use hexdump -C or od -tx1",
				line.number)
		case !isLast && !lines[i+1].repeat && len(b) != want:
			return nil, fmt.Errorf("line %d: found %d bytes, but the next offset is %d higher", line.number, len(b), want)
		case isLast && len(b) == 0 && strings.TrimSpace(line.rest) != "":
			return nil, fmt.Errorf("line %d: no bytes after the offset", line.number)
		case !separate, losesBytes, line.spills && text == "", len(strings.Trim(text, "|<> ")) > len(b): // there is one character for each byte
			return nil, fmt.Errorf("line %d: cannot separate the bytes from the text after them", line.number)
		}
		last = b
		dst = append(dst, b...)
	}
	if len(dst) == 0 {
		return nil, errors.New("no bytes after the offsets")
	}
	return dst, nil
}

// byteColumn matches groups of digits up to a text column or the end of the line, or another row.
// A bar that ends the line closes a text column, which may be stale if the bytes were edited.
var byteColumn = regexp.MustCompile(`^[|> ]*[[:xdigit:]]{1,4}( +[[:xdigit:]]{2,4})*( +\|.| *$)|\|[[:xdigit:]]{8}\| `)

var notDigit = regexp.MustCompile(`[^[:xdigit:]]`)

// isMoreBytes reports whether the text after the bytes b is really more bytes, behind a stray
// bar or gap: it is written like bytes, and b does not contain those digits as characters.
func isMoreBytes(text string, b []byte) bool {
	return byteColumn.MatchString(text) && notDigit.ReplaceAllString(text, "") != notDigit.ReplaceAllString(string(b), "")
}

// disagrees reports whether a row has text that shows other bytes than b.
func disagrees(text string, b []byte) bool {
	return text != "" && visible(text) != visible(string(b))
}

// looksLikeDump reports whether text looks like a dump and not like plain
// groups of digits, the first of which could be an offset. If there are several
// lines, their offsets must fit. If there is only one, its offset must be
// separated from the bytes.
func looksLikeDump(text string) bool {
	lines, _, err := dumpLines(text)
	if err != nil {
		// The text is a corrupt dump if its first line has the marks of one.
		return strings.HasPrefix(text, "+--") || strings.HasPrefix(text, "|") || strings.Contains(text, "0x0000:")
	}
	if len(lines) > 1 {
		for _, base := range []int{16, 8, 10} {
			first, err1 := strconv.ParseUint(lines[0].offset, base, 48)
			second, err2 := strconv.ParseUint(lines[1].offset, base, 48)
			offsetsFit := err1 == nil && err2 == nil && second-first <= maxRow*4
			if lines[1].repeat || offsetsFit {
				return true
			}
		}
		return false
	}
	after := strings.TrimPrefix(text, lines[0].offset)
	hasHeading := lines[0].number > 1
	hasBorder := strings.HasPrefix(text, "|") || strings.HasPrefix(text, "+")
	hasSeparator := strings.HasPrefix(after, "  ") || strings.HasPrefix(after, " |") ||
		strings.Contains(strings.Fields(text)[0], ":")
	offsetStandsOut := hasHeading || hasBorder || hasSeparator
	return lines[0].rest != "" && offsetStandsOut
}

// rowBytes parses up to want bytes of a line. They end at a gap, a bar or
// anything else that can only be text. Some tools write two spaces in the
// middle of 16 bytes, which is not the end.
//
// text is the text after the bytes. separate reports whether it is clearly
// separated from them.
func rowBytes(rest string, want int) (dst []byte, text string, separate bool) {
	rest = strings.TrimLeft(rest, " \t")
	for rest != "" {
		if len(dst) == want {
			// Some tools write a single space after a full row.
			return dst, rest, isBorder(rest[0]) || (want == maxRow && isTextOf(rest, dst))
		}
		group, after, _ := strings.Cut(rest, " ")
		b, err := hex.DecodeString(group)
		if err != nil || len(dst)+len(b) > want {
			return dst, rest, isBorder(rest[0]) || len(dst) == 0
		}
		dst = append(dst, b...)
		trimmed := strings.TrimLeft(after, " ")
		gap := len(after) - len(trimmed)
		middle := len(dst) == 8 && gap == 1 && len(group) == 2
		if gap > 0 && !middle {
			return dst, trimmed, true
		}
		rest = trimmed
	}
	return dst, "", true
}

// withoutGap returns the text after n bytes without the space that Wireshark puts in the
// middle when it follows a TCP stream.
func withoutGap(text string, n int) string {
	if n > 8 && len(text) == n+1 && text[8] == ' ' {
		return text[:8] + text[9:]
	}
	return text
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

// hasMultibyteGroups reports whether the first of n bytes are in groups of more than one.
// hexdump and od group them by default, in the byte order of the machine. xxd
// groups them too, in their original order unless -e is set.
func hasMultibyteGroups(rest string, n int) bool {
	group, _, _ := strings.Cut(strings.TrimSpace(rest), " ")
	return n > 1 && len(group) > 2
}
