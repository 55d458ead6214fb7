package pull

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// A directory has the user's files as they were before the pull.
type directory struct {
	path   string
	record record
	modes  map[string]fs.FileMode // of all entries, by name
	texts  map[string]string      // of the regular files that a pull could replace
}

// readDirectory reads the directory at path, which need not exist. It follows no links in it.
func readDirectory(path string) (*directory, error) {
	entries, err := os.ReadDir(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}

	d := &directory{path: path, modes: map[string]fs.FileMode{}, texts: map[string]string{}}
	for _, entry := range entries {
		if err := d.read(entry); err != nil {
			return nil, err
		}
	}

	if _, found := d.modes[recordName]; found {
		if d.record, err = parseRecord(d.texts[recordName]); err != nil {
			return nil, fmt.Errorf("cannot use %s: %w\nrestore the version that belongs to the schemas, "+
				"or move it away if kgen pull did not write it", d.join(recordName), err)
		}
	}
	return d, nil
}

func (d *directory) read(entry fs.DirEntry) error {
	name := entry.Name()
	info, err := entry.Info()
	if err != nil {
		return err
	}
	d.modes[name] = info.Mode()

	isRelevant := isCopyName(name) || name == recordName
	if !isRelevant || !info.Mode().IsRegular() {
		return nil
	}
	text, err := os.ReadFile(d.join(name))
	d.texts[name] = string(text)
	return err
}

func (d *directory) join(name string) string { return filepath.Join(d.path, name) }

// list formats the paths of files for the end of a message, one on each line.
func (d *directory) list(names []string) string {
	var b strings.Builder
	for _, name := range names {
		b.WriteString("\n\t" + d.join(name))
	}
	return b.String()
}
