//go:build unix

package main

import (
	"os"
	"path/filepath"
	"testing"
)

func TestReplacedTableGetsNoNewPermissions(t *testing.T) {
	dir := t.TempDir()
	path := filepath.Join(dir, "a.tsv")
	if err := os.WriteFile(path, []byte("old"), 0o600); err != nil {
		t.Fatal(err)
	}

	if err := save(dir, table{name: "a.tsv", rows: []byte("new")}); err != nil {
		t.Fatal(err)
	}

	info, err := os.Stat(path)
	if err != nil {
		t.Fatal(err)
	}
	if got := read(t, path); got != "new" || info.Mode() != 0o600 {
		t.Errorf("the table has %q and mode %o, want the new rows and 600", got, info.Mode())
	}
}
