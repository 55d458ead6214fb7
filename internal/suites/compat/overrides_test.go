package compat

import (
	"errors"
	"fmt"
	"io/fs"
	"strings"
	"testing"

	"golang.org/x/tools/txtar"
)

// Users write an override by copying a built-in template file. Each file of a release
// must work alone among the current templates, and so must all of them together.
func TestTemplatesAsOverrides(t *testing.T) {
	if testing.Short() {
		t.Skip("starts the go command")
	}
	expectNone(t, func(r Release) ([]Problem, error) {
		templates, err := txtar.ParseFile(r.path(templatesFile))
		if errors.Is(err, fs.ErrNotExist) {
			return nil, nil // see "Breaks" for the templates of a06f0a0
		}
		if err != nil {
			return nil, err
		}
		packages := &txtar.Archive{Files: overridingPackage("all", templates.Files...)}
		for _, f := range templates.Files {
			packages.Files = append(packages.Files, overridingPackage(strings.TrimSuffix(f.Name, ".go.tmpl"), f)...)
		}
		dir := t.TempDir()
		if err := errors.Join(r.unpack(dir), unpack(packages, dir, r.tree.root)); err != nil {
			return nil, err
		}
		for _, verb := range []string{"generate", "test"} {
			if err := goCommand(dir, verb, "./overridden/..."); err != nil {
				return nil, fmt.Errorf("the templates no longer work as overrides: %w", err)
			}
		}
		return nil, nil
	})
}

// overridingPackage returns the source of a package that is generated, with tests, from
// the record's schemas and the given overrides.
func overridingPackage(name string, overrides ...txtar.File) []txtar.File {
	const doc = "package wire\n\n//go:generate go tool kgen -schemas ../../schemas -templates templates -tests\n"
	dir := "overridden/" + name
	files := []txtar.File{{Name: dir + "/doc.go", Data: []byte(doc)}}
	for _, f := range overrides {
		files = append(files, txtar.File{Name: dir + "/templates/override/" + f.Name, Data: f.Data})
	}
	return files
}
