package jsonsyntax

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"testing"
	"testing/iotest"
)

func TestCorrectNamesTheCharacter(t *testing.T) {
	for name, tt := range map[string]struct{ text, want string }{
		"two_bytes":           {`[«a»]`, `'«'`},
		"four_bytes":          {`[1, 😀]`, `'😀'`},
		"like_its_first_byte": {`[Ã]`, `'Ã'`},
		"replacement":         {"[\ufffd]", "'\ufffd'"},
		"no-break_space":      {"[1,\u00a02]", `'\u00a0'`},
		"zero-width_space":    {"[1\u200b]", `'\u200b'`},
		"invisible_letter":    {"[\u3164]", `'\u3164'`},
		"byte_order_mark":     {"{}\n\ufeff{}", `'\ufeff'`},
		"in_number":           {`[1e−5]`, `'−'`},
		"in_literal":          {`[trüe]`, `'ü'`},
		"after_string":        {`["€", ”]`, `'”'`},
		"after_escaped_quote": {`["\"€", ”]`, `'”'`},
		"after_backslash":     {`["\\u€\\", ”]`, `'”'`},
		"after_code_point":    {`["\u0041€", ”]`, `'”'`},
		"earlier_ASCII":       {`[x, ”]`, `'x'`},
	} {
		t.Run(name, func(t *testing.T) {
			err := fmt.Errorf("line 1: %w", json.Unmarshal([]byte(tt.text), new(any)))

			got := Correct(err, []byte(tt.text))

			if want := "line 1: invalid character " + tt.want + " "; !strings.HasPrefix(got.Error(), want) {
				t.Errorf("got %q, want it to start with %q", got, want)
			}
		})
	}
}

// A Decoder can see only the start of a character, at the end of its buffer.
func TestCorrectNamesCharacterThatIsReadInPieces(t *testing.T) {
	const text = `[“a”]`
	err := json.NewDecoder(iotest.OneByteReader(strings.NewReader(text))).Decode(new(any))

	got := Correct(err, []byte(text))

	if want := "invalid character '“' "; !strings.HasPrefix(got.Error(), want) {
		t.Errorf("got %q, want it to start with %q", got, want)
	}
}

// Versions of Go word these errors differently.
func TestCorrectInEscapesAndInvalidUTF8(t *testing.T) {
	for name, tt := range map[string]struct{ text, want string }{
		"escape":       {`["€\”"]`, "”"},
		"last_digit":   {`["€\u004”"]`, "”"},
		"Windows-1252": {"[\x93a\x94]", "x93"},
		"Latin-1":      {"[\xe9]", "xe9"},
		"truncated":    {"[\xe2\x80", "xe2"},
	} {
		t.Run(name, func(t *testing.T) {
			err := json.Unmarshal([]byte(tt.text), new(any))
			if strings.HasPrefix(err.Error(), "invalid escape sequence") {
				t.Skip("this version of Go quotes the bytes of the sequence, and names no character")
			}

			got := Correct(err, []byte(tt.text))

			if !strings.Contains(got.Error(), tt.want) {
				t.Errorf("got %q, want it to contain %q", got, tt.want)
			}
		})
	}
}

func TestCorrectKeepsOtherErrors(t *testing.T) {
	const text = `['a', ”]`
	for _, err := range []error{nil, io.ErrUnexpectedEOF, json.Unmarshal([]byte(text), new(any))} {
		if got := Correct(err, []byte(text)); got != err {
			t.Errorf("Correct(%v) = %v, want the same error", err, got)
		}
	}
}

func TestQuoteShowsInvisibleCharacters(t *testing.T) {
	for r, want := range map[rune]string{
		'a':      `'a'`,
		'\'':     `'\''`,
		'名':      `'名'`,
		'\u3000': `'\u3000'`,
		'\u0301': `'\u0301'`,
		'\ufe0f': `'\ufe0f'`,
		'\u3164': `'\u3164'`,
		'\u2800': `'\u2800'`,
	} {
		if got := Quote(r); got != want {
			t.Errorf("Quote(%U) = %s, want %s", r, got, want)
		}
	}
}
