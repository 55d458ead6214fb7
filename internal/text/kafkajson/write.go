// Package kafkajson reads and writes scalars in the JSON dialect of Kafka's
// generated converters. Its callers walk the messages: kreflect over Go structs,
// and internal/model/value over schemas.
package kafkajson

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"unicode/utf8"
)

// AppendString appends s as a JSON string. Like Kafka, it leaves non-ASCII
// characters unescaped and replaces invalid UTF-8 with U+FFFD.
func AppendString(dst []byte, s string) []byte {
	dst = append(dst, '"')
	for _, r := range s {
		if isPlain := ' ' <= r && r < utf8.RuneSelf && r != '"' && r != '\\'; isPlain {
			dst = append(dst, byte(r))
			continue
		}
		switch i := strings.IndexRune("\"\\\b\f\n\r\t", r); {
		case i >= 0:
			dst = append(dst, '\\', `"\bfnrt`[i])
		case r < ' ':
			dst = fmt.Appendf(dst, `\u%04X`, r)
		default:
			dst = utf8.AppendRune(dst, r)
		}
	}
	return append(dst, '"')
}

// FormatFloat formats f like Java's Double.toString: always with a decimal
// point, and with an exponent outside [1e-3, 1e7). NaN and the infinities are
// quoted.
func FormatFloat(f float64) string {
	switch {
	case math.IsNaN(f):
		return `"NaN"`
	case math.IsInf(f, 1):
		return `"Infinity"`
	case math.IsInf(f, -1):
		return `"-Infinity"`
	}

	if size := math.Abs(f); size == 0 || (size >= 1e-3 && size < 1e7) {
		text := strconv.FormatFloat(f, 'f', -1, 64)
		if !strings.Contains(text, ".") {
			text += ".0"
		}
		return text
	}

	text := strconv.FormatFloat(f, 'E', -1, 64)
	if !strings.Contains(text, ".") {
		text = strconv.FormatFloat(f, 'E', 1, 64) // Java writes at least two digits
	}
	digits, exponent, _ := strings.Cut(text, "E")
	sign := ""
	if exponent[0] == '-' {
		sign = "-"
	}
	return digits + "E" + sign + strings.TrimLeft(exponent[1:], "0")
}
