package gomod

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/text/printable"
)

// A draft is a copy of go.mod and go.sum on which the go command works. That work can take minutes, during
// which the user may edit the originals. Had the go command changed them too, the two edits could not be told apart.
type draft struct {
	module *Module
	dir    string
	files  []draftFile // go.mod, then go.sum
}

type draftFile struct {
	original, copy string
	base           []byte // what original had when the draft last read or wrote it; empty if it is missing
}

// newDraft copies the module's go.mod, which is at modPath, and its go.sum. The caller must call discard.
func newDraft(m *Module, modPath string) (*draft, error) {
	dir, err := os.MkdirTemp("", "kgen-mod-")
	if err != nil {
		return nil, err
	}

	d := &draft{module: m, dir: dir}
	for _, original := range []string{modPath, sumPath(modPath)} {
		f := draftFile{original: original, copy: filepath.Join(dir, "go"+filepath.Ext(original))}
		f.base, err = readIfPresent(original)
		if err == nil {
			err = os.WriteFile(f.copy, f.base, 0o600)
		}
		if err != nil {
			d.discard()
			return nil, err
		}
		d.files = append(d.files, f)
	}
	return d, nil
}

func (d *draft) discard() { os.RemoveAll(d.dir) }

// run runs a go command such as "mod tidy" on the draft, outside any workspace.
func (d *draft) run(ctx context.Context, command string, args ...string) error {
	_, err := d.module.runAlone(ctx, slices.Concat(strings.Fields(command), []string{"-modfile=" + d.files[0].copy}, args)...)
	return err
}

// install writes the draft over the originals, unless one of them has changed.
func (d *draft) install(journal *Journal) error {
	for _, f := range d.files {
		current, err := readIfPresent(f.original)
		if err != nil {
			return err
		}
		if !bytes.Equal(current, f.base) {
			return fmt.Errorf("%s changed while kgen was working on it; run the command again", printable.Line(filepath.Base(f.original)))
		}
	}

	for i, f := range d.files {
		content, err := readIfPresent(f.copy)
		if err != nil {
			return err
		}
		if bytes.Equal(content, f.base) {
			continue
		}

		// Like the go command, write in place, which keeps links and permissions.
		write := func() error { return os.WriteFile(f.original, content, 0o666) }
		if err := journal.change(f.original, write); err != nil {
			return err
		}
		d.files[i].base = content
	}
	return nil
}

// sumPath returns the path of the go.sum that belongs to a go.mod, which -modfile may have renamed.
func sumPath(modPath string) string { return strings.TrimSuffix(modPath, ".mod") + ".sum" }

func readIfPresent(path string) ([]byte, error) {
	content, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return content, err
}
