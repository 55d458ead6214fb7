package input

import (
	"bufio"
	"bytes"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	textunicode "golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// A kind classifies input as text or binary.
type kind uint8

const (
	binaryData   kind = iota
	asciiText         // printable ASCII, in any encoding
	nonASCIIText      // text with other characters
)

// foreign replaces characters that are not valid in any form.
const foreign = '?'

// asText converts text to ASCII and replaces other characters by foreign. It
// supports UTF-8, and UTF-16 with a byte order mark, which tools on Windows
// write. Binary data may be a dump with any bytes in its text column, so it is converted too, unless it has a NUL.
func asText(text []byte) (string, kind) {
	converted, hasNUL := toUTF8(text)
	if hasNUL {
		return "", binaryData
	}

	converted = escapeGoString(converted)

	found, spaces := asciiText, false
	plain := strings.Map(func(c rune) rune {
		switch {
		case isOtherSpace(c):
			spaces = true
			return ' '
		case c == '\n', c == '\r', c == '\t':
			return c
		case ' ' <= c && c < 0x7f: // printable ASCII
			return c
		case c < ' ':
			found = binaryData
		case found == asciiText:
			found = nonASCIIText
		}
		return foreign
	}, string(converted))

	if !strings.Contains(plain, "\n") {
		plain = strings.ReplaceAll(plain, "\r", "\n") // classic Mac OS line endings
	}
	if spaces && found == asciiText && strings.ContainsAny(plain, `"'`) {
		found = nonASCIIText // the space may be one of the bytes
	}
	return plain, found
}

// isOtherSpace reports whether c is one of the characters by which web pages and chats replace spaces.
func isOtherSpace(c rune) bool { return c > unicode.MaxASCII && unicode.Is(unicode.Zs, c) }

// foreignError returns the error for data of the kind nonASCIIText. It names the first character that is to blame.
func foreignError(data []byte) error {
	text, _ := toUTF8(data)
	at := bytes.IndexFunc(text, func(c rune) bool { return c > '~' && !isOtherSpace(c) })
	if at < 0 {
		at = bytes.IndexFunc(text, isOtherSpace)
	}

	c, _ := utf8.DecodeRune(text[at:])

	advice := "remove or replace it"
	if c == '…' {
		advice = "it may stand for bytes that were left out, so copy them from where they are shown in full"
	}
	return fmt.Errorf("the character %q in %s is not valid in any form; %s", c, position(string(text[:at])), advice)
}

// hasColorCodes reports whether data is text with a terminal's escape sequences. A raw message has a NUL, so it is not.
func hasColorCodes(data []byte) bool {
	text, _ := toUTF8(data)
	return bytes.Contains(text, []byte("\x1b["))
}

// toUTF8 returns the text in data, with a control character for each invalid byte.
// It gives up at the first NUL, so that large binary input is not copied.
func toUTF8(data []byte) (text []byte, hasNUL bool) {
	const substitute = '\x1a'

	var converted bytes.Buffer
	r := bufio.NewReader(transform.NewReader(bytes.NewReader(data), textunicode.BOMOverride(transform.Nop)))
	for {
		c, size, err := r.ReadRune()
		switch {
		case err != nil: // only the end of data
			return converted.Bytes(), false
		case c == 0:
			return nil, true
		case c == utf8.RuneError && size == 1:
			c = substitute
		}
		converted.WriteRune(c)
	}
}
