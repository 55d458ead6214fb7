package schemacmd

// This file reads the earlier states of compare's old set, with which -removed checks a version that returns.

import (
	"fmt"
	"io"
	"iter"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/cmd/internal/base"
	"github.com/kgen-go/kgen/cmd/internal/load"
	"github.com/kgen-go/kgen/internal/compare"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/schema"
	"github.com/kgen-go/kgen/internal/schema/schemaio"
	"github.com/kgen-go/kgen/internal/text/printable"
)

// past yields the old set and its earlier states, the latest first, and reads each only on demand.
// At a state that it cannot read, past sets *stop and ends, as if the history did.
// To skip that state could compare a version with an outdated one.
func (opts *compareOptions) past(stop *error) iter.Seq[compare.Commit] {
	return func(yield func(compare.Commit) bool) {
		var sources base.List
		_ = sources.Set(opts.sources[0]) // load has accepted it
		for c, err := range schemaio.History(schemaio.ParseSources(slices.Concat(sources, opts.overlays[0]))) {
			var set *model.Set
			if err == nil {
				set, err = opts.loadEarlier(c.Sources[:len(sources)], c.Sources[len(sources):])
			}
			if err != nil {
				*stop = err
				return
			}

			if !yield(compare.Commit{Hash: c.Hash, Set: set}) {
				return
			}
		}
	}
}

// printStop says why past has ended early. The error can have a command to paste on a line of its own.
func printStop(stderr io.Writer, stop error) {
	for line := range strings.Lines("the search of earlier commits has stopped: " + base.ErrorText(stop)) {
		fmt.Fprintln(stderr, "kgen:", printable.Line(strings.TrimSpace(line)))
	}
}

// loadEarlier returns the sound messages of an earlier state.
// It reports no errors in that state, because nobody can correct them.
func (opts *compareOptions) loadEarlier(sources, overlays []schemaio.Source) (*model.Set, error) {
	read := load.ReadOptions{Accept: slices.Concat(opts.accept, load.LagRules)}
	found, err := read.Read(sources, overlays)
	if schema.HasErrors(found.Diagnostics) && len(opts.only) > 0 { // a selected message may share its key with another
		read.Only = opts.only
		found, err = read.Read(sources, overlays)
	}
	return found.Set, err
}
