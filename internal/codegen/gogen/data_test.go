package gogen

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/tools/txtar"

	"github.com/kgen-go/kgen/internal/testing/modeltest"
)

// An override can print its data with {{json .}}, so every key, its position and its value are
// released. The four templates here start a file, and all others receive a part of their data.
//
// The archive was recorded from release e5c9cfad, so -update does not rewrite it.
func TestTemplateDataAsJSON(t *testing.T) {
	archive, err := txtar.ParseFile("testdata/released/data.txtar")
	if err != nil {
		t.Fatal(err)
	}
	const override = `
{{define "header"}}package wire{{template "print" .}}{{end}}
{{define "message"}}{{template "print" .}}{{end}}
{{define "registry"}}{{template "print" .}}{{end}}
{{define "facts"}}package wire{{template "print" .}}{{end}}
{{define "print"}}
// {{json .}}
{{end}}`

	opts := Options{Package: "wire", Overrides: map[string]string{"json.tmpl": override}}
	files, diagnostics, err := Generate(modeltest.Set(t, archive), opts)
	if err != nil || len(diagnostics) > 0 {
		t.Fatal(err, diagnostics)
	}

	got, want := map[string]string{}, map[string]string{}
	for _, f := range files {
		got[f.Name] = string(f.Content)
	}
	for _, f := range archive.Files {
		if strings.HasSuffix(f.Name, ".go") {
			want[f.Name] = string(f.Data)
		}
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("template data (-released +got):\n%s", diff)
	}
}
