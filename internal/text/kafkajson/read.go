package kafkajson

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"strconv"
	"strings"
	"unicode/utf16"
	"unicode/utf8"
)

// A Decoder reads the tokens of one JSON value. Numbers are [json.Number].
type Decoder struct {
	*json.Decoder
	text []byte
}

// NewDecoder returns a Decoder for text.
func NewDecoder(text []byte) *Decoder {
	d := json.NewDecoder(bytes.NewReader(text))
	d.UseNumber()
	return &Decoder{d, text}
}

// Token returns the next token of the value. Unlike [json.Decoder.Token], it
// rejects invalid Unicode instead of replacing it, and never returns [io.EOF].
func (d *Decoder) Token() (json.Token, error) {
	start := d.InputOffset()
	token, err := d.Decoder.Token()
	if errors.Is(err, io.EOF) {
		return nil, io.ErrUnexpectedEOF
	}
	if s, ok := token.(string); ok && strings.Contains(s, "\ufffd") {
		return token, checkUnicode(d.text[start:d.InputOffset()])
	}
	return token, err
}

// End returns an error if anything but white space follows the value.
func (d *Decoder) End() error {
	_, err := d.Decoder.Token()
	switch {
	case errors.Is(err, io.EOF):
		return nil
	case err != nil:
		return err
	}
	return errors.New("unexpected text after the message")
}

// Line returns the current line number, starting at 1.
func (d *Decoder) Line() int {
	offset := min(d.InputOffset(), int64(len(d.text)))
	return 1 + bytes.Count(d.text[:offset], []byte("\n"))
}

const escapeLen = len(`\u0000`)

// checkUnicode rejects invalid UTF-8 and unpaired surrogates in a syntactically
// valid string literal.
func checkUnicode(literal []byte) error {
	if !utf8.Valid(literal) {
		return errors.New("invalid UTF-8 in string")
	}
	for rest := literal; len(rest) > 0; {
		switch r := escapedRune(rest); {
		case rest[0] != '\\':
			rest = rest[1:]
		case !utf16.IsSurrogate(r):
			rest = rest[2:] // the second byte may be a backslash
		case utf16.DecodeRune(r, escapedRune(rest[escapeLen:])) == utf8.RuneError:
			return fmt.Errorf("unpaired surrogate %s in string", rest[:escapeLen])
		default:
			rest = rest[2*escapeLen:]
		}
	}
	return nil
}

// escapedRune returns the value of the \u escape at the start of b, or 0.
func escapedRune(b []byte) rune {
	if !bytes.HasPrefix(b, []byte(`\u`)) {
		return 0
	}
	n, _ := strconv.ParseUint(string(b[2:escapeLen]), 16, 16) // validated by package json
	return rune(n)
}

// NaNBits is the bit pattern of Java's NaN, which differs from [math.NaN].
const NaNBits = 0x7ff8000000000000

// ParseFloat is the inverse of [FormatFloat].
func ParseFloat(token json.Token) (float64, error) {
	switch v := token.(type) {
	case json.Number:
		f, err := v.Float64()
		if err != nil {
			return 0, fmt.Errorf("%s is too large for a float64", v)
		}
		return f, nil
	case string:
		switch v {
		case "NaN":
			return math.Float64frombits(NaNBits), nil
		case "Infinity":
			return math.Inf(1), nil
		case "-Infinity":
			return math.Inf(-1), nil
		}
	}
	return 0, TypeError("a number", token)
}

// TypeError returns the error for a token of the wrong type.
func TypeError(want string, token json.Token) error {
	switch v := token.(type) {
	case json.Delim:
		return fmt.Errorf("want %s, found %q", want, v.String())
	case string:
		return fmt.Errorf("want %s, found a string", want)
	case nil:
		return fmt.Errorf("want %s, found null", want)
	}
	return fmt.Errorf("want %s, found %v", want, token)
}
