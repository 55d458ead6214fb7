package input

import (
	"cmp"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

const hexDigits = "0123456789abcdefABCDEF"

// readHex parses hexadecimal digits. They can be in groups of whole bytes, in
// pairs with a separator such as a colon, or have a mark such as 0x before each
// byte.
func readHex(text string) ([]byte, error) {
	text = strings.TrimSpace(text)
	if text == "" {
		return nil, nil
	}

	for _, mark := range []string{`\x`, "0x", "0X"} {
		if isMarked(text, mark) {
			return readMarked(text, mark)
		}
	}
	count := countAny(text, hexDigits) / 2
	for _, separator := range []string{":", "-", ","} {
		if isSeparatedBy(text, separator, count) {
			return readSeparated(text, separator)
		}
	}

	groups := strings.Fields(text)
	for _, group := range groups {
		if err := checkDigits(group, ""); err != nil {
			return nil, err
		}
	}

	// A line may end within a byte, and so may a copy that is incomplete.
	odd := slices.IndexFunc(groups, func(group string) bool { return len(group)%2 != 0 })
	if odd >= 0 && odd < len(groups)-1 && strings.ContainsAny(text, " \t") {
		return nil, wrongWord(groups[odd], "has an odd number of digits; "+
			"remove the space after it if that splits a byte, or else look for a missing or extra digit")
	}
	return readDigits(strings.Join(groups, ""))
}

// isMarked reports whether text has mark more than once, or before its first byte. A single one
// among the digits is a typo, and must not make all the rest look wrong.
func isMarked(text, mark string) bool {
	before, after, found := strings.Cut(text, mark)
	marksFirstByte := hasBracket(before) || !strings.ContainsAny(before, hexDigits)
	return found && (marksFirstByte || strings.Contains(after, mark))
}

// isSeparatedBy reports whether text, which has count bytes, has separator between them for at
// least every other byte. A rarer one is a typo.
func isSeparatedBy(text, separator string, count int) bool {
	if count <= 1 {
		return strings.Contains(text, separator)
	}
	between := strings.TrimSuffix(strings.TrimSpace(text), separator)
	return 2*strings.Count(between, separator) >= count
}

// readDigits parses text that has nothing but hexadecimal digits.
func readDigits(digits string) ([]byte, error) {
	if len(digits)%2 != 0 {
		return nil, fmt.Errorf("odd number of digits: %d; at least one is missing or extra, so copy them again", len(digits))
	}
	return hex.DecodeString(digits)
}

// checkDigits reports the first character of word that is no digit, apart from a mark at its start.
func checkDigits(word, mark string) error {
	rest := strings.TrimLeft(strings.TrimPrefix(word, mark), hexDigits)
	if rest == "" {
		return nil
	}
	return &wordError{word: word, at: len(word) - len(rest), length: 1, fault: "is not a hex digit; correct it, or paste only the bytes"}
}

var errMaybeDecimal = errors.New(
	"these may be decimal numbers; put them in brackets if they are, or write 0x before each if not")

// readSeparated parses pairs of digits with a separator between them. Spaces
// may follow the separator.
func readSeparated(text, separator string) ([]byte, error) {
	text = strings.TrimSuffix(text, separator)
	var dst []byte
	certain := separator != ","
	at := 0
	for field := range strings.SplitSeq(text, separator) {
		word := strings.TrimSpace(field)
		b, err := hex.DecodeString(word)
		if _, notDecimal := strconv.Atoi(word); separator == "," && len(word) == 1 && notDecimal == nil {
			return nil, errMaybeDecimal
		}
		if err != nil || len(b) != 1 {
			return nil, cmp.Or(checkDigits(word, ""), wrongField(text, at, field, "is not a byte; write two digits"))
		}
		at += len(field) + len(separator)

		// Decimal numbers have no leading zeros and no letters.
		certain = certain || word[0] == '0' || strings.Trim(word, "0123456789") != ""
		dst = append(dst, b[0])
	}

	if !certain {
		return nil, errMaybeDecimal
	}
	return dst, nil
}

// readMarked parses bytes with a mark before each one, or before all of them.
// They may be in the notation of a programming language, with commas, casts and
// braces.
func readMarked(text, mark string) ([]byte, error) {
	digits, found := strings.CutPrefix(text, mark)
	markedOnce := found && len(digits)-len(strings.TrimLeft(digits, hexDigits)) > 2 && !strings.Contains(digits, mark)
	if markedOnce && mark != `\x` { // an escape never stands for several bytes
		if err := checkDigits(text, mark); err != nil {
			return nil, err
		}
		return readDigits(digits)
	}

	if i := strings.IndexAny(text, "{["); i >= 0 && mark != `\x` {
		var err error
		text, err = unwrap(text)
		if err != nil {
			return nil, err
		}
		text = replaceCharLiterals(text, "0x%02x")
	}
	text = strings.ReplaceAll(text, "(byte)", "")
	if mark == `\x` {
		text = strings.ReplaceAll(text, mark, " "+mark)
	} else {
		text = strings.ReplaceAll(text, ",", " ")
	}

	var dst []byte
	for word := range strings.FieldsSeq(text) {
		digits, found := strings.CutPrefix(word, mark)
		n, err := strconv.ParseUint(digits, 16, 8)
		// An escape has exactly two digits, but a number may omit a leading zero.
		rightLength := len(digits) == 2 || (len(digits) == 1 && mark != `\x`)
		if !found || err != nil || !rightLength {
			return nil, cmp.Or(checkDigits(word, mark), wrongWord(word, "is not a byte; write one as "+mark+"0f"))
		}
		dst = append(dst, byte(n))
	}
	return dst, nil
}

// readBase64 parses base64 in one line, or in lines of the same length.
func readBase64(text string) ([]byte, error) {
	digits, err := joinLines(text)
	if err != nil {
		return nil, err
	}

	encoding := base64.StdEncoding
	if strings.ContainsAny(digits, "-_") {
		encoding = base64.URLEncoding
	}
	if !strings.HasSuffix(digits, "=") {
		encoding = encoding.WithPadding(base64.NoPadding)
	}

	b, err := encoding.Strict().DecodeString(digits)
	if err != nil {
		return nil, fmt.Errorf("not base64: %w", err)
	}
	return b, nil
}

// joinLines joins lines of the same length. The last one may be shorter.
func joinLines(text string) (string, error) {
	lines := strings.Fields(text)
	for i, line := range lines {
		if (len(line) != len(lines[0]) && i < len(lines)-1) || len(line) > len(lines[0]) {
			return "", errors.New("not base64: the lines have different lengths")
		}
	}
	return strings.Join(lines, ""), nil
}
