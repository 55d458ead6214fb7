package model

import (
	"encoding/base64"
	"math"
	"strconv"
)

// DefaultText describes the default of f for comments and errors, as in "-1", "null" or "empty".
// It returns "" if the default goes without saying: a number is 0, a bool is false, a struct has
// the defaults of its fields, and a string or an array that cannot be null is empty.
func (f *Field) DefaultText() string {
	d, kind := f.Default, f.Type.Kind
	switch {
	case d.Null && f.IsNullable():
		return "null"
	case kind == String && (d.String != "" || f.IsNullable()):
		return strconv.Quote(d.String)
	case (kind == Array || kind == Bytes) && f.IsNullable():
		return "empty"
	case kind == Bool && d.Bool:
		return "true"
	case kind.IsInteger() && d.Int != 0:
		return strconv.FormatInt(d.Int, 10)
	case kind == Float64 && (d.Float != 0 || math.Signbit(d.Float)):
		return strconv.FormatFloat(d.Float, 'g', -1, 64)
	case kind == UUID && d.UUID != [16]byte{}:
		return base64.RawURLEncoding.EncodeToString(d.UUID[:]) // as Kafka writes it
	}
	return ""
}
