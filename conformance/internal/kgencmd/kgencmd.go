// Package kgencmd builds kgen, kgen-inspect and examples for tests.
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
func Build(t *testing.T) string { return build(t, "./cmd/kgen") }

// BuildInspect is like [Build] for kgen-inspect.
func BuildInspect(t *testing.T) string { return build(t, "./cmd/kgen-inspect") }

// BuildExample is like [Build] for a program in examples.
func BuildExample(t *testing.T, name string) string { return build(t, "./examples/"+name) }

func build(t *testing.T, dir string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), filepath.Base(dir))
	if runtime.GOOS == "windows" {
		path += ".exe"
	}

	// Without -buildvcs=false, the build fails if git refuses to read the checkout.
	// Linking without symbols is faster.
	cmd := exec.Command("go", "-C", root, "build", "-buildvcs=false", "-ldflags=-s -w", "-o", path, dir)
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("building %s: %v\n%s", dir, err, out)
	}
	return path
}
