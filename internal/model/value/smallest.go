package value

import (
	"encoding/hex"

	"github.com/kgen-go/kgen/internal/model"
)

// Smallest returns the smallest example of m that contains every field of the
// version, including tagged fields. Numbers are 0, strings and bytes are empty,
// arrays have one element, and records contain one empty batch. Fields that the
// version does not have get their default.
func Smallest(m *model.Message, version int16) *Struct {
	return smallestStruct(m.Body, version)
}

func smallestStruct(t *model.Struct, version int16) *Struct {
	s := New(t)
	for i, f := range t.Fields {
		if f.Versions.Contains(version) {
			s.Fields[i] = smallest(f.Type, version)
		}
	}
	return s
}

func smallest(t model.Type, version int16) any {
	switch t.Kind {
	case model.Bool:
		return false
	case model.Float64:
		return 0.0
	case model.UUID:
		return UUID{}
	case model.String:
		return ""
	case model.Bytes:
		return []byte{}
	case model.Records:
		return emptyBatch()
	case model.StructKind:
		return smallestStruct(t.Struct, version)
	case model.Array:
		return []any{smallest(*t.Elem, version)}
	}
	return int64(0)
}

// emptyBatch returns a record batch without records. It has 61 bytes. They are spelled out,
// because package records would link the compression libraries into the generator.
func emptyBatch() []byte {
	batch, _ := hex.DecodeString("0000000000000000" + // base offset
		"00000031" + // length
		"00000000" + // leader epoch
		"02" + // magic
		"595fb7dd") // checksum of the remaining fields, which are all 0
	return append(batch, make([]byte, 40)...)
}
