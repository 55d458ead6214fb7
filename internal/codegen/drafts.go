package codegen

// This file is the first stage of [Generate]: it runs kgen's templates and the user's.
// With -only Heartbeat -file wire.go -tests, and a template set/keys.go.tmpl, the steps are:
//
//	codecFiles        heartbeat_request.go, heartbeat_response.go, ..., registry.go
//	mergeFiles        replaces them with wire.go
//	testFile          adds wire_test.go
//	Templates.Render  adds keys.go
//
// An override is a user's replacement for one of kgen's templates. It can print
// anything, so the codec is checked for the parts that later stages rely on.

import (
	"bytes"
	"errors"
	"fmt"
	"go/parser"
	"go/token"
	"strings"

	"github.com/kgen-go/kgen/internal/codegen/gogen"
	"github.com/kgen-go/kgen/internal/codegen/output"
	"github.com/kgen-go/kgen/internal/codegen/standalone"
	"github.com/kgen-go/kgen/internal/codegen/testgen"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/schema"
)

// drafts holds the rendered files of a package. They still lack the license and
// kgen's flags, and may declare names that the user's code declares too.
type drafts struct {
	own           []output.File // the codec and, with -tests, its tests
	fromTemplates []output.File // the output of the user's templates, other than overrides
}

// renderDrafts renders the files for the messages that were selected from all.
// If names in the schemas clash in Go, it returns diagnostics instead.
func (cfg Config) renderDrafts(selected, all *model.Set) (*drafts, []schema.Diagnostic, error) {
	own, clashes, err := cfg.renderOwn(selected, cfg.goOptions(all))
	if err != nil || len(clashes) > 0 {
		return nil, clashes, err
	}

	fromTemplates, skipped, err := cfg.Templates.Render(selected, cfg.Package)
	if err != nil {
		return nil, nil, err
	}
	if err := checkSkipped(skipped, own); err != nil {
		return nil, nil, err
	}

	// A standalone package imports its module's copy of the runtime. This edits the files in place.
	if cfg.Standalone != "" {
		err := errors.Join(
			standalone.RedirectImports(own, cfg.Standalone, cfg.Copy...),
			standalone.RedirectImports(fromTemplates, cfg.Standalone, cfg.Copy...),
		)
		if err != nil {
			return nil, nil, err
		}
	}
	return &drafts{own: own, fromTemplates: fromTemplates}, nil, nil
}

// goOptions returns the part of cfg that packages gogen and testgen need.
// They get all messages too, because the registry knows the headers of omitted requests.
func (cfg Config) goOptions(all *model.Set) gogen.Options {
	opts := gogen.Options{
		Package:    cfg.Package,
		Side:       cfg.Side,
		OmitAbsent: cfg.OmitAbsent,
		JSON:       cfg.JSON,
		Unpruned:   all,
		Overrides:  cfg.Templates.Overrides,
	}
	if cfg.Standalone != "" {
		opts.MissingPackages = standalone.Missing(cfg.Copy)
	}
	return opts
}

// renderOwn renders the codec and, with -tests, its tests.
func (cfg Config) renderOwn(set *model.Set, opts gogen.Options) ([]output.File, []schema.Diagnostic, error) {
	files, clashes, err := codecFiles(set, opts)
	if err != nil || len(clashes) > 0 {
		return nil, clashes, err
	}

	if cfg.File != "" {
		files = []output.File{mergeFiles(cfg.File, files)}
	}

	// Check after merging, which keeps only the registry's "Code generated" header.
	// With -file, it is harmless if an override has removed the others.
	if err := checkHeaders(files); err != nil {
		return nil, nil, err
	}

	if cfg.Tests {
		tests, err := cfg.testFile(set, opts)
		if err != nil {
			return nil, nil, err
		}
		files = append(files, tests)
	}
	return files, nil, nil
}

// codecFiles renders the built-in templates, with the user's overrides.
func codecFiles(set *model.Set, opts gogen.Options) ([]output.File, []schema.Diagnostic, error) {
	rendered, clashes, err := gogen.Generate(set, opts)
	if err != nil && len(opts.Overrides) == 0 {
		return nil, nil, internalError(err)
	}
	if err != nil {
		return nil, nil, err // most likely an error in an override
	}

	var files []output.File
	for _, f := range rendered {
		// An empty override can suppress any file but the registry.
		isBlank := len(bytes.TrimSpace(f.Content)) == 0
		if isBlank && f.Name != RegistryFile {
			continue
		}

		if _, err := parser.ParseFile(token.NewFileSet(), "", f.Content, parser.PackageClauseOnly); err != nil {
			return nil, nil, fmt.Errorf("an override has removed the package clause of %s", f.Name)
		}
		files = append(files, output.File(f))
	}
	return files, clashes, nil
}

// testFile returns the file that -tests adds.
func (cfg Config) testFile(set *model.Set, opts gogen.Options) (output.File, error) {
	tests, err := testgen.Generate(set, opts)
	if errors.Is(err, testgen.ErrNaNDefault) {
		return output.File{}, fmt.Errorf("-tests: %w", err)
	}
	if err != nil {
		return output.File{}, internalError(err)
	}

	if cfg.File != "" {
		tests.Name = strings.TrimSuffix(cfg.File, ".go") + "_test.go"
	}
	return tests, nil
}
