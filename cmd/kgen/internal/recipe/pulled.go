package recipe

// This file tells the user how to get a message that "kgen pull -only" has not copied:
//
//	-only: unknown message or API "Fetch"
//		upstream has only some of its repository's schemas; to add Fetch, run: kgen pull -only Fetch,Produce upstream

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/kgen-go/kgen/cmd/kgen/internal/starter"
	"github.com/kgen-go/kgen/internal/gotool/ospath"
	"github.com/kgen-go/kgen/internal/pull"
	"github.com/kgen-go/kgen/internal/schema/schemaio"
	"github.com/kgen-go/kgen/internal/text/cmdline"
	"github.com/kgen-go/kgen/internal/text/phrase"
	"github.com/kgen-go/kgen/internal/text/printable"
)

// AdvisePull adds to err the pull that copies the missing messages or APIs, for each of the sources that has a selection.
func AdvisePull(err error, sources []schemaio.Source, missing []string) error {
	run := "run"
	if os.Getenv("GOFILE") != "" { // go generate has left the user's directory
		run += " in " + printable.Line(ospath.Abs("."))
	}

	advised := map[string]bool{}
	for _, source := range sources {
		dir := source.Path
		if !ospath.IsDir(dir) { // a file or a pattern
			dir = filepath.Dir(dir)
		}
		if source.Kind != schemaio.OnDisk || advised[dir] {
			continue
		}
		advised[dir] = true

		recorded := pull.Selected(dir)
		wider := recorded.With(missing...)
		if recorded == "" || wider == recorded {
			continue
		}
		dir = ospath.Relative(dir)
		err = fmt.Errorf("%w\n\t%s has only some of its repository's schemas; to add %s, %s: %s pull %s",
			err, printable.Line(dir), printable.Line(phrase.And(missing)),
			run, starter.Kgen(), cmdline.ForShell("-only", string(wider), dir))
	}
	return err
}

// missingWithoutOverlay returns the selected names that the schemas of r lack. An overlay
// for such a name replaces nothing, which is an error before the selection is checked.
func (r *Recipe) missingWithoutOverlay() []string {
	schemas, err := r.readOptions().Read(r.Schemas.Parsed, nil)
	if err != nil {
		return nil
	}
	return r.Selection().Unknown(schemas.Set)
}
