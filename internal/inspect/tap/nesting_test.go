package tap

import (
	"testing"

	"github.com/kgen-go/kgen/internal/model"
)

// A search that follows each of the 2^60 paths through the common structs never gets to the host.
func TestHostAfterNestedCommonStructs(t *testing.T) {
	field := func(name string, typ model.Type) *model.Field {
		return &model.Field{Name: name, Type: typ, Versions: model.Versions{Low: 0, High: 0}}
	}

	s := &model.Struct{}
	for range 60 {
		inner := model.Type{Kind: model.StructKind, Struct: s}
		s = &model.Struct{Fields: []*model.Field{field("A", inner), field("B", inner)}}
	}
	s.Fields = append(s.Fields, field("Host", model.Type{Kind: model.String}))

	if !hasHostField(s, 0, map[*model.Struct]bool{}) {
		t.Error("hasHostField() = false, want true")
	}
}
