package gencmd

// This file compares the directives that run kgen pull with the schemas on disk. Otherwise a check
// would pass although go generate is about to replace them:
//
//	generate.go:3:1: upstream/SOURCE records another revision, 4.0.0; run go generate, or edit this directive [pull-directive]

import (
	"errors"
	"flag"
	"path/filepath"
	"strings"

	"github.com/kgen-go/kgen/cmd/internal/base"
	"github.com/kgen-go/kgen/internal/gotool/directive"
	"github.com/kgen-go/kgen/internal/model/diagfmt"
	"github.com/kgen-go/kgen/internal/schema"
)

// pullOptions is implemented by the options of kgen pull.
type pullOptions interface {
	// CheckPulled returns an error if the command, run in workDir, has not had its effect yet.
	CheckPulled(workDir string) error
}

// checkPulls reports the directives whose pull is still to be run. That fails a check,
// but not -update, which generates from the schemas as they are.
func checkPulls(directives []directive.Directive, m mode, std base.Stdio) error {
	var diagnostics []schema.Diagnostic
	for _, d := range directives {
		if err := checkPull(&d); err != nil {
			diagnostics = append(diagnostics, schema.Diagnostic{
				Path:    filepath.ToSlash(d.File),
				Pos:     schema.Pos{Line: d.Line, Col: 1},
				Message: strings.ReplaceAll(err.Error(), "\n", "; "),
				Rule:    "pull-directive",
				Warning: m.writes(),
			})
		}
	}

	if err := diagfmt.Print(std.Err, diagnostics, m.format); err != nil {
		return err
	}
	if schema.HasErrors(diagnostics) {
		return base.ErrFound
	}
	return nil
}

// checkPull returns an error if d runs a pull that is invalid, or that disagrees with its directory.
func checkPull(d *directive.Directive) error {
	inv := d.Invocation()
	if inv == nil || d.Err != nil || len(inv.Args) == 0 {
		return nil
	}
	command, err := FindCommand(inv.Args[0])
	if err != nil || command.Options == nil {
		return nil // the survey reports an unknown command
	}

	opts := command.Options()
	pull, isPull := opts.(pullOptions)
	if !isPull {
		return nil
	}

	switch err := base.Parse(inv.Args[0], opts, inv.Args[1:]); {
	case errors.Is(err, flag.ErrHelp):
		return nil
	case err != nil:
		return err
	}
	return pull.CheckPulled(inv.Dir)
}
