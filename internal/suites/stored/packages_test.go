package stored

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/tools/txtar"
)

// Each archive has the files of a module, and its comment has commands that must succeed there.
func TestStoredPackages(t *testing.T) {
	for _, name := range []string{"standalone", "onefile", "templatesonly"} {
		t.Run(name, func(t *testing.T) {
			archive, err := txtar.ParseFile(filepath.Join("testdata", "packages", name+".txtar"))
			check(t, err)
			dir := newModule(t)
			for _, f := range archive.Files {
				writeFile(t, filepath.Join(dir, f.Name), string(f.Data))
			}
			movePin(t, filepath.Join(dir, "internal", "kgen", "tool"))

			for line := range strings.Lines(string(archive.Comment)) {
				switch args := strings.Fields(line); {
				case len(args) == 0 || args[0] == "#":
				case args[0] == "kgen":
					if got := kgen(t, dir, line); got.code != 0 {
						t.Fatalf("%s%s%s\n%s", line, got.status(), got.stdout, restoreData)
					}
				default:
					check(t, run(dir, args[0], args[1:]...))
				}
			}
		})
	}
}

// movePin makes the nested module in dir, if there is one, select this kgen.
func movePin(t *testing.T, dir string) {
	t.Helper()
	if _, err := os.Stat(dir); err != nil {
		return
	}

	pinned := newModule(t)
	writeFile(t, filepath.Join(dir, "go.mod"), readFile(t, filepath.Join(pinned, "go.mod"))+"\ntool "+kgenPath+"/cmd/kgen\n")
	writeFile(t, filepath.Join(dir, "go.sum"), readFile(t, filepath.Join(pinned, "go.sum")))
}
