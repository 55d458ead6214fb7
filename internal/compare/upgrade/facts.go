package upgrade

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/kgen-go/kgen/internal/model"
)

// readFacts parses schema facts and adds the structs with their fields to m.
// Package kreflect documents the format.
func readFacts(m *model.Message, facts string) error {
	r := &factsReader{m, map[string]*model.Struct{}}
	lines := strings.Split(strings.TrimPrefix(facts, "\n"), "\n")
	for _, line := range lines { // create all structs first, because fields refer to them
		name, _, _ := strings.Cut(line, ":")
		if name == "" || r.structs[name] != nil {
			return fmt.Errorf("schema facts: missing or duplicate struct name in %q", line)
		}
		r.structs[name] = &model.Struct{Name: name, Versions: model.None}
		m.Structs = append(m.Structs, r.structs[name])
	}
	m.Body, m.Structs = m.Structs[0], m.Structs[1:]
	m.Body.Versions = m.Valid
	for _, line := range lines {
		name, fields, _ := strings.Cut(line, ":")
		for text := range strings.SplitSeq(fields, ";") {
			if text == "" {
				continue // a struct without fields
			}
			f, err := r.field(strings.Split(strings.TrimPrefix(text, " "), " "))
			if err != nil {
				return fmt.Errorf("schema facts of struct %s: %w in %q", name, err, text)
			}
			r.structs[name].Fields = append(r.structs[name].Fields, f)
		}
	}
	return nil
}

// A factsReader parses the schema facts of a message.
type factsReader struct {
	m       *model.Message
	structs map[string]*model.Struct
}

// field parses the facts of a field, split into words.
func (r *factsReader) field(words []string) (*model.Field, error) {
	if len(words) < 3 || words[0] == "" {
		return nil, errors.New("missing name, type or versions")
	}
	f := &model.Field{Name: words[0], Nullable: model.None, Tagged: model.None, Tag: -1, Flexible: r.m.Flexible}
	var err error
	if f.Type, err = r.typ(words[1]); err != nil {
		return nil, err
	}
	if f.Versions, err = r.versions(words[2]); err != nil {
		return nil, err
	}
	for _, word := range words[3:] {
		if err := r.option(f, word); err != nil {
			return nil, err
		}
	}
	if s := f.Type.Inner(); s != nil {
		s.Uses++
		s.Versions = s.Versions.Hull(f.Versions)
	}
	return f, nil
}

// typ parses a type, such as "[]int32".
func (r *factsReader) typ(text string) (model.Type, error) {
	name, array := strings.CutPrefix(text, "[]")
	t := model.Type{Kind: model.StructKind, Struct: r.structs[name]}
	if t.Struct == nil {
		var known bool
		if t.Kind, known = model.KindOf(name); !known {
			return t, fmt.Errorf("unknown type %s", name)
		}
	}
	if array {
		return model.Type{Kind: model.Array, Elem: &t}, nil
	}
	return t, nil
}

func (r *factsReader) versions(text string) (model.Versions, error) {
	v, err := model.ParseVersions(text)
	return v.Intersect(r.m.Valid), err
}

// option parses one of the words after the versions. It ignores unknown words,
// which a newer kgen may have added.
func (r *factsReader) option(f *model.Field, word string) (err error) {
	name, value, _ := strings.Cut(word, "=")
	switch {
	case name == "null":
		f.Nullable, err = r.versions(value)
	case name == "flexible":
		f.Flexible, err = model.ParseVersions(value)
	case name == "entity":
		f.EntityType = value
	case name == "key":
		f.MapKey = true
	case name == "ignorable":
		f.Ignorable = true
	case strings.HasPrefix(name, "tag"):
		if f.Tag, err = strconv.Atoi(name[len("tag"):]); err == nil {
			f.Tagged, err = r.versions(value)
		}
	}
	return err
}
