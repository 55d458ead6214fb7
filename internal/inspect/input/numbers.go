package input

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
)

// prefixes lists the texts before a list of numbers in programs.
var prefixes = []string{"[]byte", "[]uint8", "new byte[]", "bytearray(", "bytes("}

// isNumbers reports whether text is a list in brackets or braces without
// hexadecimal numbers.
func isNumbers(text string) bool {
	for _, prefix := range prefixes {
		if rest, found := strings.CutPrefix(text, prefix); found {
			text = strings.TrimSpace(rest)
			break
		}
	}
	return (strings.HasPrefix(text, "[") || strings.HasPrefix(text, "{")) &&
		!strings.Contains(strings.ToLower(text), "0x")
}

// unwrap removes the brackets or braces and the prefix before them.
func unwrap(text string) (string, error) {
	text = strings.TrimSuffix(strings.TrimSpace(text), ";")
	for _, prefix := range prefixes {
		if rest, found := strings.CutPrefix(text, prefix); found {
			text = strings.TrimSpace(rest)
			if strings.HasSuffix(prefix, "(") {
				text = strings.TrimSuffix(text, ")")
			}
			break
		}
	}

	for _, pair := range []string{"[]", "{}"} {
		if strings.HasPrefix(text, pair[:1]) && strings.HasSuffix(text, pair[1:]) {
			return text[1 : len(text)-1], nil
		}
	}
	return "", errors.New("the text is not enclosed in brackets")
}

// readNumbers parses decimal numbers, as most languages print them in brackets.
// They are from 0 to 255, or from -128 to 127 in languages with signed bytes.
func readNumbers(text string) ([]byte, error) {
	inner := text
	if strings.ContainsAny(text, "[]{}") {
		var err error
		inner, err = unwrap(text)
		if err != nil {
			return nil, err
		}
	}

	inner = replaceCharLiterals(inner, "%d")
	words := strings.Fields(inner)
	if count := len(strings.Fields(strings.ReplaceAll(inner, ",", " "))); isSeparatedBy(inner, ",", count) {
		words = strings.Split(strings.TrimSuffix(strings.TrimSpace(inner), ","), ",")
	}

	dst := make([]byte, 0, len(words))
	low, high := 0, 0
	at := 0 // of field in inner; it matters only between commas, where a field can be empty
	for _, field := range words {
		word := strings.TrimSpace(field)
		n, err := strconv.Atoi(word)
		isDecimal := err == nil && strconv.Itoa(n) == word // a leading zero may mean an octal number
		if !isDecimal || n < -128 || n > 255 {
			return nil, wrongField(strings.TrimSpace(inner), at, field, "is not a decimal number from -128 to 255; correct it")
		}
		at += len(field) + 1
		low, high = min(low, n), max(high, n)
		dst = append(dst, byte(n))
	}

	if low < 0 && high > 127 {
		return nil, fmt.Errorf("found both %d and %d, but bytes are either signed or unsigned", low, high)
	}
	return dst, nil
}
