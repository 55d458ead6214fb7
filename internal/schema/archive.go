package schema

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/text/charset"
)

// maxSearchSize limits how many bytes are unpacked to search an archive for
// schemas. It protects against small archives that unpack to gigabytes.
const maxSearchSize = 32 << 20

// maxSearchDepth limits the depth of the folders to search. The cost of a
// folder grows with the length of its path.
const maxSearchDepth = 100

// maxFoldersShown limits the folders that an error message lists.
const maxFoldersShown = 10

func isArchive(name string) bool {
	switch strings.ToLower(filepath.Ext(name)) {
	case ".jar", ".zip":
		return true
	}
	return false
}

// archive loads the folder or file called inner from a zip or jar file. If
// inner is empty, it loads the only folder that contains schemas.
func (l *loader) archive(name, inner string) error {
	z, err := zip.OpenReader(name)
	if err != nil {
		return fmt.Errorf("cannot read archive %s: %w", name, underlying(err))
	}
	defer z.Close()
	at := originOf(name, "!")
	at.packed = true
	if inner == "" {
		if inner, err = schemaFolder(z, name); err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
	}
	if !fs.ValidPath(inner) {
		return fmt.Errorf("%s: invalid path %q in an archive", name, inner)
	}
	info, err := fs.Stat(z, inner)
	if err != nil {
		return fmt.Errorf("%s: the archive has no folder or file %q", name, inner)
	}
	if info.IsDir() {
		return l.folder(z, inner, at)
	}
	return l.file(z, inner, at)
}

// schemaFolder returns the only folder in the archive that contains schemas. It
// returns an error if there are several.
func schemaFolder(z fs.FS, archive string) (string, error) {
	var folders []string // sorted, because WalkDir is
	unpacked := 0
	err := fs.WalkDir(z, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() && strings.Count(name, "/") == maxSearchDepth {
			return fs.SkipDir
		}
		dir := path.Dir(name)
		if entry.IsDir() || !isSchema(name) || slices.Contains(folders, dir) {
			return nil
		}
		text, err := readFile(z, name)
		if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		if unpacked += len(text); unpacked > maxSearchSize {
			return fmt.Errorf("too much JSON to search for schemas; name the folder, for example %s!common/message", archive)
		}
		// Every schema has this key. The text is not parsed, so schemas with
		// syntax errors are found too.
		plain, err := charset.UTF8(text)
		if err == nil && bytes.Contains(plain, []byte(`"validVersions"`)) {
			folders = append(folders, dir)
		}
		if len(folders) == maxFoldersShown {
			return fs.SkipAll // enough for the error message
		}
		return nil
	})
	if err != nil {
		return "", err
	}
	switch len(folders) {
	case 0:
		return "", errors.New("no schemas in this archive")
	case 1:
		return folders[0], nil
	}
	return "", fmt.Errorf("several folders with schemas: %s; name one of them, for example %s!%s", strings.Join(folders, ", "), archive, folders[0])
}
