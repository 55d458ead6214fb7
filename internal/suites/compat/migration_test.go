package compat

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/codegen/gogen"
	"github.com/kgen-go/kgen/internal/model"
)

// This file fits the keys of a stored message to the current schemas. If Generation is listed as
// renamed, and the schema has lost Rack,
//
//	{"GroupId": "g", "Generation": 7, "Rack": "a"}
//
// becomes
//
//	{"GroupId": "g", "GenerationId": 7}
//
// with the problem "JSON key HeartbeatRequest.Rack: removed".

// A dialect is a way to write a message as JSON.
type dialect int

const (
	goJSON    dialect = iota // of encoding/json, with the fields of all versions
	kafkaJSON                // of kgen decode, with the fields of one version
)

// key returns the key for the Go name of a field.
func (d dialect) key(name string) string {
	if d == kafkaJSON {
		return strings.ToLower(name[:1]) + name[1:]
	}
	return name
}

// expects reports whether a message that was stored in the given version would have a key for f,
// if f existed then.
func (d dialect) expects(f *model.Field, version int16) bool {
	if d == kafkaJSON {
		return isAlwaysEncoded(f, version)
	}
	return f.Versions.Low <= version // a later version may be newer than the data
}

func isAlwaysEncoded(f *model.Field, version int16) bool {
	return f.Versions.Contains(version) && !f.Tagged.Contains(version)
}

// A migration edits parsed messages in place, and records what it did.
type migration struct {
	renames []rename
	dialect dialect

	hasRenamed bool
	lost       []problem // one for each key that has no field, or the reverse
}

// apply migrates the body of a message.
func (m *migration) apply(body any, schema *model.Message, version int16) {
	m.applyToStruct(body, schema.Name, schema.Body, version)
}

// applyToStruct migrates a struct, or an array of them.
func (m *migration) applyToStruct(value any, path string, s *model.Struct, version int16) {
	if list, isArray := value.([]any); isArray {
		for _, element := range list {
			m.applyToStruct(element, path, s, version)
		}
		return
	}
	object, isObject := value.(map[string]any)
	if !isObject {
		return // null
	}

	m.renameKeys(object, path)

	fields := map[string]*model.Field{}
	for _, f := range s.Fields {
		if !f.Versions.Empty() {
			fields[gogen.FieldName(f.Name)] = f
		}
	}
	unfilled := m.unfilled(object, path, fields, version)

	hasLostKey := false
	for _, key := range slices.Sorted(maps.Keys(object)) {
		name := gogen.FieldName(key)
		switch f := fields[name]; {
		case key == "UnknownTags" || key == "_unknownTaggedFields":
		case f == nil:
			delete(object, key)
			hasLostKey = true
			m.lost = append(m.lost, lostKey(path+"."+name, unfilled))
		case f.Type.Inner() != nil:
			m.applyToStruct(object[key], path+"."+name, f.Type.Inner(), version)
		}
	}

	// A rename loses no key if another field has taken the old name.
	for _, name := range unfilled {
		if !hasLostKey && isAlwaysEncoded(fields[name], version) {
			m.lost = append(m.lost, problem{
				item:      "JSON key " + path + "." + name + ": not stored",
				now:       "list it in renames_test.go, with its old key or with noOldKey",
				losesData: true,
			})
		}
	}
}

// unfilled returns the names of the fields that should have a key in object, and do not.
func (m *migration) unfilled(object map[string]any, path string, fields map[string]*model.Field, version int16) []string {
	var names []string
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		_, isStored := object[m.dialect.key(name)]
		isNew := slices.Contains(m.renames, rename{noOldKey, path + "." + name})
		if !isStored && !isNew && m.dialect.expects(fields[name], version) {
			names = append(names, name)
		}
	}
	return names
}

// renameKeys applies the renames for the struct at path. An object that has the new key is
// newer than the rename, so its old key, if any, belongs to another field.
func (m *migration) renameKeys(object map[string]any, path string) {
	for _, r := range m.renames {
		name, isInside := strings.CutPrefix(r.old, path+".")
		if !isInside {
			continue
		}

		oldKey, newKey := m.dialect.key(name), m.dialect.key(r.new)
		value, hasOld := object[oldKey]
		if _, hasNew := object[newKey]; hasOld && !hasNew {
			delete(object, oldKey)
			object[newKey] = value
			m.hasRenamed = true
		}
	}
}

// lostKey describes a stored key that no field has. It counts as renamed if its struct has unfilled fields.
func lostKey(path string, unfilled []string) problem {
	if len(unfilled) == 0 {
		return problem{item: "JSON key " + path + ": removed", now: "the schema has no such field"}
	}
	return problem{
		item:      "JSON key " + path + ": renamed",
		now:       fmt.Sprintf("probably %s; list both keys in renames_test.go", strings.Join(unfilled, " or ")),
		losesData: true,
	}
}
