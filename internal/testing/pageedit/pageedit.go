// Package pageedit applies the diff blocks of the manual, as a reader would.
package pageedit

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// Apply makes the change that a diff block shows, to a file below dir:
//
//	--- wire/doc.go
//	 a line that stays
//	-a line to remove
//	+a line to add
//	 ...
//	-a line to remove elsewhere
func Apply(dir, diff string) error {
	header, hunks, _ := strings.Cut(diff, "\n")
	name, hasName := strings.CutPrefix(header, "--- ")
	if !hasName {
		return fmt.Errorf("the first line is %q, want --- and the file's path", header)
	}

	path := filepath.Join(dir, name)
	text, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	edited, err := ApplyHunks(string(text), hunks)
	if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	return os.WriteFile(path, []byte(edited), 0o644)
}

// ApplyHunks returns the edited text. A hunk has no line numbers, so its old lines must occur exactly once.
func ApplyHunks(text, hunks string) (string, error) {
	for hunk := range strings.SplitSeq(hunks, " ...\n") {
		before, after := linesWithout('+', hunk), linesWithout('-', hunk)
		if count := strings.Count(text, before); count != 1 {
			return "", fmt.Errorf("these lines occur %d times, want once:\n%s", count, before)
		}
		text = strings.Replace(text, before, after, 1)
	}
	return text, nil
}

// linesWithout returns one side of a hunk: the text of the lines that do not start with sign.
func linesWithout(sign byte, hunk string) string {
	var side strings.Builder
	for line := range strings.Lines(hunk) {
		if line[0] != sign {
			side.WriteString(line[1:])
		}
	}
	return side.String()
}
