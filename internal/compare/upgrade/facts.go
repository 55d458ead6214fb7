package upgrade

import (
	"fmt"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/text/schemafacts"
)

// addStructs adds the structs that the schema metadata describes to m.
func addStructs(m *model.Message, facts string) error {
	parsed, err := schemafacts.Parse(facts, m.Valid.High)
	if err != nil {
		return fmt.Errorf("SchemaFacts: %w", err)
	}

	structs := make([]*model.Struct, len(parsed))
	byName := map[string]*model.Struct{}
	for i, s := range parsed {
		structs[i] = &model.Struct{Name: s.Name, Versions: model.None}
		byName[s.Name] = structs[i]
	}
	m.Body, m.Structs = structs[0], structs[1:]
	m.Body.Versions = m.Valid

	for i, s := range parsed {
		for _, parsedField := range s.Fields {
			f := newField(parsedField, m, byName)
			structs[i].Fields = append(structs[i].Fields, f)
			if inner := f.Type.Inner(); inner != nil {
				inner.Versions = inner.Versions.Hull(f.Versions)
			}
		}
	}
	return nil
}

func newField(parsed schemafacts.Field, m *model.Message, structs map[string]*model.Struct) *model.Field {
	elem := model.Type{Kind: model.StructKind, Struct: structs[parsed.Type]}
	if elem.Struct == nil {
		elem.Kind, _ = model.KindOf(parsed.Type) // Parse rejects unknown types
	}

	f := &model.Field{
		Name:       parsed.Name,
		Type:       elem,
		Versions:   m.Valid.Intersect(model.Versions(parsed.Versions)),
		Nullable:   m.Valid.Intersect(model.Versions(parsed.Nullable)),
		Tagged:     m.Valid.Intersect(model.Versions(parsed.Tagged)),
		Flexible:   m.Flexible,
		Tag:        parsed.Tag,
		EntityType: parsed.Entity,
		MapKey:     parsed.MapKey,
		Ignorable:  parsed.Ignorable,
	}

	if parsed.Array {
		f.Type = model.Type{Kind: model.Array, Elem: &elem}
	}
	if parsed.Flexible != nil {
		f.Flexible = model.Versions(*parsed.Flexible)
	}
	return f
}
