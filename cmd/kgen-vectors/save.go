package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
)

// A table is a file to write.
type table struct {
	name string
	rows []byte
}

// save writes the tables to dir, which it creates if necessary. It replaces no
// file until all are complete, so a full disk leaves the previous tables alone.
func save(dir string, tables ...table) error {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	staging, err := os.MkdirTemp(dir, ".kgen-vectors-*.tmp")
	if err != nil {
		return writeError(dir, err)
	}
	defer os.RemoveAll(staging)

	for _, t := range tables {
		path := filepath.Join(dir, t.name)
		perm := os.FileMode(0o644)
		if info, err := os.Lstat(path); err == nil {
			if !info.Mode().IsRegular() {
				return fmt.Errorf("%s is not a regular file: not overwritten", path)
			}
			perm &= info.Mode().Perm()
		}

		if err := os.WriteFile(filepath.Join(staging, t.name), t.rows, perm); err != nil {
			return writeError(path, err)
		}
	}

	for _, t := range tables {
		path := filepath.Join(dir, t.name)
		if err := os.Rename(filepath.Join(staging, t.name), path); err != nil {
			return writeError(path, err)
		}
	}
	return nil
}

// writeError rewords an error of package os to name path instead of a temporary file.
func writeError(path string, err error) error {
	return fmt.Errorf("cannot write to %s: %w", path, errors.Unwrap(err))
}
