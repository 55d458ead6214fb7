//go:build unix

package gomod

import (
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
