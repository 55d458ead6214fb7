package datadir

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/kgen-go/kgen/internal/text/phrase"
	"github.com/kgen-go/kgen/internal/text/printable"
)

// Lines describes the contents of an index or a checkpoint. It calls line for
// each entry and problem for each fault, and builds these texts one at a time
// to save memory.
func Lines(kind Kind, name string, data []byte, line, problem func(text string)) {
	l := &listing{data: data, base: baseOffset(name), lines: line, problems: problem}
	switch kind {
	case OffsetIndex:
		l.offsetIndex()
	case TimeIndex:
		l.timeIndex()
	case TxnIndex:
		l.txnIndex()
	case EpochCheckpoint:
		l.checkpoint("epoch", "start offset")
	case OffsetCheckpoint:
		l.checkpoint("topic", "partition", "offset")
	case MetaProperties, PartitionMetadata, QuorumState, CleanShutdown, Lock:
		l.pairs()
	default:
		l.problem("the format of a %s is unknown", kind)
	}
}

// baseOffset returns the first offset of the segment that a file belongs to,
// which begins the file's name. It returns -1 if the name has no offset.
func baseOffset(name string) int64 {
	name = filepath.Base(name)
	digits := name[:len(name)-len(strings.TrimLeft(name, "0123456789"))]
	n, err := strconv.ParseInt(digits, 10, 64)
	if err != nil || n < 0 {
		return -1
	}
	return n
}

// listing describes the entries of a file.
type listing struct {
	data            []byte
	base            int64 // result of baseOffset
	lines, problems func(text string)
}

func (l *listing) line(format string, args ...any) {
	l.lines(printable.Line(fmt.Sprintf(format, args...)))
}

func (l *listing) problem(format string, args ...any) { l.problems(fmt.Sprintf(format, args...)) }

// entries calls each for every entry of the given size, with its position in
// the file. Brokers allocate indexes in advance, so there may be zeros after
// the last entry.
func (l *listing) entries(size int, each func(at int, entry []byte)) {
	used := len(l.data)
	for used > 0 && l.data[used-1] == 0 {
		used--
	}
	// The last entry may end with zeros, so round up to a whole entry.
	used = min((used+size-1)/size*size, len(l.data)/size*size)

	for at := 0; at < used; at += size {
		each(at, l.data[at:at+size])
	}

	left := l.data[used:]
	if len(bytes.Trim(left, "\x00")) > 0 {
		l.problem("at byte %d: incomplete entry of %s", used, phrase.Count(len(left), "byte"))
	} else if len(left) > 0 {
		l.line("at byte %d: preallocated: zeros up to byte %d", used, len(l.data))
	}
}

// offset formats an offset in an index. Indexes contain offsets relative to the
// first one of the segment.
func (l *listing) offset(relative uint32) string {
	if l.base < 0 {
		return fmt.Sprintf("+%d", relative)
	}
	return strconv.FormatInt(l.base+int64(relative), 10)
}

// offsetIndex lists entries with an offset and the position of its batch in the
// segment, in ascending order.
func (l *listing) offsetIndex() {
	const size = 8
	last := int64(-1)
	l.entries(size, func(at int, e []byte) {
		relative, position := binary.BigEndian.Uint32(e), binary.BigEndian.Uint32(e[4:])
		l.line("offset %s at byte %d", l.offset(relative), position)
		if int64(relative) <= last {
			l.problem("at byte %d: offset %s is not greater than the previous one", at, l.offset(relative))
		}
		last = int64(relative)
	})
}

// timeIndex lists entries with a timestamp and an offset. No record up to that
// offset is later than the timestamp.
func (l *listing) timeIndex() {
	const size = 12
	last := int64(-1 << 63)
	l.entries(size, func(at int, e []byte) {
		ms, relative := int64(binary.BigEndian.Uint64(e)), binary.BigEndian.Uint32(e[8:])
		l.line("%s at offset %s", time.UnixMilli(ms).UTC().Format("2006-01-02T15:04:05.000Z"), l.offset(relative))
		if ms < last {
			l.problem("at byte %d: timestamp %d is less than the previous one", at, ms)
		}
		last = ms
	})
}

// txnIndex lists aborted transactions.
func (l *listing) txnIndex() {
	const size = 34
	l.entries(size, func(at int, e []byte) {
		if version := int16(binary.BigEndian.Uint16(e)); version != 0 {
			l.problem("at byte %d: unknown entry version %d", at, version)
			return
		}
		number := func(i int) int64 { return int64(binary.BigEndian.Uint64(e[2+8*i:])) }
		l.line("producer %d aborted offsets %d-%d, last stable offset %d", number(0), number(1), number(2), number(3))
	})
}

// text returns the data as text, in which each line ends with a line feed. Brokers
// also accept other line endings.
func (l *listing) text() string { return lineEnds.Replace(string(l.data)) }

var lineEnds = strings.NewReplacer("\r\n", "\n", "\r", "\n")

// checkpoint lists the lines of a text file. The first line has the version,
// the second the number of the remaining lines. columns names their fields.
func (l *listing) checkpoint(columns ...string) {
	if len(l.data) == 0 {
		return // the file is new
	}

	version, rest, _ := strings.Cut(strings.TrimRight(l.text(), "\n"), "\n")
	if version != "0" {
		l.problem("line 1: unknown version %.40q", version)
		return
	}

	count, rest, _ := strings.Cut(rest, "\n")
	if count == "" {
		l.problem("line 2: missing; it must contain the number of lines")
		return
	}

	number := 2
	for line := range strings.Lines(rest) {
		number++
		l.checkpointLine(number, strings.Fields(line), columns)
	}
	if n, err := strconv.Atoi(count); err != nil || n != number-2 {
		l.problem("line 2: the number of lines is %.40q, but there are %d", count, number-2)
	}
}

// checkpointLine lists one line of a checkpoint.
func (l *listing) checkpointLine(number int, fields, columns []string) {
	if len(fields) != len(columns) {
		l.problem("line %d: found %s, want %s", number, phrase.Count(len(fields), "word"), strings.Join(columns, ", "))
		return
	}

	var parts []string
	for i, column := range columns {
		parts = append(parts, column+" "+fields[i])
		if _, err := strconv.ParseInt(fields[i], 10, 64); err != nil && column != "topic" {
			l.problem("line %d: %s %q is not a number", number, column, fields[i])
		}
	}
	l.line("%s", strings.Join(parts, ", "))
}
