package gencmd

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/kgen-go/kgen/cmd/kgen/internal/base"
	"github.com/kgen-go/kgen/internal/codegen/gogen"
	"github.com/kgen-go/kgen/internal/codegen/output"
	"github.com/kgen-go/kgen/internal/codegen/templatedata"
	"github.com/kgen-go/kgen/internal/codegen/testgen"
	"github.com/kgen-go/kgen/internal/codegen/usertemplate"
	"github.com/kgen-go/kgen/internal/model/findings"
	"github.com/kgen-go/kgen/internal/model/prune"
	"github.com/kgen-go/kgen/internal/schema"
	"github.com/kgen-go/kgen/internal/text/charset"
)

// generateFiles reads the schemas and returns all generated files. It prints the
// findings of each step, and stops after a step that found an error.
func generateFiles(opts *generateOptions, std base.Stdio) ([]output.File, error) {
	goPackage, err := packageName(opts.packageName, opts.out, opts.fallback)
	if err != nil {
		return nil, err
	}
	read := base.ReadOptions{Sources: opts.schemas, Overlay: opts.overlay, Accept: opts.accept, Only: opts.only}
	if opts.verbose {
		read.Skipped = std.Err
	}
	set, _, found, err := base.ReadSet(read)
	if err != nil {
		return nil, err
	}
	if schema.HasErrors(found) {
		found = schema.SortFindings(append(found, gogen.CheckNames(set)...))
		return nil, failWith(std.Err, found, opts.format)
	}
	set, err = prune.Set(set, opts.need.selection(opts.only))
	if err != nil {
		return nil, base.Usagef("%w", err)
	}
	own := &usertemplate.Templates{}
	if opts.templates != "" {
		if own, err = usertemplate.Load(opts.templates); err != nil {
			return nil, err
		}
	}
	generated, more, err := gogen.Generate(set, gogen.Options{Package: goPackage, Side: gogen.Side(opts.need.side), Overrides: own.Overrides})
	if err != nil && len(own.Overrides) > 0 {
		return nil, err // most likely a mistake in the user's templates
	}
	if err != nil {
		return nil, fmt.Errorf("internal error, please report this: %w", err)
	}
	found = schema.SortFindings(append(found, more...))
	if schema.HasErrors(found) {
		return nil, failWith(std.Err, found, opts.format)
	}
	// Only warnings are left. Users cannot fix those about kgen's own schemas, and
	// have seen the others when they generated the package.
	found = slices.DeleteFunc(found, func(f schema.Finding) bool {
		return strings.HasPrefix(f.Path, schema.EmbeddedPrefix) || opts.forPackage && !opts.verbose
	})
	if err := findings.Print(std.Err, found, opts.format); err != nil {
		return nil, err
	}
	files := make([]output.File, len(generated))
	for i, f := range generated {
		files[i] = output.File(f)
	}
	further, err := own.Render(templatedata.Describe(set, goPackage))
	if err != nil {
		return nil, err
	}
	files = append(files, further...)
	if opts.tests {
		tests, err := testgen.File(set, goPackage)
		if err != nil {
			return nil, fmt.Errorf("internal error: %w", err)
		}
		files = append(files, tests)
	}
	arguments, err := opts.arguments()
	if err != nil {
		return nil, err
	}
	stamp(files, arguments)
	// A user who generates by hand chooses the paths to record. All other runs
	// compare with the existing package, or repeat a go:generate line.
	if !opts.otherSchemas && (opts.check || opts.diff || opts.update || os.Getenv("GOFILE") != "") {
		keepPaths(opts.out, files, arguments)
	}
	return files, opts.addLicence(files)
}

// addLicence begins each file with the text of -licence.
func (opts *generateOptions) addLicence(files []output.File) error {
	if opts.licence == "" {
		return nil
	}
	text, err := os.ReadFile(opts.licence)
	if err != nil {
		return err
	}
	if text, err = charset.UTF8(text); err != nil {
		return fmt.Errorf("%s: %w", opts.licence, err)
	}
	if !utf8.Valid(text) || len(bytes.TrimSpace(text)) == 0 {
		return fmt.Errorf("%s is not a text", opts.licence)
	}
	for i, f := range files {
		files[i].Content = output.Below(string(text), f.Name, f.Content)
	}
	return nil
}

// failWith prints findings with at least one error, and the result of the run.
func failWith(w io.Writer, found []schema.Finding, format string) error {
	if err := findings.Print(w, found, format); err != nil {
		return err
	}
	if format != base.FormatJSON { // programs want only lines of JSON
		fmt.Fprintf(w, "kgen: %s, nothing written\n", base.Count(len(found), "finding"))
	}
	return base.ErrFound
}
