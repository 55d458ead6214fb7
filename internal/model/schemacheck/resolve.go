package schemacheck

import (
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/schemadoc"
)

// resolve converts m to a Message. All rules must have been checked.
func (m *messageSpec) resolve() *model.Message {
	message := &model.Message{
		Name:       m.name.value,
		Type:       model.MessageType(m.typeWord.value),
		APIKey:     int16(m.apiKey.value),
		HasAPIKey:  m.apiKey.given,
		Valid:      m.valid.Versions,
		Flexible:   m.flexible.Versions,
		Deprecated: m.deprecated.Versions,
		Unstable:   m.unstable.value == "true",
		Comments:   schemadoc.OfMessage(m.file.Root),
		Preamble:   schemadoc.Preamble(m.file.Root, m.name.value),
		Path:       m.file.Path,
		File:       m.file.Name,
		Pos:        m.name.pos,

		RequestUnstable: m.requestUnstable,
		HeaderVersions:  m.resolveHeaders(),
	}
	for _, l := range m.listeners {
		message.Listeners = append(message.Listeners, l.value)
	}

	message.Body = &model.Struct{Name: message.Name, Versions: message.Valid, Pos: message.Pos}
	if m.reserved() {
		message.Flexible = model.None // even if the schema has flexibleVersions
		return message
	}

	// Create all structs first, because fields point to them.
	structs := map[*structSpec]*model.Struct{m.body: message.Body}
	for _, s := range m.structs {
		if s.uses == 0 { // the body, or an unused common struct
			continue
		}
		structs[s] = &model.Struct{
			Name:     s.name.value,
			Versions: s.onWire(),
			Common:   s.common,
			Pos:      s.name.pos,
		}
		message.Structs = append(message.Structs, structs[s])
	}

	for _, s := range m.structs {
		resolved := structs[s]
		if resolved == nil {
			continue
		}
		resolved.Comments = schemadoc.OfStruct(s.node, s.common)
		resolved.TagGaps = s.hasTagGaps()
		for _, f := range s.fields {
			resolved.Fields = append(resolved.Fields, f.resolve(structs))
		}
	}
	return message
}

// hasTagGaps reports whether a number below the highest tag of s is free. The tags must be unique.
func (s *structSpec) hasTagGaps() bool {
	var tagged, numbers int64 // the tagged fields, and the numbers from 0 to the highest tag
	for _, f := range s.fields {
		if f.tag.given {
			tagged++
			numbers = max(numbers, f.tag.value+1)
		}
	}
	return tagged < numbers
}

// resolve converts f to a Field. structs has all structs of its message.
func (f *fieldSpec) resolve(structs map[*structSpec]*model.Struct) *model.Field {
	versions := f.onWire()
	field := &model.Field{
		Name:       f.name.value,
		Versions:   versions,
		Nullable:   versions.Intersect(f.nullable.Versions),
		Tagged:     versions.Intersect(f.tagged.Versions),
		Tag:        -1,
		Flexible:   f.flexibleVersions(),
		Default:    implicitDefault(f.typ),
		Ignorable:  f.ignorable,
		MapKey:     f.mapKey,
		ZeroCopy:   f.zeroCopy,
		EntityType: f.entityType.value,
		About:      f.about,
		Comments:   schemadoc.OfField(f.node),
		Pos:        f.name.pos,
	}
	if f.tag.given {
		field.Tag = int(f.tag.value)
	}
	if f.defaultValue.given {
		field.Default, _ = parseDefault(f.typ, f.defaultValue.value) // rule default-value has checked it
	}

	field.Type = model.Type{Kind: f.typ.kind, Struct: structs[f.target]}
	if f.typ.array {
		element := field.Type
		field.Type = model.Type{Kind: model.Array, Elem: &element}
	}
	return field
}

// markUnstableResponses finds the responses whose highest version is the unstable version of their request.
func markUnstableResponses(messages []*messageSpec) {
	eachPair(messages, func(request, response *messageSpec) {
		sharesHighest := !response.valid.Empty() && request.valid.High == response.valid.High
		response.requestUnstable = request.unstable.value == "true" && sharesHighest
	})
}
