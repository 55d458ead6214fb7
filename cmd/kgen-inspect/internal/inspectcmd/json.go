package inspectcmd

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"unicode"
	"unicode/utf8"
)

// printJSON prints encoded JSON and a newline.
func printJSON(w io.Writer, text []byte) error {
	_, err := fmt.Fprintf(w, "%s\n", escapeControls(text))
	return err
}

// printIndented prints v as indented JSON.
func printIndented(w io.Writer, v any) error {
	text, err := json.MarshalIndent(v, "", "  ")
	if err != nil {
		return err
	}
	return printJSON(w, text)
}

// escapeControls escapes the characters that JSON allows in strings but
// terminals interpret. The result encodes the same value.
func escapeControls(text []byte) []byte {
	isControl := func(r rune) bool { return r > '~' && unicode.In(r, unicode.Cc, unicode.Bidi_Control) }
	if !bytes.ContainsFunc(text, isControl) {
		return text
	}

	escaped := make([]byte, 0, len(text))
	for _, r := range string(text) {
		if isControl(r) {
			escaped = fmt.Appendf(escaped, `\u%04X`, r)
		} else {
			escaped = utf8.AppendRune(escaped, r)
		}
	}
	return escaped
}
