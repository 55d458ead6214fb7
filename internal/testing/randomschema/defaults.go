package randomschema

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"math"
	"strconv"
)

type limits struct{ low, high int64 }

var integers = map[string]limits{
	"int8":   {math.MinInt8, math.MaxInt8},
	"int16":  {math.MinInt16, math.MaxInt16},
	"uint16": {0, math.MaxUint16},
	"int32":  {math.MinInt32, math.MaxInt32},
	"uint32": {0, math.MaxUint32},
	"int64":  {math.MinInt64, math.MaxInt64},
}

// chooseDefault sometimes sets a default that is valid for the type and
// versions of the field.
//
// NaN does not equal itself. If a version lacks a field with the default NaN,
// or a struct around it, encoding fails even with the default, unless the field
// is ignorable. So only ignorable fields at the top level have this default.
func (g *generator) chooseDefault(f *field, top bool) {
	if f.nullable != nil && f.nullable.containsAll(f.written()) && g.one(3) {
		f.deflt = `"null"`
		return
	}
	if !g.one(3) {
		return
	}

	switch limit, integer := integers[f.typ]; {
	case !f.isScalar() || f.typ == "bytes":
		f.deflt = pick(g, `""`, "null") // null in JSON means that there is no default
	case integer:
		f.deflt = g.integer(limit)
	case f.typ == "bool":
		f.deflt = pick(g, "true", "false", `"true"`, `"TRUE"`, `"False"`)
	case f.typ == "float64":
		f.deflt = pick(g, `"1.5"`, `"-0.0"`, `"1e3"`, "0.25", `"1f"`, "-7", `"4.9E-324"`, `"1.7976931348623157E308"`)
		if g.one(12) {
			f.deflt = `"-Infinity"`
		} else if top && g.one(8) {
			f.deflt, f.ignorable = `"NaN"`, true
		}
	case f.typ == "uuid":
		var id [16]byte
		for i := range id {
			id[i] = byte(g.Uint32())
		}
		f.deflt = quote(base64.RawURLEncoding.EncodeToString(id[:]))
	default:
		f.deflt = quote(g.text())
	}
}

// integer returns a number within limits, in one of the possible notations.
func (g *generator) integer(limit limits) string {
	n := pick(g, -1, 1, 0, limit.low, limit.high, 100, g.Int64()>>g.IntN(63))
	n = max(limit.low, min(limit.high, n))

	// Kafka parses hexadecimal uint32 values as int32, so large ones become negative.
	overflows := n > math.MaxInt32 && limit.low >= 0
	switch {
	case g.one(3):
		return strconv.FormatInt(n, 10)
	case n >= 0 && !overflows && g.one(3):
		return fmt.Sprintf(`"0x%x"`, n)
	}
	return fmt.Sprintf(`"%d"`, n)
}

func quote(s string) string {
	b, err := json.Marshal(s)
	if err != nil {
		panic(err) // every string can be encoded
	}
	return string(b)
}
