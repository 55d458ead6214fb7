package schemaio

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func skipping(names string) string {
	return "skipping " + names + "; to use a schema, end its name in .json"
}

func TestDirectoryNamesMisnamedSchema(t *testing.T) {
	for name, test := range map[string]struct {
		file, text string // beside s/A.json
		wantNote   bool
	}{
		"jsonc":                   {"s/B.jsonc", aSchema, true},
		"json5":                   {"s/B.json5", aSchema, true},
		"saved as text":           {"s/B.json.txt", aSchema, true},
		"in capitals and UTF-16":  {"s/B.JSON.TXT", inUTF16(aSchema), true},
		"with a syntax error":     {"s/B.jsonc", `{"validVersions" "0"`, true},
		"jsonc beside json":       {"s/A.jsonc", aSchema, false},
		"text beside json":        {"s/A.json.txt", aSchema, false},
		"backup":                  {"s/A.json.bak", aSchema, false},
		"backup with a tilde":     {"s/A.jsonc~", aSchema, false},
		"left by a merge":         {"s/A.json.orig", aSchema, false},
		"any extension":           {"s/B.txt", "// A comment.\n/* Another. */" + aSchema, true},
		"disabled":                {"s/B.json.bak", aSchema, true},
		"saved by an editor":      {"s/#A.json#", aSchema, false},
		"Go source":               {"s/b.go", "// {\npackage b\nvar s = `" + aSchema + "`", false},
		"hidden":                  {"s/.B.jsonc", aSchema, false},
		"other JSON":              {"s/tsconfig.jsonc", `{"strict": true}`, false},
		"text that quotes schema": {"s/README.txt", "Write:\n" + aSchema, false},
		"directory":               {"s/old.jsonc/B.json", aSchema, false},
	} {
		t.Run(name, func(t *testing.T) {
			writeFiles(t, map[string]string{"s/A.json": aSchema, test.file: test.text})
			want := ""
			if test.wantNote {
				want = skipping(test.file)
			}

			got := loadAll(t, "s")

			if diff := cmp.Diff([]string{"s/A.json"}, paths(got.Files)); diff != "" {
				t.Errorf("files differ (-want +got):\n%s", diff)
			}
			if note := got.MisnamedNote(); note != want {
				t.Errorf("MisnamedNote() = %q, want %q", note, want)
			}
		})
	}
}

func TestMisnamedNoteCoversAllSources(t *testing.T) {
	files := map[string]string{
		"s/A.json":     aSchema,
		"s/B.jsonc":    aSchema,
		"s/C.json.txt": aSchema,
		"many/A.json":  aSchema,
	}
	for _, c := range "bcdefghijklmnopqrstuv" {
		files["many/"+string(c)+".jsonc"] = aSchema
	}
	writeFiles(t, files)
	first20 := regexp.MustCompile(".").ReplaceAllString("bcdefghijklmnopqrstu", "many/$0.jsonc, ")

	for name, test := range map[string]struct {
		sources []string
		want    string
	}{
		"also named as a source":     {[]string{"s", "s/B.jsonc"}, skipping("s/C.json.txt")},
		"pattern has a note already": {[]string{"s/*"}, skipping("s/C.json.txt")},
		"pattern and the file":       {[]string{"s/*", "./s/C.json.txt"}, ""},
		"pattern does not match it":  {[]string{"s/*.json"}, ""},
		"long list":                  {[]string{"many"}, skipping(first20 + "...")},
	} {
		t.Run(name, func(t *testing.T) {
			got := loadAll(t, test.sources...)

			if note := got.MisnamedNote(); note != test.want {
				t.Errorf("MisnamedNote() = %q, want %q", note, test.want)
			}
		})
	}
}

func TestMisnamedOverlayIsAnError(t *testing.T) {
	writeFiles(t, map[string]string{
		"base/A.json":  aSchema,
		"base/B.jsonc": aSchema,
		"s/A.json":     aSchema,
		"s/B.jsonc":    aSchema,
	})

	for name, test := range map[string]struct {
		sources, overlays []string
		fails             bool
	}{
		"directory":                {[]string{"base"}, []string{"s"}, true},
		"pattern":                  {[]string{"base"}, []string{"s/*"}, true},
		"both source and overlay":  {[]string{"s"}, []string{"s"}, true},
		"also named as an overlay": {[]string{"base", "base/B.jsonc"}, []string{"s", "s/B.jsonc"}, false},
		"also named as a source":   {[]string{"base", "s/B.jsonc"}, []string{"s"}, false},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := loadAll(t, test.sources...).Overlay(loadAll(t, test.overlays...))

			if (err != nil) != test.fails || (test.fails && !strings.HasPrefix(err.Error(), "overlay s/B.jsonc would be skipped")) {
				t.Errorf("error = %v, want one about s/B.jsonc: %v", err, test.fails)
			}
		})
	}
}

// A partial clone may lack the object of a file that no source selects.
func TestRevisionDoesNotReadMisnamedSchema(t *testing.T) {
	writeFiles(t, map[string]string{"s/A.json": aSchema, "s/B.jsonc": aSchema + "\n"})
	commit(t)
	id := runGit(t, "rev-parse", "v1:s/B.jsonc")
	if err := os.Remove(filepath.Join(".git", "objects", id[:2], id[2:])); err != nil {
		t.Fatal(err)
	}

	checkLoad(t, "v1:s", "v1:s/A.json")
}
