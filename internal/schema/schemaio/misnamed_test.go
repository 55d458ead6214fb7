package schemaio

import (
	"os"
	"path/filepath"
	"regexp"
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
		"backup":                  {"s/B.json.bak", aSchema, false},
		"backup with a tilde":     {"s/B.jsonc~", aSchema, false},
		"left by a merge":         {"s/B.json.orig", aSchema, false},
		"hidden":                  {"s/.B.jsonc", aSchema, false},
		"other JSON":              {"s/tsconfig.jsonc", `{"strict": true}`, false},
		"text that quotes schema": {"s/README.txt", aSchema, false},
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
		"base/A.json":  aSchema,
		"fork/B.jsonc": aSchema, // for the overlay s/B.jsonc to replace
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
		sources, overlays []string
		want              string
	}{
		"overlay":                    {[]string{"base"}, []string{"s"}, skipping("s/B.jsonc, s/C.json.txt")},
		"both source and overlay":    {[]string{"s"}, []string{"s"}, skipping("s/B.jsonc, s/C.json.txt")},
		"also named as a source":     {[]string{"s", "s/B.jsonc"}, nil, skipping("s/C.json.txt")},
		"also named as an overlay":   {[]string{"base", "fork/B.jsonc"}, []string{"s", "s/B.jsonc"}, skipping("s/C.json.txt")},
		"source in an overlay":       {[]string{"base", "s/B.jsonc"}, []string{"s"}, skipping("s/C.json.txt")},
		"pattern has a note already": {[]string{"s/*"}, nil, skipping("s/C.json.txt")},
		"pattern and the file":       {[]string{"s/*", "./s/C.json.txt"}, nil, ""},
		"pattern does not match it":  {[]string{"s/*.json"}, nil, ""},
		"long list":                  {[]string{"many"}, nil, skipping(first20 + "...")},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := loadAll(t, test.sources...).Overlay(loadAll(t, test.overlays...))
			if err != nil {
				t.Fatal(err)
			}

			if note := got.MisnamedNote(); note != test.want {
				t.Errorf("MisnamedNote() = %q, want %q", note, test.want)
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
