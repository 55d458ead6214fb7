package input

import (
	"errors"
	"fmt"
	"strings"
)

// dumpLines splits a dump into lines and removes headings and borders. packets
// is set if the dump is from tcpdump, which includes the headers of packets.
func dumpLines(text string) (lines []dumpLine, packets bool, err error) {
	number := 0
	for line := range strings.Lines(text) {
		number++
		trimmed := strings.TrimSpace(line)
		if strings.Trim(trimmed, "+-") == "" || (len(lines) == 0 && isHeading(trimmed)) {
			continue
		}
		if trimmed == "*" && len(lines) > 0 {
			if lines[len(lines)-1].repeat {
				return nil, false, fmt.Errorf("line %d: an asterisk follows another asterisk", number)
			}
			lines = append(lines, dumpLine{number: number, repeat: true})
			continue
		}
		offset, rest, _ := strings.Cut(strings.Replace(trimmed, "\t", "  ", 1), " ")
		var boxed, spills bool
		if strings.HasPrefix(trimmed, "|") { // Netty prints a table
			columns := strings.SplitN(trimmed, "|", 4)
			if len(columns) < 4 {
				return nil, false, fmt.Errorf("line %d does not have three columns", number)
			}
			offset, rest = columns[1], strings.Join(strings.Fields(columns[2]), " ")
			b, _, _ := rowBytes(rest, len(rest))
			boxed, spills = columns[3] != "", isMoreBytes(columns[3], b)
		}
		if bytes, found := strings.CutPrefix(strings.TrimLeft(rest, " "), "|"); found {
			rest = bytes // a bar after the offset
		}
		offset, colon := strings.CutSuffix(strings.TrimSuffix(offset, "|"), ":")
		if digits, found := strings.CutPrefix(offset, "0x"); found {
			offset = digits
			packets = true
			if strings.Trim(digits, "0") == "" && len(lines) > 0 {
				return nil, true, errors.New("there are several packets; write them to a file with tcpdump -w, and decode the file")
			}
		} else if packets && len(lines) > 0 {
			return nil, true, fmt.Errorf("line %d is not part of the packet; to decode several, use tcpdump -w", number)
		}
		if strings.Trim(offset, hexDigits) != "" || len(offset) < 4 {
			if len(lines) == 0 && strings.Contains(text, "0x0000:") {
				continue // tcpdump's description of the packet
			}
			return nil, false, fmt.Errorf("line %d does not begin with an offset of at least four digits", number)
		}
		lines = append(lines, dumpLine{number: number, offset: offset, rest: rest, boxed: boxed, spills: spills, colon: colon})
	}
	if len(lines) == 0 {
		return nil, false, errors.New("no line begins with an offset")
	}
	return lines, packets, nil
}

// isHeading reports whether line is a heading. It either numbers the columns,
// such as "0 1 2 ...", or comes from PowerShell's Format-Hex.
func isHeading(line string) bool {
	for _, start := range []string{"Label:", "Path:", "Offset Bytes", "------ -"} {
		if strings.HasPrefix(line, start) {
			return true
		}
	}
	for i, word := range strings.Fields(strings.Trim(line, "| ")) {
		if !strings.EqualFold(strings.TrimLeft(word, "0"), strings.TrimLeft(fmt.Sprintf("%x", i), "0")) || len(word) > 2 {
			return false
		}
	}
	return true
}
