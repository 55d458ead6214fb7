package directive

import (
	"os"
	"path/filepath"
	"regexp"

	"github.com/kgen-go/kgen/internal/gotool/gomod"
)

// ownModule matches the go.mod of kgen.
var ownModule = regexp.MustCompile(`(?m)^module ` + regexp.QuoteMeta(gomod.KgenModule) + `\s*$`)

// Nested lists the modules that the patterns of l have skipped for being nested, at any depth.
// It omits a clone of kgen, whose packages are not the user's.
func (l *Listing) Nested() []*Listing {
	var patterns []string
	for _, m := range l.Matches {
		for _, dir := range m.nested {
			if text, _ := os.ReadFile(filepath.Join(dir, "go.mod")); !ownModule.Match(text) {
				patterns = append(patterns, filepath.Join(dir, "..."))
			}
		}
	}
	if len(patterns) == 0 {
		return nil
	}

	next := List(patterns)
	return append(next.Nested(), next)
}
