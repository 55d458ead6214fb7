package pull

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/text/printable"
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
			return nil, d.recordError(err)
		}
	}
	return d, nil
}

func (d *directory) recordError(err error) error {
	if errors.Is(err, errConflict) {
		return fmt.Errorf("cannot use %s: %w\ngit may have mixed two revisions, even in files without a conflict; "+
			"abort, pull the same revision on both branches, with the same -only, and then merge them", printable.Line(d.join(recordName)), err)
	}

	remedy := "restore the version that belongs to the schemas"
	if errors.Is(err, errUnknownKey) {
		remedy = "use a newer kgen"
	}
	return fmt.Errorf("cannot use %s: %w\n%s, or move the file away if kgen pull did not write it",
		printable.Line(d.join(recordName)), err, remedy)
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

// checkNotProject returns an error for the top of a module or repository. If its LICENSE
// equaled upstream's, it would become a copy, which later pulls replace or delete.
func (d *directory) checkNotProject() error {
	for _, name := range []string{"go.mod", ".git"} {
		if _, found := d.modes[name]; found {
			return fmt.Errorf("cannot pull into a directory with %s, whose LICENSE is your project's; "+
				"name a subdirectory, such as %s", name, printable.Line(d.join("upstream")))
		}
	}
	return nil
}

// absent is the checksum of a missing file.
const absent = ""

// sum returns the checksum of the named file.
func (d *directory) sum(name string) string {
	if text, found := d.texts[name]; found {
		return checksum(text)
	}
	return absent
}

// differentCopies returns the sorted names of the copies that are missing or differ from their bases.
func (d *directory) differentCopies() []string {
	var names []string
	for _, name := range slices.Sorted(maps.Keys(d.record.sums)) {
		if d.sum(name) != d.record.sums[name] {
			names = append(names, name)
		}
	}
	return names
}

// isMerged reports whether an interrupted pull has already merged the named file.
func (d *directory) isMerged(name string) bool {
	merge, found := d.record.merges[name]
	return found && merge.sum == d.sum(name)
}

func (d *directory) join(name string) string { return filepath.Join(d.path, name) }

// list formats the paths of files for the end of a message, one on each line.
func (d *directory) list(names []string) string {
	var b strings.Builder
	for _, name := range names {
		b.WriteString("\n\t" + printable.Line(d.join(name)))
	}
	return b.String()
}
