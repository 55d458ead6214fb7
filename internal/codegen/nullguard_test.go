package codegen

import (
	"bytes"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/internal/codegen/output"
	"github.com/kgen-go/kgen/internal/model/schemacheck"
	"github.com/kgen-go/kgen/internal/schema"
)

func TestWhichStructsGetMarshalJSONTo(t *testing.T) {
	const nullable = `{"name": "Data", "type": "bytes", "versions": "0+", "nullableVersions": "0+"}`

	for name, test := range map[string]struct {
		fields, userCode string
		want             bool
	}{
		"nullable_bytes":    {fields: nullable, want: true},
		"nullable_list":     {fields: `{"name": "Ids", "type": "[]int32", "versions": "0+", "nullableVersions": "0+"}`, want: true},
		"records":           {fields: `{"name": "Records", "type": "records", "versions": "0+"}`, want: true},
		"plain_bytes":       {fields: `{"name": "Data", "type": "bytes", "versions": "0+"}`},
		"nullable_string":   {fields: `{"name": "Text", "type": "string", "versions": "0+", "nullableVersions": "0+"}`},
		"only_nested":       {fields: `{"name": "Lid", "type": "Lid", "versions": "0+", "fields": [` + nullable + `]}`},
		"field_of_its_name": {fields: nullable + `, {"name": "MarshalJSONTo", "type": "bool", "versions": "0+"}`},
		"own_method":        {fields: nullable, userCode: "func (*Box) MarshalJSONTo() {}"},
		"own_MarshalJSON":   {fields: nullable, userCode: "func (Box) MarshalJSON() {}"},
		"own_MarshalText":   {fields: nullable, userCode: "func (Box) MarshalText() {}"},
		"own_UnmarshalJSON": {fields: nullable, userCode: "func (*Box) UnmarshalJSON() {}", want: true},
	} {
		t.Run(name, func(t *testing.T) {
			file, _ := schema.Parse("Box.json", "Box.json", []byte(`{
				"type": "data", "name": "Box", "validVersions": "0", "flexibleVersions": "0+", "fields": [`+test.fields+`]}`))
			set, _ := schemacheck.Build([]*schema.File{file}, schemacheck.Options{})
			user := []output.File{{Name: "mine.go", Content: []byte("package p\n" + test.userCode)}}

			files, diagnostics, err := Generate(set, Config{Package: "p", UserFiles: user})
			if err != nil || len(diagnostics) > 0 {
				t.Fatal(err, diagnostics)
			}

			hasMethod := func(f output.File) bool { return bytes.Contains(f.Content, []byte("(m *Box) MarshalJSONTo(")) }
			if got := slices.ContainsFunc(files, hasMethod); got != test.want {
				t.Errorf("Box has the method: %t, want %t", got, test.want)
			}
		})
	}
}
