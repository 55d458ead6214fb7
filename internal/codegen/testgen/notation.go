package testgen

import (
	"encoding/hex"
	"encoding/json"
	"fmt"

	"github.com/kgen-go/kgen/internal/codegen/gotype"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/value"
)

// notation returns s in the notation that kgenValue, in the template, describes. As data, the
// expected values cost no compile time, and do not depend on the Go types that overrides choose.
func notation(s *value.Struct) string {
	b, _ := json.Marshal(plainStruct(s)) // it has only maps, slices, strings and nil
	return string(b)
}

func plainStruct(s *value.Struct) map[string]any {
	fields := map[string]any{}
	for i, f := range s.Type.Fields {
		if f.Versions.Empty() {
			continue
		}
		if v := plainField(f, s.Fields[i]); !isZero(f, v) {
			fields[gotype.FieldName(f.Name)] = v
		}
	}
	if len(s.Unknown) > 0 {
		fields["UnknownTags"] = fmt.Sprintf("%d %s", s.Unknown[0].Number, s.Unknown[0].Data)
	}
	return fields
}

// plainField returns nil for a value that Go represents by nil or a null string.
func plainField(f *model.Field, v any) any {
	if gotype.IsPointer(f) && !f.IsNullable() && value.IsDefault(f, v) {
		return nil
	}
	return plain(v)
}

// isZero reports whether v, a result of plainField, can be omitted, because it stands for Go's zero value and is not null.
func isZero(f *model.Field, v any) bool {
	list, isList := v.([]any)
	switch {
	case f.IsNullable():
		return false
	case v == nil:
		return true
	case f.Type.Kind == model.Records: // the default is nil, so an empty slice makes Encode write a tag that holds it
		return false
	case isList:
		return len(list) == 0
	case f.Type.Kind == model.String || f.Type.Kind == model.Bytes:
		return v == ""
	}
	return v == "0" || v == "false" || v == plain(value.UUID{})
}

func plain(v any) any {
	switch v := v.(type) {
	case nil:
		return nil
	case *value.Struct:
		return plainStruct(v)
	case []any:
		list := []any{}
		for _, element := range v {
			list = append(list, plain(element))
		}
		return list
	case value.UUID:
		return hex.EncodeToString(v[:])
	case []byte:
		return string(v)
	}
	return fmt.Sprint(v)
}
