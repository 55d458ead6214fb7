package input

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/kgen-go/kgen/internal/inspect/packet"
)

// This file reads a hex dump, in which each row has an offset, bytes and perhaps the same
// bytes as text. This one holds 162 bytes: 160 zeros, then 0x61 and 0x62.
//
//	00000000  00 00 00 00 00 00 00 00  00 00 00 00 00 00 00 00  |................|
//	*
//	000000a0  61 62                                             |ab|
//	000000a2
//
// The text can look like bytes, as "ab" does. So the next offset decides how many bytes a
// row has, and a dump whose rows and offsets disagree is rejected. An asterisk repeats the
// previous row up to the next offset.
//
// dumplines.go splits the offset from each line, and dumprow.go the bytes from the text.
// dumpcheck.go recognizes rows that would be misread.

const (
	// usualRow is the number of bytes in a full row of most tools.
	usualRow = 16
	// maxRow limits the number of bytes in a row.
	maxRow = 1 << 10
	// maxRepeated limits the total size of the rows that asterisks replace.
	maxRepeated = 1 << 20
)

// offsetBases are the bases in which tools write offsets, the most common first. The
// others are those of od.
var offsetBases = []int{16, 8, 10}

var (
	errAmbiguousBase = errors.New(
		"the offsets may be hexadecimal, octal or decimal; dump all lines, without asterisks (-v)")
	errTooManyRepeats = fmt.Errorf(
		"asterisks replace more than %d bytes of the dump; use the original bytes instead", maxRepeated)
)

// readSingleDump returns the bytes of a dump with one sequence of offsets. For the output
// of tcpdump, it returns only the payload of the packet.
func readSingleDump(text string) ([]byte, error) {
	lines, isPacket, err := dumpLines(text)
	if err != nil {
		return nil, err
	}
	data, err := readInAnyBase(text, lines)
	if err != nil {
		return nil, err
	}

	if isPacket {
		return payload(packet.Sniff(data))
	}
	return data, nil
}

// readInAnyBase tries each base for the offsets. Usually only one fits. If several do, they
// must give the same bytes. If none does, the error is about a wrong digit, or else that of
// the most common base.
func readInAnyBase(text string, lines []dumpLine) ([]byte, error) {
	var found []byte
	var bestErr error
	for _, base := range offsetBases {
		switch data, err := readInBase(text, lines, base); {
		case errors.Is(err, errTooManyRepeats):
			return nil, err // this base may be the right one, so no other can be trusted
		case errors.As(err, new(*wordError)):
			bestErr = err // a wrong digit is one in every base
		case err != nil:
			bestErr = cmp.Or(bestErr, err)
		case found != nil && !bytes.Equal(data, found):
			return nil, errAmbiguousBase
		default:
			found = data
		}
	}

	if found == nil {
		return nil, bestErr
	}
	return found, nil
}

// A dumpReader collects the bytes of a dump, line by line.
type dumpReader struct {
	text    string
	lines   []dumpLine
	offsets []uint64 // one for each line; 0 for an asterisk

	data     []byte // the bytes so far
	previous []byte // the last row, which an asterisk repeats
	widest   int    // the length of the longest row so far, but at least usualRow
	repeated uint64 // the number of bytes that asterisks have added
	sawText  bool   // an earlier row had text after its bytes
}

// readInBase returns the bytes of a dump whose offsets have the given base.
func readInBase(text string, lines []dumpLine, base int) ([]byte, error) {
	offsets, err := parseOffsets(lines, base)
	if err != nil {
		return nil, err
	}

	r := &dumpReader{text: text, lines: lines, offsets: offsets, widest: usualRow}
	for i, line := range lines {
		if line.repeat {
			err = r.expandRepeat(i)
		} else {
			err = r.readRow(i)
		}
		if err != nil {
			return nil, err
		}
	}

	if len(r.data) == 0 {
		return nil, errors.New("no bytes after the offsets")
	}
	return r.data, nil
}

// parseOffsets returns the offset of each line, or 0 for an asterisk.
func parseOffsets(lines []dumpLine, base int) ([]uint64, error) {
	offsets := make([]uint64, len(lines))
	for i, line := range lines {
		if line.repeat {
			continue
		}
		offset, err := strconv.ParseUint(line.offset, base, 48)
		if err != nil {
			return nil, fmt.Errorf("line %d does not begin with an offset of at least four digits", line.number)
		}
		offsets[i] = offset
	}
	return offsets, nil
}

