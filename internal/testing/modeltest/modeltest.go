// Package modeltest builds checked messages from the text of schemas, for tests of the generator.
package modeltest

import (
	"strings"
	"testing"

	"golang.org/x/tools/txtar"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/schemacheck"
	"github.com/kgen-go/kgen/internal/schema"
)

// Set returns the messages in the .json files of an archive. It ends the test if they have errors.
func Set(t testing.TB, archive *txtar.Archive) *model.Set {
	t.Helper()
	var files []*schema.File
	for _, f := range archive.Files {
		if !strings.HasSuffix(f.Name, ".json") {
			continue
		}
		file, diagnostics := schema.Parse(f.Name, f.Name, f.Data)
		if len(diagnostics) > 0 {
			t.Fatal(diagnostics)
		}
		files = append(files, file)
	}
	set, diagnostics := schemacheck.Build(files, schemacheck.Options{})
	if schema.HasErrors(diagnostics) {
		t.Fatal(diagnostics)
	}
	return set
}

// Message is like [Set] for a single schema, which must define the named message.
func Message(t testing.TB, name, text string) *model.Message {
	t.Helper()
	file := txtar.File{Name: name + ".json", Data: []byte(text)}
	return Set(t, &txtar.Archive{Files: []txtar.File{file}}).Messages[0]
}
