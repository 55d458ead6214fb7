package compat

import (
	"path/filepath"
	"strings"
	"testing"
)

// Users write an override by copying a built-in template file. Each file of a release
// must work alone among the current templates, and so must all of them together.
// The templates of a06f0a0 need an upgrade step.
func TestTemplatesAsOverrides(t *testing.T) {
	forEachCommit(t, since("5f43642"), func(t *testing.T, r release, released *source) {
		templates, err := filepath.Glob(filepath.Join(released.dir, "templates", "*.tmpl"))
		if err != nil || len(templates) == 0 {
			t.Fatal("no templates", err)
		}

		dir := r.newModule(t, workingTree)
		addOverridingPackage(t, dir, "all", templates...)
		for _, path := range templates {
			addOverridingPackage(t, dir, strings.TrimSuffix(filepath.Base(path), ".go.tmpl"), path)
		}

		t.Logf("Users have copied the templates of %s. Restore the names and data that they use.", r)
		goCommand(t, dir, "generate", "./overridden/...")
		goCommand(t, dir, "test", "-vet=off", "./overridden/...")
	})
}

// addOverridingPackage adds a package that is generated, with tests, from the module's
// schemas and the given overrides.
func addOverridingPackage(t *testing.T, module, name string, overrides ...string) {
	const doc = "package wire\n\n//go:generate go tool kgen -schemas ../../schemas -templates templates -tests\n"
	dir := filepath.Join(module, "overridden", name)
	writeFile(t, filepath.Join(dir, "doc.go"), doc)
	for _, path := range overrides {
		writeFile(t, filepath.Join(dir, "templates", "override", filepath.Base(path)), readFile(t, path))
	}
}
