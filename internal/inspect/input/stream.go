package input

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
)

// serverStart matches the server's first line in Wireshark's Follow TCP Stream
// view. The server's lines are indented and have their own offsets.
var serverStart = regexp.MustCompile(`(?m)^(?:\t| {4})0{8}  `)

// readDump parses lines that begin with an offset: one dump, or both sides of a stream
// as Wireshark shows it. It returns the bytes in the order in which they were sent.
func readDump(text string) ([]byte, error) {
	if isIndented(text) || !serverStart.MatchString(text) {
		return readSingleDump(text)
	}

	var all []byte
	lines := strings.SplitAfter(text, "\n")
	for from := 0; from < len(lines); {
		to := from + 1
		byServer := isIndented(lines[from])
		for to < len(lines) && (strings.TrimSpace(lines[to]) == "" || isIndented(lines[to]) == byServer) {
			to++
		}

		b, err := readSingleDump(strings.Join(lines[from:to], ""))
		if _, findsItsLine := errors.AsType[*wordError](err); findsItsLine {
			return nil, err
		}
		if err != nil {
			return nil, fmt.Errorf("in the lines from %d on: %w", from+1, err)
		}
		all = append(all, b...)
		from = to
	}
	return all, nil
}

func isIndented(line string) bool {
	return strings.HasPrefix(line, "\t") || strings.HasPrefix(line, "    ")
}
