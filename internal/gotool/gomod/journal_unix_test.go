//go:build unix

package gomod

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
)

func TestWriteFileAndUndoAddNoPermissions(t *testing.T) {
	for name, mode := range map[string]fs.FileMode{"private": 0o600, "read-only": 0o400} {
		t.Run(name, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "modules.txt")
			if err := os.WriteFile(path, []byte("old"), mode); err != nil {
				t.Fatal(err)
			}
			var journal Journal

			if err := journal.WriteFile(path, []byte("new")); err != nil {
				t.Fatal(err)
			}
			checkFile(t, path, "new", mode)

			if err := journal.Undo(); err != nil {
				t.Fatal(err)
			}
			checkFile(t, path, "old", mode)
		})
	}
}

// Upgrading a vendored module removes its files before it writes the new ones.
func TestRemovedFileReturnsWithoutNewPermissions(t *testing.T) {
	for name, bringBack := range map[string]func(*Journal) error{
		"Undo":      (*Journal).Undo,
		"WriteFile": func(j *Journal) error { return j.WriteFile("a.go", []byte("text")) },
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			var journal Journal
			if err := errors.Join(os.WriteFile("a.go", []byte("text"), 0o600), journal.Save("a.go"), os.Remove("a.go")); err != nil {
				t.Fatal(err)
			}

			if err := bringBack(&journal); err != nil {
				t.Fatal(err)
			}

			checkFile(t, "a.go", "text", 0o600)
		})
	}
}

func checkFile(t *testing.T, path, content string, mode fs.FileMode) {
	t.Helper()
	info, err := os.Stat(path)
	if err != nil {
		t.Fatal(err)
	}
	if got, _ := os.ReadFile(path); string(got) != content || info.Mode() != mode {
		t.Errorf("the file has %q and mode %o, want %q and %o", got, info.Mode(), content, mode)
	}
}
