package report

import (
	"fmt"
	"testing"

	"github.com/kgen-go/kgen/internal/compare/upgrade"
	"github.com/kgen-go/kgen/internal/model/schemacheck"
	"github.com/kgen-go/kgen/internal/schema"
)

// request returns the schema of a request. more has further keys and the fields.
func request(name string, key int, versions, more string) string {
	return fmt.Sprintf(`{"apiKey": %d, "type": "request", "listeners": ["broker"], "name": "%sRequest", `+
		`"validVersions": "%s", "flexibleVersions": "none", %s}`,
		key, name, versions, more)
}

func response(name string, key int, versions, fields string) string {
	return fmt.Sprintf(`{"apiKey": %d, "type": "response", "name": "%sResponse", `+
		`"validVersions": "%s", "flexibleVersions": "none", "fields": [%s]}`,
		key, name, versions, fields)
}

func packageOf(t *testing.T, schemas ...string) *upgrade.Package {
	t.Helper()
	var files []*schema.File
	for i, text := range schemas {
		file, diagnostics := schema.Parse(fmt.Sprint(i, ".json"), fmt.Sprint(i, ".json"), []byte(text))
		if schema.HasErrors(diagnostics) {
			t.Fatal(diagnostics)
		}
		files = append(files, file)
	}

	// A case may change only one of a pair, and a random one may have an empty struct.
	accept := schemacheck.Accept{Rules: []string{schemacheck.RulePairVersions, "nested-empty-struct"}}
	set, diagnostics := schemacheck.Build(files, schemacheck.Options{Partial: true, Accept: accept})
	if schema.HasErrors(diagnostics) {
		t.Fatal(diagnostics)
	}
	return upgrade.Declared(set)
}

func reportOn(from, to *upgrade.Package, opts Options) *Report {
	return New(from, to, upgrade.Compare(from, to), opts)
}

// linesOf returns the paragraphs of a section, each followed by its indented items.
func linesOf(s Section) []string {
	var lines []string
	for _, p := range s.Paragraphs {
		lines = append(lines, p.Text.String())
		for _, item := range p.Items {
			lines = append(lines, "  "+item.String())
		}
	}
	return lines
}
