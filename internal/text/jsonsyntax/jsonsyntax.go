// Package jsonsyntax names the character at which a text stops being JSON. For {“a”: 1},
// encoding/json can take the first byte of the quote for a character:
//
//	invalid character '\xe2' looking for beginning of object key string
//
// [Correct] turns that into:
//
//	invalid character '“' looking for beginning of object key string
package jsonsyntax

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Correct returns err, which comes from reading text from its start, with the right character.
// If err does not misname a character, Correct returns it unchanged.
func Correct(err error, text []byte) error {
	at := firstMisplaced(text)
	if err == nil || at < 0 {
		return err
	}

	r, size := utf8.DecodeRune(text[at:])
	right := "invalid character " + Quote(r)
	if r == utf8.RuneError && size == 1 {
		right = fmt.Sprintf("invalid UTF-8 byte 0x%02x", text[at])
	}

	spellings := []string{
		fmt.Sprintf(`'\x%02x'`, text[at]), // if the decoder's buffer ends inside the character
		strconv.QuoteRune(r),              // even if that is invisible
	}
	for _, spelling := range spellings {
		if wrong := "invalid character " + spelling; strings.Contains(err.Error(), wrong) {
			return errors.New(strings.Replace(err.Error(), wrong, right, 1))
		}
	}
	return err // it is about an earlier character, or none
}

// firstMisplaced returns the offset of the first byte that is not ASCII, and is outside a string or
// inside an escape sequence. It returns -1 if there is none.
//
// The offset of a json.SyntaxError cannot replace it, because that is unreliable after Decoder.Token.
func firstMisplaced(text []byte) int {
	inString := false
	escapeEnd := 0
	for i, c := range text {
		inEscape := i < escapeEnd
		switch {
		case c >= utf8.RuneSelf && (inEscape || !inString):
			return i
		case inEscape && c == 'u':
			escapeEnd = i + len("u0000")
		case inEscape:
		case c == '\\':
			escapeEnd = i + len(`\n`)
		case c == '"':
			inString = !inString
		}
	}
	return -1
}

// Quote returns r in single quotes. It shows the code point of a character that is invisible
// on its own, as in '\u00a0'.
func Quote(r rune) string {
	const blankBraille = '\u2800'
	if r == blankBraille || unicode.In(r, unicode.Mark, unicode.Other_Default_Ignorable_Code_Point) {
		return strconv.QuoteRuneToASCII(r) // package strconv considers these printable
	}
	return strconv.QuoteRune(r)
}
