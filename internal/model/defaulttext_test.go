package model

import (
	"math"
	"testing"
)

func TestDefaultText(t *testing.T) {
	for name, test := range map[string]struct {
		kind     Kind
		nullable bool
		value    Default
		want     string
	}{
		"zero":                  {kind: Int32},
		"integer":               {kind: Int32, value: Default{Int: -1}, want: "-1"},
		"false":                 {kind: Bool},
		"true":                  {kind: Bool, value: Default{Bool: true}, want: "true"},
		"float zero":            {kind: Float64},
		"negative zero":         {kind: Float64, value: Default{Float: math.Copysign(0, -1)}, want: "-0"},
		"NaN":                   {kind: Float64, value: Default{Float: math.NaN()}, want: "NaN"},
		"zero UUID":             {kind: UUID},
		"UUID":                  {kind: UUID, value: Default{UUID: [16]byte{15: 1}}, want: "AAAAAAAAAAAAAAAAAAAAAQ"},
		"empty string":          {kind: String},
		"string":                {kind: String, value: Default{String: "a\n"}, want: `"a\n"`},
		"empty instead of null": {kind: String, nullable: true, want: `""`},
		"null":                  {kind: String, nullable: true, value: Default{Null: true}, want: "null"},
		"array":                 {kind: Array},
		"nullable array":        {kind: Array, nullable: true, want: "empty"},
		"records never null":    {kind: Records, value: Default{Null: true}},
		"nullable struct":       {kind: StructKind, nullable: true},
	} {
		t.Run(name, func(t *testing.T) {
			f := &Field{Type: Type{Kind: test.kind}, Nullable: None, Default: test.value}
			if test.nullable {
				f.Nullable = Versions{High: MaxVersion}
			}

			if got := f.DefaultText(); got != test.want {
				t.Errorf("DefaultText() = %q, want %q", got, test.want)
			}
		})
	}
}
