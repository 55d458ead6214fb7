// Package cmdline splits and joins the words of a go:generate directive, or of the flags that a
// generated package records. It also quotes words for a shell.
package cmdline

import (
	"errors"
	"strconv"
	"strings"
)

// Split splits a line into words as go generate does: at white space,
// except within a word that is quoted like a Go string.
func Split(line string) ([]string, error) {
	var words []string
	for {
		line = strings.TrimLeft(line, " \t\r\n")
		if line == "" {
			return words, nil
		}

		if line[0] != '"' {
			end := strings.IndexAny(line, " \t\r\n")
			if end < 0 {
				end = len(line)
			}
			words = append(words, line[:end])
			line = line[end:]
			continue
		}

		quoted, err := strconv.QuotedPrefix(line)
		if err != nil {
			return nil, errors.New("missing closing quote")
		}
		word, err := strconv.Unquote(quoted)
		if err != nil {
			return nil, err
		}

		words = append(words, word)
		line = line[len(quoted):]
		if line != "" && !strings.ContainsRune(" \t\r\n", rune(line[0])) {
			return nil, errors.New("missing space after a quoted word")
		}
	}
}

// Join returns a line that [Split] splits into words again.
func Join(words []string) string {
	quoted := make([]string, len(words))
	for i, word := range words {
		quoted[i] = strconv.Quote(word)
		hasEscapes := quoted[i] != `"`+word+`"`
		if !hasEscapes && word != "" && !strings.Contains(word, " ") {
			quoted[i] = word
		}
	}
	return strings.Join(quoted, " ")
}
