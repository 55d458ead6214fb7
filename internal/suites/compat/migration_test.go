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

// expects reports whether a message that was stored in the given version should have a key for f.
func (d dialect) expects(f *model.Field, version int16) bool {
	if d == kafkaJSON {
		return f.Versions.Contains(version) && !f.Tagged.Contains(version)
	}
	return f.Versions.Low <= version // a later version may be newer than the data
}

// A migration edits parsed messages in place, and records what it did.
type migration struct {
	renames []rename
	dialect dialect

	hasRenamed bool
	lost       []problem // one for each key that it deleted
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
	var unfilled []string
	for _, f := range s.Fields {
		if f.Versions.Empty() {
			continue
		}
		name := gogen.FieldName(f.Name)
		fields[name] = f
		if _, isStored := object[m.dialect.key(name)]; !isStored && m.dialect.expects(f, version) {
			unfilled = append(unfilled, name)
		}
	}

	for _, key := range slices.Sorted(maps.Keys(object)) {
		name := gogen.FieldName(key)
		switch f := fields[name]; {
		case key == "UnknownTags":
		case f == nil:
			delete(object, key)
			m.lost = append(m.lost, m.lostKey(path+"."+name, unfilled))
		case f.Type.Inner() != nil:
			m.applyToStruct(object[key], path+"."+name, f.Type.Inner(), version)
		}
	}
}

// renameKeys applies the renames for the struct at path. An object that has the new key is
// newer than the rename, so its old key, if any, belongs to another field.
func (m *migration) renameKeys(object map[string]any, path string) {
	for _, r := range m.renames {
		name, isInside := strings.CutPrefix(r.old, path+".")
		if !isInside || r.new == noSuccessor {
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

// lostKey describes a stored key that no field has. It counts as renamed if its struct has
// unfilled fields, which are those that should have a key and do not.
func (m *migration) lostKey(path string, unfilled []string) problem {
	if len(unfilled) == 0 || slices.Contains(m.renames, rename{path, noSuccessor}) {
		return problem{item: "JSON key " + path + ": removed", now: "the schema has no such field"}
	}
	return problem{
		item:      "JSON key " + path + ": renamed",
		now:       fmt.Sprintf("probably %s; list both keys in renames_test.go", strings.Join(unfilled, " or ")),
		losesData: true,
	}
}
