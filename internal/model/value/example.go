package value

import (
	"strings"

	"github.com/kgen-go/kgen/internal/model"
)

// Example returns an example of m that contains every field of the version, like
// [Smallest]. Its values are plausible and distinct, so that readers can find
// each of them in the bytes.
func Example(m *model.Message, version int16) *Struct {
	e := &exampleBuilder{version: version}
	return e.structure(Smallest(m, version))
}

type exampleBuilder struct {
	version int16
	count   int64 // number of integers so far
}

func (e *exampleBuilder) structure(s *Struct) *Struct {
	for i, f := range s.Type.Fields {
		if f.Versions.Contains(e.version) {
			s.Fields[i] = e.value(f, s.Fields[i])
		}
	}
	return s
}

// value replaces v, a value of [Smallest]. Records stay empty.
func (e *exampleBuilder) value(f *model.Field, v any) any {
	switch v := v.(type) {
	case bool:
		return true
	case int64:
		return e.integer(f)
	case float64:
		return 0.5
	case string:
		return exampleText(f)
	case UUID:
		return UUID{0x10, 0x11, 0x12, 0x13, 0x14, 0x15, 0x16, 0x17, 0x18, 0x19, 0x1a, 0x1b, 0x1c, 0x1d, 0x1e, 0x1f}
	case []any:
		return []any{e.value(f, v[0])}
	case *Struct:
		return e.structure(v)
	}
	return v
}

func (e *exampleBuilder) integer(f *model.Field) int64 {
	switch {
	case f.Name == "Version":
		return int64(e.version) // some messages begin with their own version
	case strings.HasSuffix(f.Name, "ErrorCode"):
		return 0
	case f.Type.Kind == model.Int8 || f.Name == "Acks":
		return 1 // in most of these fields, few values have a meaning
	case strings.HasSuffix(f.Name, "Ms") && f.Type.Kind != model.Int16:
		return 30000
	}
	e.count = e.count%99 + 1 // fits all integer types
	return e.count
}

// exampleText returns the value of a string field: an example of its entity, or
// else the name of the field.
func exampleText(f *model.Field) string {
	switch f.EntityType {
	case "topicName":
		return "orders"
	case "groupId":
		return "billing"
	case "transactionalId":
		return "payments"
	}
	return jsonName(f.Name)
}
