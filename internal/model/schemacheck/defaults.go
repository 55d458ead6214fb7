package schemacheck

import (
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/text/kafkajson"
)

// parseDefault parses the default of a field of type t. An empty text is the
// zero value of the type, and "null" is null if the type can be null.
func parseDefault(t fieldType, s string) (model.Default, error) {
	d := model.Default{Explicit: true}
	var err error
	switch kind := t.kindOrArray(); kind {
	case model.String:
		d.Null = s == "null"
		if !d.Null {
			d.String = s
		}
	case model.Bytes, model.Array, model.StructKind, model.Records:
		if s != "" && s != "null" {
			return d, fmt.Errorf("the default of type %s can only be null or empty, not %q", t, s)
		}
		d.Null = s == "null" || kind == model.Records
	case model.Bool:
		switch {
		case strings.EqualFold(s, "true"):
			d.Bool = true
		case s != "" && !strings.EqualFold(s, "false"):
			err = fmt.Errorf("default %q is not a valid bool: want true or false", s)
		}
	case model.Float64:
		d.Float, err = parseFloat(s)
	case model.UUID:
		d.UUID, err = parseUUID(s)
	default:
		d.Int, err = parseInteger(kind, s)
	}
	return d, err
}

// implicitDefault returns the default of a field whose schema does not define
// one.
func implicitDefault(t fieldType) model.Default {
	return model.Default{Null: t.kindOrArray() == model.Records}
}

// parseInteger parses a decimal number, or a hex number that starts with 0x.
func parseInteger(kind model.Kind, s string) (int64, error) {
	if s == "" {
		return 0, nil
	}

	digits, base := s, 10
	if hex, ok := strings.CutPrefix(s, "0x"); ok {
		digits, base = hex, 16
	}

	n, err := strconv.ParseInt(digits, base, 64)
	low, high := kind.Range()
	switch {
	// ParseInt accepts a sign, but after 0x it is not allowed.
	case errors.Is(err, strconv.ErrSyntax), base == 16 && (digits[0] == '-' || digits[0] == '+'):
		// With a colon after int32, Vim would take the quoted default for a file and 32 for its line.
		return 0, fmt.Errorf("default %q is not a valid %s; want a decimal number, or 0x and hex digits", s, kind)
	case err != nil, n < low, high < n:
		return 0, fmt.Errorf("default %s is outside the range of %s, %d to %d", s, kind, low, high)
	}
	return n, nil
}

// hasLeadingZero reports whether s is a decimal number with a leading zero,
// such as "010". Kafka checks it as ten, but the Java compiler reads it as
// eight.
func hasLeadingZero(s string) bool {
	digits := strings.TrimLeft(s, "+-")
	return len(digits) > 1 && digits[0] == '0' && strings.Trim(digits, "0123456789") == ""
}

// parseFloat parses a number like Java. It allows surrounding spaces, a type
// suffix, NaN and Infinity.
func parseFloat(s string) (float64, error) {
	if s == "" {
		return 0, nil
	}

	text := strings.TrimSpace(s)
	if text == "+NaN" || text == "-NaN" {
		text = "NaN" // ParseFloat does not accept a sign
	}
	if unsigned := strings.TrimLeft(text, "+-"); unsigned != "NaN" && unsigned != "Infinity" {
		// ParseFloat also accepts texts such as inf and 1_000, but Java does not.
		if strings.Trim(text, "+-.0123456789abcdefABCDEFxXpP") != "" {
			return 0, fmt.Errorf("default %q is not a valid float64", s)
		}
		if text != "" && strings.Contains("fFdD", text[len(text)-1:]) {
			text = text[:len(text)-1]
		}
	}

	f, err := strconv.ParseFloat(text, 64)
	if errors.Is(err, strconv.ErrRange) {
		return 0, fmt.Errorf("default %q is outside the range of float64", s)
	}
	if err != nil {
		return 0, fmt.Errorf("default %q is not a valid float64", s)
	}
	if math.IsNaN(f) {
		return math.Float64frombits(kafkajson.NaNBits), nil // messages contain these bits
	}
	return f, nil
}

// parseUUID parses the URL-safe base64 in which Kafka prints UUIDs. It ignores
// bytes after the 16th; rule default-uuid-length reports them.
func parseUUID(s string) (id [16]byte, err error) {
	if s == "" {
		return id, nil
	}
	raw, err := decodeUUID(s)
	if err != nil {
		return id, fmt.Errorf("default %q is not a valid uuid: %s", s, uuidAdvice(s))
	}
	if len(raw) < len(id) {
		return id, fmt.Errorf("default %q is not a valid uuid: it has %d bytes instead of 16; %s", s, len(raw), uuidAdvice(s))
	}
	copy(id[:], raw)
	return id, nil
}

// uuidAdvice says what to write instead of an invalid UUID. It converts one in hexadecimal
// digits, the form that most other tools use.
func uuidAdvice(s string) string {
	const notation = "want 22 characters of URL-safe base64"
	raw, err := hex.DecodeString(strings.ReplaceAll(s, "-", ""))
	if err != nil || len(raw) != 16 {
		return notation
	}
	return fmt.Sprintf("%s, so write %q", notation, base64.RawURLEncoding.EncodeToString(raw))
}

func decodeUUID(s string) ([]byte, error) {
	return base64.RawURLEncoding.DecodeString(strings.TrimRight(s, "="))
}
