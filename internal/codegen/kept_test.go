package codegen

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/codegen/output"
)

func TestKeptFilesMustCompile(t *testing.T) {
	file := func(name, pkg, declaration string) output.File {
		text := fmt.Sprintf("package %s\n\nimport \"github.com/kgen-go/kgen/kwire/codec\"\n\n%s\n", pkg, declaration)
		return output.File{Name: name, Content: []byte(text)}
	}
	registry := func(pkg string, generation int) output.File {
		return file("registry.go", pkg, fmt.Sprint("const _ = codec.Generation", generation))
	}
	note := file("note.go", "wire", "type Note struct{}")
	standaloneNote := output.File{
		Name:    "note.go",
		Content: []byte("package wire\n\nimport \"example.com/app/internal/kgen/kwire/codec\"\n"),
	}
	names := output.File{Name: "names.go", Content: []byte("package wire\n")}

	for name, test := range map[string]struct {
		old  []output.File
		pkg  string
		want string
	}{
		"supported":     {old: []output.File{registry("wire", oldestGeneration), note}, pkg: "wire"},
		"without_codec": {old: []output.File{registry("wire", oldestGeneration-1), names}, pkg: "wire"},
		"unsupported": {
			old:  []output.File{registry("wire", oldestGeneration-1), note, names},
			pkg:  "wire",
			want: "would keep note.go, which would not compile with this version of kgen",
		},
		"renamed": {
			old:  []output.File{registry("wire", oldestGeneration), note},
			pkg:  "other",
			want: "would keep note.go, which would not be in package other",
		},
		"other_runtime": {
			old:  []output.File{registry("wire", oldestGeneration), standaloneNote},
			pkg:  "wire",
			want: "would keep note.go, which would not import github.com/kgen-go/kgen/kwire;",
		},
	} {
		t.Run(name, func(t *testing.T) {
			files := []output.File{registry(test.pkg, oldestGeneration+1)}

			err := ParseKept("wire", test.old, files).Check(files)

			if (err == nil) != (test.want == "") || !strings.Contains(fmt.Sprint(err), test.want) {
				t.Errorf("Check() = %v, want %q", err, test.want)
			}
		})
	}
}

func TestOldestGenerationIsThatOfTheRuntime(t *testing.T) {
	source, err := os.ReadFile("../../kwire/codec/registry.go")
	if err != nil {
		t.Fatal(err)
	}

	got := regexp.MustCompile(`Generation\d+ =`).Find(source)

	if want := fmt.Sprint("Generation", oldestGeneration, " ="); string(got) != want {
		t.Errorf("the first constant of package codec is %q, want %q; update oldestGeneration", got, want)
	}
}
