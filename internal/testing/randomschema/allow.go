package randomschema

import (
	"bytes"
	"slices"

	"github.com/kgen-go/kgen/internal/model/schemacheck"
	"github.com/kgen-go/kgen/internal/schema"
)

// allowNestedEmptyStructs adds a comment to each field that violates the rule nested-empty-struct.
// Kafka accepts such a field, and so can kgen, so its codec needs testing too.
func allowNestedEmptyStructs(text []byte) []byte {
	const rule = "nested-empty-struct"
	file, _ := schema.Parse("random.json", "random.json", text)
	if file == nil {
		return text
	}
	_, diagnostics := schemacheck.Build([]*schema.File{file}, schemacheck.Options{})

	lines := slices.Collect(bytes.Lines(text))
	for _, d := range diagnostics {
		if d.Rule == rule {
			line := &lines[d.Pos.Line-1]
			*line = bytes.Replace(*line, []byte(`"name":`), []byte(`/* kgen:allow `+rule+` for the test */ "name":`), 1)
		}
	}
	return slices.Concat(lines...)
}
