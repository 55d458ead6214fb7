package gogen

import (
	"maps"
	"slices"
	"testing"
	"text/template"
)

// UseTemplates makes the generator use other texts in place of the built-in templates, until the test ends.
// The test must not be parallel.
func UseTemplates(t *testing.T, texts map[string]string) {
	other := template.New("").Funcs(TemplateFuncs).Option("missingkey=error")
	for _, name := range slices.Sorted(maps.Keys(texts)) {
		if _, err := other.New(name).Parse(texts[name]); err != nil {
			t.Fatal(err)
		}
	}

	original := builtIn
	builtIn = func() *template.Template { return other }
	t.Cleanup(func() { builtIn = original })
}
