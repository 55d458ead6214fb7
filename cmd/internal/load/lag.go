package load

import (
	"fmt"
	"io"
	"slices"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/overlay"
	"github.com/kgen-go/kgen/internal/schema/schemaio"
)

// LagPrinter returns a function for [ReadOptions.OnLag] that prints a note on w.
// It prints each note once, because several sets or packages may share an overlay.
func LagPrinter(w io.Writer) func(overlay.Lag) {
	printed := map[string]bool{}
	return func(lag overlay.Lag) {
		if note := lag.String(); !printed[note] {
			printed[note] = true
			fmt.Fprintf(w, "kgen: %s\n", note)
		}
	}
}

// reportLags calls opts.OnLag for each overlay that has fallen behind, if set has its message and opts.Only selects it.
func (opts ReadOptions) reportLags(replacements []schemaio.Replacement, set *model.Set) {
	selected := map[string]bool{} // by path
	for _, m := range set.Messages {
		selected[m.Path] = opts.selects(m)
	}

	for _, r := range replacements {
		if !selected[r.Overlay.Path] {
			continue
		}
		if lag, found := overlay.Check(r.Overlay, r.Originals); found {
			opts.OnLag(lag)
		}
	}
}

// selects reports whether opts.Only includes m. It always includes the headers.
func (opts ReadOptions) selects(m *model.Message) bool {
	isNamed := slices.Contains(opts.Only, m.Name) || slices.Contains(opts.Only, m.APIName())
	return len(opts.Only) == 0 || isNamed || m.Type == model.Header
}
