package schema

import (
	"os"
	"path/filepath"
	"slices"

	"github.com/kgen-go/kgen/internal/text/printable"
)

// glob returns the visible files that a pattern matches. Sources can be patterns because go generate has no shell.
func glob(pattern string) []string {
	if _, err := os.Lstat(pattern); err == nil {
		return nil // a name, even if it contains metacharacters
	}
	matches, _ := filepath.Glob(pattern) // a malformed pattern is a name that does not exist
	return slices.DeleteFunc(matches, isHidden)
}

// matches loads the files that a pattern matches: any number of schemas, or a single directory or archive.
func (l *loader) matches(pattern string, matches []string, inner string) error {
	if files := filter(matches, isSchema); len(files) > 0 {
		for _, name := range files {
			if err := l.source(name); err != nil {
				return err
			}
		}
		return nil
	}
	if jars := filter(matches, isClientJar); len(jars) > 0 {
		matches = jars
	}
	var sources []string
	for _, match := range matches {
		if inner != "" {
			match += "!" + inner
		}
		sources = append(sources, filepath.ToSlash(match))
	}
	if len(sources) > 1 {
		return choiceError(pattern+" is ambiguous", "", sources)
	}
	l.Notes = append(l.Notes, "using "+printable.Line(sources[0]))
	return l.source(sources[0])
}

func filter(names []string, keep func(string) bool) []string {
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool { return !keep(name) })
}
