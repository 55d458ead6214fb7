package compat

import (
	"archive/zip"
	"bytes"
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
)

// Apidiff knows more kinds of breaking changes than [Release.CheckAPI], but it has to be
// downloaded and needs the git history. So only make lint runs these tests.
var apidiff = flag.String("apidiff", "", "run the apidiff command at this `package@version`")

func TestAPIDiff(t *testing.T) {
	if *apidiff == "" {
		t.Skip("make lint runs apidiff")
	}
	tree, err := workingTree()
	if err != nil {
		t.Fatal(err)
	}
	now := exportAPI(t, tree.root)
	expectNone(t, func(r Release) (problems []Problem, _ error) {
		t.Run(r.Name, func(t *testing.T) {
			for _, line := range incompatible(t, exportAPI(t, checkOut(t, r)), now) {
				problems = append(problems, Problem{line, "incompatible, according to apidiff", restoreName})
			}
		})
		return problems, nil
	})
}

// These changes break programs but leave every line of api.txt in place.
func TestAPIDiffFindsSubtleBreaks(t *testing.T) {
	if *apidiff == "" {
		t.Skip("make lint runs apidiff")
	}
	changes := map[string][2]string{
		"alias":      {"type K = int16", "type K int16"},
		"unexported": {"type t int; func (t) M() {}; func F() t { return 0 }", "type t int; func F() t { return 0 }"},
		"implements": {"type I interface{ m() }; type T int; func (T) m() {}", "type I interface{ m() }; type T int"},
		"imported":   {`import "math/rand"; func F(rand.Rand) {}`, `import "math/rand/v2"; func F(rand.Rand) {}`},
		"embedded":   {"type E struct{ A int }; type T struct{ A int }", "type E struct{ A int }; type T struct{ E }"},
		"compatible": {"func F[T any](T) {}", "func F[E any](E) {}; func G() {}"},
	}
	var exported [2]string
	for i := range exported {
		module := fstest.MapFS{"go.mod": {Data: []byte("module " + modulePath + "\n\ngo 1.24\n")}}
		for name, source := range changes {
			module[name+"/p.go"] = &fstest.MapFile{Data: []byte("package p; " + source[i])}
		}
		dir := t.TempDir()
		if err := os.CopyFS(dir, module); err != nil {
			t.Fatal(err)
		}
		exported[i] = exportAPI(t, dir)
	}
	report := strings.Join(incompatible(t, exported[0], exported[1]), "\n")
	for name := range changes {
		if got, want := strings.Contains(report, "/"+name+"."), name != "compatible"; got != want {
			t.Errorf("package %s reported = %v, want %v:\n%s", name, got, want, report)
		}
	}
}

// checkOut returns a directory with the source of a release.
func checkOut(t *testing.T, r Release) string {
	if err := exec.Command("git", "cat-file", "-e", r.Name+"^{commit}").Run(); err != nil {
		t.Skipf("this clone lacks %s: it is shallow, or the release is not tagged yet", r.Name)
	}
	data := stdout(t, r.tree.root, "git", "archive", "--format=zip", "-0", r.Name)
	archive, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, archive); err != nil {
		t.Fatal(err)
	}
	return dir
}

// exportAPI returns the name of a file with the API of the module in dir.
func exportAPI(t *testing.T, dir string) string {
	file := filepath.Join(t.TempDir(), "api")
	stdout(t, dir, "go", "run", *apidiff, "-m", "-w", file, modulePath)
	return file
}

// incompatible returns the breaking changes. Apidiff exits with 0 even if it finds some.
func incompatible(t *testing.T, before, after string) []string {
	var changes []string
	for line := range strings.Lines(string(stdout(t, ".", "go", "run", *apidiff, "-m", "-incompatible", before, after))) {
		changes = append(changes, strings.TrimSpace(strings.TrimPrefix(line, "- ")))
	}
	return changes
}

func stdout(t *testing.T, dir, name string, args ...string) []byte {
	t.Helper()
	var stderr bytes.Buffer
	cmd := exec.Command(name, args...)
	cmd.Dir, cmd.Stderr = dir, &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%v: %v\n%s", cmd, err, &stderr)
	}
	return out
}
