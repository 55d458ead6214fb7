package java

import (
	"os"
	"path/filepath"
	"testing"
)

// A program can start brokers from any working directory.
func TestOutsideModule(t *testing.T) {
	want, err := filepath.Glob("*.java")
	if err != nil || len(want) == 0 {
		t.Fatal("no programs", err)
	}

	t.Setenv("HOME", t.TempDir())
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	t.Chdir(t.TempDir())
	dir := findSourceDir()
	for _, name := range append(want, "pom.xml") {
		if _, err := os.Stat(filepath.Join(dir, name)); err != nil {
			t.Error(err)
		}
	}
}
