package pull

// This file carries out a plan. Package output cannot, because it replaces only files
// with the header of generated code.

import (
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/kgen-go/kgen/internal/gotool/osfile"
	"github.com/kgen-go/kgen/internal/text/printable"
)

const stagingPrefix = ".kgen-pull-"

// A step replaces or removes one file atomically.
type step struct {
	name, text string
	remove     bool
}

// steps returns the changes in an order that lets the same pull resume after any of them.
func (p *plan) steps() []step {
	// Removals come first, because a new name may differ from an old one only in case.
	var steps []step
	for _, name := range p.result.Removed {
		steps = append(steps, step{name: name, remove: true})
	}
	for _, name := range slices.Concat(p.result.Added, p.result.Changed) {
		steps = append(steps, step{name: name, text: p.upstream.texts[name]})
	}
	for _, name := range slices.Concat(p.result.Merged, p.result.Conflicted) {
		steps = append(steps, step{name: name, text: p.merged[name]})
	}

	old, next := p.dir.record, p.upstream.record
	if old.format() == next.format() {
		return steps
	}
	if old.exists() {
		old.pending, old.pendingOnly, old.merges = next.content(), next.Only, p.outcomes
		steps = slices.Insert(steps, 0, step{name: recordName, text: old.format()})
	}
	return append(steps, step{name: recordName, text: next.format()})
}

// apply stages all new content before it replaces a file, and ignores ctx from then on.
func (p *plan) apply(ctx context.Context) error {
	steps := p.steps()
	if len(steps) == 0 {
		return nil
	}

	if err := os.MkdirAll(p.dir.path, 0o777); err != nil {
		return err
	}
	staging, err := os.MkdirTemp(p.dir.path, stagingPrefix)
	if err != nil {
		return err
	}
	defer os.RemoveAll(staging)
	if p.result.Widened, err = p.dir.stageAll(steps, staging); err != nil {
		return err
	}

	if err := p.dir.checkUnchanged(); err != nil {
		return err
	}
	if err := ctx.Err(); err != nil {
		return err
	}

	for i, s := range steps {
		if err := p.dir.perform(s, stagedPath(staging, i)); err != nil {
			return fmt.Errorf("%w; to complete the update, repeat the command", err)
		}
	}
	return nil
}

// removeStaging deletes what killed pulls have staged.
func (d *directory) removeStaging() {
	for name := range d.modes {
		if strings.HasPrefix(name, stagingPrefix) {
			os.RemoveAll(d.join(name)) // harmless if it stays
		}
	}
}

// stagedPath returns the path of the new content for the step with index i.
func stagedPath(staging string, i int) string { return filepath.Join(staging, strconv.Itoa(i)) }

// stageAll stages the steps, and returns the sorted names of the files that will get wider permissions.
func (d *directory) stageAll(steps []step, staging string) (widened []string, err error) {
	for i, s := range steps {
		isWider, err := d.stage(s, stagedPath(staging, i))
		if err != nil {
			return nil, err
		}
		if isWider {
			widened = append(widened, s.name)
		}
	}

	slices.Sort(widened)
	return slices.Compact(widened), nil // the record can have two steps
}

// stage writes the text of s to staged, with the style and permissions of the file that it will replace.
// It reports whether the file system has forced wider permissions.
func (d *directory) stage(s step, staged string) (isWider bool, err error) {
	if s.remove {
		return false, nil
	}
	old, exists := d.texts[s.name]
	if !exists {
		return false, os.WriteFile(staged, []byte(s.text), 0o666)
	}

	mode := d.modes[s.name].Perm()
	if err := os.WriteFile(staged, []byte(styledLike(old, s.text)), mode); err != nil {
		return false, err
	}

	err = osfile.RestorePerm(staged, mode)
	if osfile.IsRefusal(err) {
		return true, nil
	}
	return false, err
}

func (d *directory) perform(s step, staged string) error {
	if s.remove {
		return os.Remove(d.join(s.name))
	}
	return os.Rename(staged, d.join(s.name))
}

// checkUnchanged returns an error if the user has saved a file during the download.
func (d *directory) checkUnchanged() error {
	now, err := readDirectory(d.path)
	if err != nil {
		return err
	}
	if !maps.Equal(now.texts, d.texts) {
		return fmt.Errorf("a file in %s has changed during the download; pull again", printable.Line(d.path))
	}
	return nil
}
