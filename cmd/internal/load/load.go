// Package load is the front end of every command that reads schemas:
//
//	sources → schemaio.LoadAll → -history → -overlay → schemacheck.BuildSound → model.Set
package load

import (
	"fmt"
	"io"

	"github.com/kgen-go/kgen/cmd/internal/base"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/history"
	"github.com/kgen-go/kgen/internal/model/schemacheck"
	"github.com/kgen-go/kgen/internal/schema"
	"github.com/kgen-go/kgen/internal/schema/schemaio"
	"github.com/kgen-go/kgen/internal/text/printable"
	"github.com/kgen-go/kgen/schemas"
)

// BuiltIn holds the built-in schemas. Tests substitute a few of them, to run faster.
var BuiltIn = schemas.FS()

// SelectWithOnly is the SharedKeyAdvice of the commands whose -only selects schemas.
const SelectWithOnly = "select one of them with -only"

// LagRules are the rules that a stale overlay violates. Such schemas yield a package that cannot
// work, but they have a meaning, so the commands that only compare or inspect accept them.
var LagRules = []string{schemacheck.RuleOverlayBehind, schemacheck.RulePairVersions}

// ReadOptions select the schemas to read, and how strictly.
type ReadOptions struct {
	Sources base.List
	Overlay base.List
	Accept  base.List
	History bool      // restore the versions that Kafka 4 dropped
	Only    base.List // if set, ignore errors outside these messages and APIs
	Skipped io.Writer // where to report skipped files, or nil
	Notes   io.Writer // where to report how schemas were chosen from a directory, download or pattern, or nil

	// OnlyOmissions limits the notes to [schemaio.Loaded.Omissions] and [schemaio.Loaded.MisnamedNote].
	OnlyOmissions bool

	SharedKeyAdvice string                    // see [schemacheck.Options]
	Versions        map[string]model.Versions // likewise
}

// ReadSet reads the schemas of sources and checks them as one set. It returns the
// diagnostics of all files. If one is an error, the set has only the messages without
// errors. The error is for a source that cannot be read.
func ReadSet(opts ReadOptions) (*model.Set, []*schema.File, []schema.Diagnostic, error) {
	result, err := opts.Read(schemaio.ParseSources(opts.Sources), schemaio.ParseSources(opts.Overlay))
	return result.Set, result.Files, result.Diagnostics, err
}

// A Result is what [ReadOptions.Read] finds in the sources.
type Result struct {
	schemacheck.Result
	Files    []*schema.File    // those that parse
	Unparsed []schema.Unparsed // those that do not
}

// Read is like [ReadSet] for parsed sources, which take the place of opts.Sources and opts.Overlay.
// It also tells which files the set lacks.
func (opts ReadOptions) Read(sources, overlays []schemaio.Source) (Result, error) {
	accept, err := schemacheck.ParseAccept(opts.Accept)
	if err != nil {
		return Result{}, fmt.Errorf("-accept: %w", err)
	}

	loaded, err := opts.parse(sources, overlays)
	if err != nil {
		return Result{}, err
	}
	if opts.Skipped != nil {
		for _, path := range loaded.Skipped {
			fmt.Fprintf(opts.Skipped, "skipped %s, a hidden file\n", printable.Line(path))
		}
	}
	if opts.Notes != nil {
		notes := loaded.Notes
		if opts.OnlyOmissions {
			notes = loaded.Omissions
		}
		for _, note := range notes {
			fmt.Fprintf(opts.Notes, "%s: %s\n", base.Program, note)
		}
		if note := loaded.MisnamedNote(); note != "" {
			fmt.Fprintf(opts.Notes, "%s: %s\n", base.Program, note)
		}
	}

	build := schemacheck.Options{
		Accept:          accept,
		Only:            opts.Only,
		Versions:        opts.Versions,
		Originals:       loaded.Originals,
		Unparsed:        loaded.Unparsed,
		Partial:         schema.HasErrors(loaded.Diagnostics),
		SharedKeyAdvice: opts.SharedKeyAdvice,
	}
	checked := schemacheck.BuildSound(loaded.Files, loaded.Diagnostics, build)
	return Result{Result: checked, Files: loaded.Files, Unparsed: loaded.Unparsed}, nil
}

// parse parses the sources, then applies the history and the overlays.
func (opts ReadOptions) parse(sources, overlays []schemaio.Source) (schemaio.Loaded, error) {
	loaded, err := schemaio.LoadAll(sources, BuiltIn)
	if err != nil {
		return loaded, err
	}
	if opts.History {
		loaded.Diagnostics = append(loaded.Diagnostics, history.Restore(loaded.Files)...)
	}

	if len(overlays) == 0 {
		return loaded, nil
	}

	over, err := schemaio.LoadAll(overlays, BuiltIn)
	if err != nil {
		return loaded, err
	}
	if opts.History {
		over.Diagnostics = append(over.Diagnostics, history.CheckOverlay(over.Files)...)
	}
	return loaded.Overlay(over)
}
