// Package kgencmd builds the kgen command for tests.
package kgencmd

import (
	"os/exec"
	"path/filepath"
	"runtime"
	"testing"
)

// root is the directory of the main module, from the directories of the tests. That
// module has kgen's dependencies.
const root = "../.."

// Build builds kgen in a temporary directory of its own, and returns the path of the program.
func Build(t *testing.T) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "kgen")
	if runtime.GOOS == "windows" {
		path += ".exe"
	}

	// Without -buildvcs=false, the build fails if git refuses to read the checkout.
	// Linking without symbols is faster.
	build := exec.Command("go", "-C", root, "build", "-buildvcs=false", "-ldflags=-s -w", "-o", path, "./cmd/kgen")
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("building kgen: %v\n%s", err, out)
	}
	return path
}
