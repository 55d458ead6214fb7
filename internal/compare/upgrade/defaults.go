package upgrade

import (
	"fmt"
	"go/ast"
	"math"
	"strconv"
	"strings"

	"github.com/kgen-go/kgen/internal/model"
)

// specialFloats has the Go expressions that kgen generates for numbers without
// a literal.
var specialFloats = map[string]float64{
	"math.Float64frombits(0x7ff8000000000000)": math.NaN(),
	"math.Inf(1)":          math.Inf(1),
	"math.Inf(-1)":         math.Inf(-1),
	"math.Copysign(0, -1)": math.Copysign(0, -1),
}

// defaultOf returns the default of f, given the value in SetDefaults. That is
// nil if the default is Go's zero value.
func defaultOf(f *model.Field, value ast.Expr) (d model.Default, err error) {
	nullable := !f.Nullable.Empty()
	if value == nil {
		// The zero value of a field that can be null is null.
		d.Null = nullable || f.Type.Kind == model.Records
		return d, nil
	}
	text := expr(value)
	switch f.Type.Kind {
	case model.Bool:
		d.Bool, err = strconv.ParseBool(text)
	case model.Float64:
		special := false
		if d.Float, special = specialFloats[text]; !special {
			d.Float, err = strconv.ParseFloat(text, 64)
		}
	case model.UUID:
		d.UUID, err = uuidOf(value)
	case model.String:
		d.String, err = strconv.Unquote(strings.TrimSuffix(strings.TrimPrefix(text, "kwire.StringOf("), ")"))
	case model.Bytes, model.Array, model.Records, model.StructKind: // empty but not null
	default:
		d.Int, err = strconv.ParseInt(text, 10, 64)
	}
	if err != nil {
		err = fmt.Errorf("invalid default %s for field %s", text, f.Name)
	}
	return d, err
}

// uuidOf parses an expression such as kwire.UUID{0x01, 0x02}.
func uuidOf(value ast.Expr) (id [16]byte, err error) {
	list, ok := value.(*ast.CompositeLit)
	if !ok || len(list.Elts) > len(id) {
		return id, strconv.ErrSyntax
	}
	for i, element := range list.Elts {
		b, err := strconv.ParseUint(expr(element), 0, 8)
		if err != nil {
			return id, err
		}
		id[i] = byte(b)
	}
	return id, nil
}
