package compat

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/kgen-go/kgen/internal/compare"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/schema"
	"github.com/kgen-go/kgen/schemas"
)

// Stored messages lack many fields, so only the schemas themselves can guard this rule. It
// binds kgen's releases, but not a fork that edits schemas/, so make test skips it.
func TestReleasedSchemasKeepTheirFacts(t *testing.T) {
	forEachCommit(t, since("ce648957"), func(t *testing.T, r release, released *source) {
		changes := changedFacts(t, os.DirFS(filepath.Join(released.dir, "schemas")), schemas.FS())

		if len(changes) > 0 {
			t.Errorf("the built-in schemas differ from those of %s:\n\t%s\n"+
				"Only their descriptions may change, and no upgrade step excuses more. "+
				`See "A Kafka release" in internal/README.md.`, r, strings.Join(changes, "\n\t"))
		}
	})
}

// changedFacts describes how each set in released differs in current, as kgen compare does.
func changedFacts(t *testing.T, released, current fs.FS) []string {
	t.Helper()
	entries, err := fs.ReadDir(released, ".")
	check(t, err)

	var changes []string
	for _, entry := range entries {
		if !entry.IsDir() {
			continue
		}
		name := entry.Name()
		for _, d := range compare.Sets(loadSet(t, released, name), loadSet(t, current, name)) {
			changes = append(changes, fmt.Sprintf("schemas/%s: %s: %s", name, d.Subject(), d.Text()))
		}
	}
	return changes
}

func loadSet(t *testing.T, sets fs.FS, name string) *model.Set {
	t.Helper()
	files, diagnostics, err := schema.Load([]string{schema.EmbeddedPrefix + name}, sets)
	check(t, err)
	if schema.HasErrors(diagnostics) {
		t.Fatal(diagnostics)
	}

	set, diagnostics := model.Build(files, model.Options{})
	if schema.HasErrors(diagnostics) {
		t.Fatal(diagnostics)
	}
	return set
}

func TestOnlyDescriptionsAreNotFacts(t *testing.T) {
	const job = `{"type": "data", "name": "Job", "validVersions": "0-1", "flexibleVersions": "none", "fields": [
		{"name": "Tries", "type": "int8", "versions": "0+", "default": "3", "about": "Text."}]}`
	sets := func(text string) fs.FS { return fstest.MapFS{"jobs/Job.json": {Data: []byte(text)}} }

	for name, test := range map[string]struct{ from, to, want string }{
		"description": {"Text.", "Other text.", ""},
		"name":        {"Tries", "Attempts", "schemas/jobs: Job.Attempts: name Attempts, was Tries"},
		"version":     {"0-1", "0-2", "schemas/jobs: Job: valid versions 0-2, was 0-1"},
		"default":     {`"3"`, `"4"`, "schemas/jobs: Job.Tries: default 4, was 3"},
	} {
		t.Run(name, func(t *testing.T) {
			changes := changedFacts(t, sets(job), sets(strings.Replace(job, test.from, test.to, 1)))

			if got := strings.Join(changes, "\n"); got != test.want {
				t.Errorf("changedFacts() = %q, want %q", got, test.want)
			}
		})
	}
}
