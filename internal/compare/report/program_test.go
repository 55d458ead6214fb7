package report

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/kgen-go/kgen/internal/codegen/gotype"
	"github.com/kgen-go/kgen/internal/compare/upgrade"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/value"
)

// This file emulates a program that builds a message from struct literals, without compiling it.

// A program has a rule for each field that it mentions, by Go name. Other fields have Go's zero value.
type program map[string]*rule

// A rule says how a program fills in a field.
type rule struct {
	setIn   model.Versions // the versions in which it assigns a value other than the default
	literal string         // the Go expression in its struct literal, or empty

	// advised is set if setIn comes from the report. The program then assigns
	// the field even in a version in which it does not use the struct around it.
	advised bool
}

// programFor returns a program that works with all versions of m, and sets each field where it exists.
// Like a program that negotiates versions, it treats later versions as the latest one.
func programFor(m *model.Message) program {
	p := program{}
	for _, d := range gotype.Declarations(m) {
		if d.Field == nil {
			continue
		}

		r := &rule{setIn: d.Field.Versions}
		if !r.setIn.ContainsAll(m.Valid) {
			r.literal = upgrade.GoDefault(d.Field, d.Type)
		}
		if r.setIn.Contains(m.Valid.High) {
			r.setIn.High = model.MaxVersion
		}
		p[d.Name] = r
	}
	return p
}

// rule returns the rule for a field, which it adds if there is none.
func (p program) rule(name string) *rule {
	if p[name] == nil {
		p[name] = &rule{setIn: model.None}
	}
	return p[name]
}

// A run is a program that builds one version of a message.
type run struct {
	program
	message *model.Message
	version int16
}

// encode builds and encodes each version of m.
func (p program) encode(m *model.Message) error {
	for version := m.Valid.Low; version <= m.Valid.High; version++ {
		body := run{p, m, version}.literalOf(m.Body, true)
		if _, err := value.Append(nil, m, body, version); err != nil {
			return err
		}
	}
	return nil
}

// literalOf builds s from its zero value. If the program does not use s, it only follows the report.
func (r run) literalOf(s *model.Struct, isUsed bool) *value.Struct {
	built := &value.Struct{Type: s}
	for _, f := range s.Fields {
		how := r.rule(gotype.StructName(r.message.Name, s.Name) + "." + gotype.FieldName(f.Name))
		switch {
		case how.setIn.Contains(r.version) && (isUsed || how.advised):
			built.Fields = append(built.Fields, r.otherThanDefault(f))
		case how.literal != "":
			built.Fields = append(built.Fields, evaluate(how.literal, f))
		default:
			built.Fields = append(built.Fields, r.zero(f))
		}
	}
	return built
}

func (r run) otherThanDefault(f *model.Field) any {
	switch {
	case f.Type.Kind == model.StructKind:
		return r.literalOf(f.Type.Struct, true)
	case f.IsStructArray():
		return []any{r.literalOf(f.Type.Elem.Struct, true)}
	case f.Type.Kind == model.Array:
		return []any{int64(7)}
	case f.Type.Kind == model.Bool:
		return !f.Default.Bool
	case f.Type.Kind == model.String:
		return "seven"
	}
	return int64(7)
}

// zero returns what Go's zero value means for f.
func (r run) zero(f *model.Field) any {
	switch {
	case f.Type.Kind == model.Array && !f.Nullable.Contains(r.version):
		return []any{} // generated code also accepts a nil slice in a version that lacks the field
	case f.IsNullable():
		return nil
	case f.Type.Kind == model.StructKind:
		return r.literalOf(f.Type.Struct, false)
	case f.Type.Kind == model.Bool:
		return false
	case f.Type.Kind == model.String:
		return ""
	}
	return int64(0)
}

// evaluate returns the value of a Go expression for f.
func evaluate(expr string, f *model.Field) any {
	if number, err := strconv.ParseInt(expr, 10, 64); err == nil {
		return number
	}
	if text, err := strconv.Unquote(strings.TrimSuffix(strings.TrimPrefix(expr, "kwire.StringOf("), ")")); err == nil {
		return text
	}

	switch {
	case expr == "true":
		return true
	case strings.HasPrefix(expr, "[]") && strings.HasSuffix(expr, "{}"):
		return []any{}
	case strings.HasPrefix(strings.TrimPrefix(expr, "*"), "New"):
		return value.New(f.Type.Struct)
	}
	panic(fmt.Sprintf("cannot evaluate %q for field %s", expr, f.Name))
}
