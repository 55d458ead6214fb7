package jsoniter_test

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/messages"
	_ "github.com/kgen-go/kgen/internal/testing/offline"
)

// TestRoundTripWithJSONFlag runs TestRoundTrip again, with an overlay that replaces the
// packages in gen with ones that -json generates.
func TestRoundTripWithJSONFlag(t *testing.T) {
	root, err := filepath.Abs("../..")
	must(t, err)
	dir := t.TempDir()
	kgen := filepath.Join(dir, "kgen.exe")                                   // Windows needs the extension
	run(t, root, "go", "build", "-buildvcs=false", "-o", kgen, "./cmd/kgen") // the main module has kgen's dependencies

	replacements := map[string]string{}
	for _, p := range messages.Packages {
		run(t, dir, kgen, "-schemas", p.Schemas, "-out", p.Name, "-json", "snake")

		files, err := os.ReadDir(filepath.Join(dir, p.Name))
		must(t, err)
		for _, file := range files {
			replacements[filepath.Join(root, "gen", p.Name, file.Name())] = filepath.Join(dir, p.Name, file.Name())
		}
	}

	overlay := filepath.Join(dir, "overlay.json")
	text, err := json.Marshal(map[string]any{"Replace": replacements})
	must(t, err)
	must(t, os.WriteFile(overlay, text, 0o644))

	// Optimizing the whole protocol would take much longer than running it.
	const unoptimized = "-gcflags=github.com/kgen-go/kgen/gen/...=-N -l -dwarf=false"
	run(t, ".", "go", "test", "-vet=off", "-overlay", overlay, unoptimized, "-run", "^TestRoundTrip$", ".", "-has-json-flag")
}

func run(t *testing.T, dir, program string, args ...string) {
	t.Helper()
	cmd := exec.Command(program, args...)
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", cmd, err, out)
	}
}
