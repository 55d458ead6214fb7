package gencmd

// A pattern such as ./... skips nested modules, but a script that it selects may write into one.
// This file finds the packages there that no directive accounts for.

import (
	"fmt"
	"slices"

	"github.com/kgen-go/kgen/internal/gotool/directive"
	"github.com/kgen-go/kgen/internal/gotool/ospath"
)

// addNested adds a failed job for each such package. None gets a job that runs, because
// its module may pin another kgen, or have a script of its own that edits the package.
func (s *survey) addNested(listing *directive.Listing) {
	if len(s.unread) == 0 || s.noScripts {
		return
	}

	dirs := slices.DeleteFunc(dirsWithoutDirective(listing.Nested()), func(dir string) bool { return s.job(dir) != nil })
	s.addRecorded(dirs)
	for _, dir := range dirs {
		if job := s.job(dir); job != nil {
			job.err = fmt.Errorf("%w\n\tit is in a nested module, which -no-scripts skips unless you name it too", job.err)
		}
	}
}

// dirsWithoutDirective returns the directories of listings that none of their directives generates with any version of kgen.
func dirsWithoutDirective(listings []*directive.Listing) []string {
	generated := map[string]bool{}
	for _, l := range listings {
		for _, d := range l.Directives {
			if dir := outputOf(d); dir != "" {
				generated[ospath.Real(dir)] = true
			}
		}
	}

	var dirs []string
	for _, l := range listings {
		for _, dir := range l.Dirs {
			if !generated[ospath.Real(dir)] {
				dirs = append(dirs, dir)
			}
		}
	}
	return dirs
}

// outputOf returns the directory into which d makes kgen generate, or "".
func outputOf(d directive.Directive) string {
	inv := d.Invocation()
	if inv == nil {
		return ""
	}

	switch opts, err := interpret(&d, inv); {
	case err != nil: // it may have the flags of another version
		return d.Dir()
	case opts != nil:
		return opts.recipe.Dir
	}
	return ""
}
