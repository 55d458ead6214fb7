package manual

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"golang.org/x/tools/txtar"
)

// TestConvertToStandalone follows the recipe in standalone.md.
func TestConvertToStandalone(t *testing.T) {
	if testing.Short() {
		t.Skip("runs the go command")
	}
	if _, err := exec.LookPath("sh"); err != nil {
		t.Skip("needs sh")
	}
	t.Parallel()

	r := newReader(t, newFixtures(t), "standalone.md")
	r.prepare("")
	archive, err := txtar.ParseFile("testdata/convert.txtar")
	r.check(err)
	r.runArchive(archive)

	// The step must not delete a directory that the user already has, even one that init accepts.
	createLauncher := blockWith(t, r.page, "init internal/tmp")
	r.run("mkdir -p internal/tmp && touch internal/tmp/notes.txt\nset +e\n" + createLauncher)
	r.run("rm internal/tmp/notes.txt && rmdir internal/tmp || exit")

	r.run(createLauncher)
	r.run(`sed s,github.com/kgen-go/kgen,example.com/app/internal/kgen, app.go >edited && mv edited app.go`)
	directive := blockWith(t, r.page, "_run -standalone")
	writeDoc := func(directive string) {
		r.check(os.WriteFile(filepath.Join(r.module, "wire", "doc.go"), []byte("package wire\n\n"+directive), 0o644))
	}

	// Without -copy, the libraries are missing.
	writeDoc(regexp.MustCompile(` -copy \S+`).ReplaceAllString(directive, ""))
	r.run("export GOPROXY=off\ngo generate ./...\ngo build ./... || true")
	for _, library := range []string{"internal/kgen/kwire/records", "internal/kgen/kreflect"} {
		if !strings.Contains(r.stderr, "example.com/app/"+library) {
			t.Errorf("without -copy, go build does not miss %s:\n%s", library, r.stderr)
		}
	}

	writeDoc(directive)
	r.run("export GOPROXY=off\n" + blockWith(t, r.page, "-droptool"))

	r.run("go vet ./...\n" + launcher + " -check ./...\ncat go.mod")
	if strings.Contains(r.stdout, "kgen") {
		t.Errorf("go.mod still mentions kgen:\n%s", r.stdout)
	}
}
