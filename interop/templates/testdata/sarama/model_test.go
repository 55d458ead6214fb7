package sarama

import (
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
)

// These types are the part of "kgen model" that tells which values a vector omits.
type (
	message struct {
		Name, Type           string
		Key, Lowest, Highest int16
		Body                 structure
		Structs              []structure
	}
	structure struct {
		Name   string
		Fields []field
	}
	field struct {
		Name, Type, Struct, Default string
		Versions, Nullable, Tagged  string
		Array                       bool
	}
)

// readModel returns the requests and responses in the output of "kgen model".
func readModel(t *testing.T, path string) []*message {
	text, err := os.ReadFile(path)
	must(t, err)
	var model struct{ Messages []*message }
	must(t, json.Unmarshal(text, &model))

	messages := slices.DeleteFunc(model.Messages, func(m *message) bool { return m.Type == "header" })
	if len(messages) == 0 {
		t.Fatalf("%s has no messages", path)
	}
	return messages
}

func (m *message) structNamed(name string) structure {
	i := slices.IndexFunc(m.Structs, func(s structure) bool { return s.Name == name })
	return m.Structs[i]
}

func (f field) isNullable() bool { return f.Nullable != "none" }

// isIn reports whether a version has the field.
func (f field) isIn(version int16) bool {
	var lowest, highest int16
	n, _ := fmt.Sscanf(f.Versions, "%d-%d", &lowest, &highest)
	switch {
	case n == 2:
		return lowest <= version && version <= highest
	case strings.HasSuffix(f.Versions, "+"):
		return lowest <= version
	}
	return version == lowest
}

// valueIfOmitted returns the value of a field that a vector omits, in the notation of vectors.
func (f field) valueIfOmitted(version int16) any {
	switch {
	case f.isNullable() && !f.isIn(version):
		return nil // the one intended difference: Kafka's default may be "" or an empty array
	case f.isNullable() && f.Default == "null":
		return nil
	case f.Array:
		return []any{}
	case f.Struct != "" && f.Tagged != "none":
		return nil // the pointer for an absent tag
	case f.Struct != "":
		return map[string]any{}
	case f.Type == "records":
		return ""
	case f.Type == "uuid":
		return Uuid{}.String()
	}
	return f.Default
}
