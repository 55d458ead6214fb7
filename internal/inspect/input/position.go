package input

import (
	"errors"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"
)

// This file finds the position of a fault. The parsers see the text without its margins and
// comments, so they report the first word that is wrong, and that word is searched in the input:
//
//	00 1g 02   →   "g" in line 1, column 5, near "00 1g 02", is not a hex digit; correct it, or paste only the bytes

// A wordError reports a fault in a word of the input.
type wordError struct {
	word       string
	at, length int    // of the wrong part of word
	fault      string // continues a clause that starts with that part
	source     string // the whole input; see locate
}

// wrongWord returns an error about all of word.
func wrongWord(word, fault string) error {
	return &wordError{word: word, length: len(word), fault: fault}
}

// wrongField returns an error about the field at text[at:], between two separators. An empty
// field cannot be searched for, so all of text stands in as its word.
func wrongField(text string, at int, field, fault string) error {
	if word := strings.TrimSpace(field); word != "" {
		return wrongWord(word, fault)
	}
	return &wordError{word: text, at: at, length: len(field), fault: fault}
}

// locate lets err name its position in source, if it is about a word. Call it before wrapping err.
func locate(err error, source string) error {
	if wrong, ok := errors.AsType[*wordError](err); ok {
		wrong.source = source
	}
	return err
}

func (e *wordError) Error() string {
	start := -1
	if hasBracket(e.source) { // other text has no comments, and searching for them is slow
		start = indexWord(comment.ReplaceAllStringFunc(e.source, blank), e.word)
	}
	if start < 0 { // it may only look like a comment
		start = indexWord(e.source, e.word)
	}

	part := e.word[e.at:][:e.length]
	if start < 0 {
		return fmt.Sprintf("%.30q %s", part, e.fault)
	}
	before, rest := e.source[:start+e.at], e.source[start+e.at:]
	return fmt.Sprintf("%.30q in %s, near %q, %s", part, position(before), neighbors(before, rest), e.fault)
}

// neighbors returns the text on both sides of a place, within its line. It shows that a letter is
// part of a label, and can be searched for in a long line.
func neighbors(before, after string) string {
	const width = 12
	before = before[max(len(before)-width, strings.LastIndexByte(before, '\n')+1):]
	after, _, _ = strings.Cut(after[:min(width, len(after))], "\n")
	return strings.TrimSpace(before + after)
}

func blank(text string) string { return strings.Repeat(" ", len(text)) }

// indexWord returns the index of the first instance of word that is no part of a longer word, or -1.
func indexWord(text, word string) int {
	isInWord := func(i int) bool {
		return 0 <= i && i < len(text) && (unicode.IsLetter(rune(text[i])) || unicode.IsDigit(rune(text[i])))
	}

	for end := 0; word != ""; {
		i := strings.Index(text[end:], word)
		if i < 0 {
			break
		}
		start := end + i
		end = start + len(word)
		if isEscape := word[0] == '\\'; (isEscape || !isInWord(start-1)) && !isInWord(end) {
			return start
		}
	}
	return -1
}

// position describes the place that follows the given start of the input.
func position(before string) string {
	line := 1 + strings.Count(before, "\n")
	column := 1 + utf8.RuneCountInString(before[strings.LastIndexByte(before, '\n')+1:])
	return fmt.Sprintf("line %d, column %d", line, column)
}
