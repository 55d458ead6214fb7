package gomod

import (
	"io/fs"
	"os"
	"os/exec"
	"testing"
	"testing/fstest"
)

// In kgen's own clone, the command belongs to the main module, so the go command would stamp it.
func TestAddKgenWhereGitCannotReadTheClone(t *testing.T) {
	if _, err := exec.LookPath("go"); err != nil {
		t.Skip("needs the go command")
	}
	t.Setenv("GOFLAGS", "-buildvcs=auto")
	t.Setenv("GOWORK", "off")
	t.Setenv("GOPROXY", "off")

	for name, goSum := range map[string]string{
		"tidy":   "",
		"untidy": "example.com/unused v1.0.0/go.mod h1:47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU=\n",
	} {
		t.Run(name, func(t *testing.T) {
			clone := t.TempDir()
			err := os.CopyFS(clone, fstest.MapFS{
				".git":             {Mode: fs.ModeDir},
				"go.mod":           {Data: []byte("module " + KgenModule + "\n\ngo 1.24.0\n")},
				"go.sum":           {Data: []byte(goSum)},
				"cmd/kgen/main.go": {Data: []byte("package main\n\nfunc main() {}\n")},
			})
			if err != nil {
				t.Fatal(err)
			}
			edit, err := (&Module{Dir: clone}).Edit(t.Context())
			if err != nil {
				t.Fatal(err)
			}

			if err := edit.AddKgen(t.Context()); err != nil {
				t.Error(err)
			}
		})
	}
}