// position returns the offset of the next byte. A dump need not start at 0.
func (r *dumpReader) position() uint64 { return r.offsets[0] + uint64(len(r.data)) }

func (r *dumpReader) isLast(i int) bool { return i == len(r.lines)-1 }

// errorf returns an error about line i.
func (r *dumpReader) errorf(i int, format string, args ...any) error {
	return fmt.Errorf("line %d: %w", r.lines[i].number, fmt.Errorf(format, args...))
}

// wrongDigit returns the error for a mistyped group in line i.
func (r *dumpReader) wrongDigit(i int, group string) error {
	number := r.lines[i].number
	line := strings.TrimSpace(strings.SplitN(r.text, "\n", number+1)[number-1])
	rightDigits := len(group) - len(strings.TrimLeft(group, hexDigits))
	at := max(indexWord(line, group), 0) + rightDigits
	return &wordError{word: line, at: at, length: 1, fault: "is not a hex digit; correct it"}
}

// expandRepeat adds the rows that the asterisk in line i stands for. It needs a row to
// repeat, and a next offset that is a whole number of such rows ahead.
func (r *dumpReader) expandRepeat(i int) error {
	const unknownCount = "cannot tell how many lines the asterisk stands for"
	if len(r.previous) == 0 || r.isLast(i) || r.offsets[i+1] < r.position() {
		return r.errorf(i, unknownCount)
	}

	size := r.offsets[i+1] - r.position()
	switch {
	case size%uint64(len(r.previous)) != 0:
		return r.errorf(i, unknownCount)
	case r.repeated+size > maxRepeated:
		return r.errorf(i, "%w", errTooManyRepeats)
	}

	r.repeated += size
	r.data = append(r.data, bytes.Repeat(r.previous, int(size)/len(r.previous))...)
	return nil
}

// readRow adds the bytes of line i.
func (r *dumpReader) readRow(i int) error {
	line := r.lines[i]
	if r.offsets[i] != r.position() {
		return r.errorf(i, "offset %s, but the previous lines have %d bytes", line.offset, len(r.data))
	}
	length, exact, err := r.rowLength(i)
	if err != nil {
		return err
	}

	row := splitRow(line.rest, length)
	switch {
	case row.mistyped != "":
		return r.wrongDigit(i, row.mistyped)
	case hasUnknownByteOrder(line, row):
		return r.errorf(i, "the digits are grouped into words of unknown byte order; use hexdump -C or od -tx1")
	case exact && len(row.bytes) != length:
		return r.errorf(i, "found %d bytes, but the next offset is %d higher", len(row.bytes), length)
	case r.isLast(i) && len(row.bytes) == 0 && strings.TrimSpace(line.rest) != "":
		return r.errorf(i, "no bytes after the offset")
	case !row.separated || r.textMayHideBytes(i, row):
		return r.errorf(i, "cannot separate the bytes from the text after them")
	}

	r.data = append(r.data, row.bytes...)
	r.previous = row.bytes
	r.widest = max(r.widest, length)
	r.sawText = r.sawText || row.text != ""
	return nil
}

// rowLength returns the number of bytes in line i. It is exact if the next line has an
// offset, and otherwise an upper limit.
func (r *dumpReader) rowLength(i int) (length int, exact bool, err error) {
	if r.isLast(i) || r.lines[i+1].repeat {
		return r.widest, false, nil
	}

	start, end := r.offsets[i], r.offsets[i+1]
	switch {
	case end == 0:
		return 0, false, r.errorf(i+1, "a second dump begins here; decode one at a time")
	case end < start || end-start > maxRow:
		return 0, false, r.errorf(i+1, "offset %s is too far from the previous one", r.lines[i+1].offset)
	}
	return int(end - start), true, nil
}

// textMayHideBytes reports whether what seems to be the text of line i may be more bytes,
// behind a stray bar or space. The offsets do not reveal that in the last row, or if the
// shorter row happens to fit another base.
func (r *dumpReader) textMayHideBytes(i int, row dumpRow) bool {
	switch line := r.lines[i]; {
	case row.text == "":
		// |00000000| 00 01 |02 03 |....|
		return line.textCellHasBytes
	case len(strings.Trim(row.text, "|<> ")) > len(row.bytes):
		// Real text has one character for each byte.
		return true
	case line.hasTextCell, r.isLast(i) && !r.sawText:
		// No text is expected here: 0000  00 01 02 03 04 05  06 07
		return isMoreBytes(row.text, row.bytes)
	}
	return false
}
