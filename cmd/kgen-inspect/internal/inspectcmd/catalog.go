package inspectcmd

import (
	"errors"
	"flag"
	"fmt"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/cmd/internal/base"
	"github.com/kgen-go/kgen/cmd/internal/load"
	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/diagfmt"
	"github.com/kgen-go/kgen/internal/schema"
	"github.com/kgen-go/kgen/internal/schema/schemaio"
	"github.com/kgen-go/kgen/internal/text/printable"
	"github.com/kgen-go/kgen/schemas"
)

// catalogFlags adds the flags of commands that read any number of schema sets.
func catalogFlags(flags *flag.FlagSet, opts *load.ReadOptions) {
	flags.Var(&opts.Sources, "schemas",
		"read a separate set of schemas from each directory, archive or other source "+
			"in the comma-separated `LIST`; may be repeated (default: all built-in sets)")
	base.AcceptFlag(flags, &opts.Accept)
	base.OverlayFlag(flags, &opts.Overlay, "overlay", "")
}

// loadCatalog loads each of opts.Sources as a separate set, or all built-in
// sets by default. It adds the built-in request and response headers if no set
// defines them.
func loadCatalog(opts load.ReadOptions, std base.Stdio) (*layout.Catalog, error) {
	// Nearly everything that is allocated here stays in use. Collecting garbage
	// less often saves a sixth of the CPU time.
	defer debug.SetGCPercent(debug.SetGCPercent(400))

	sources := opts.Sources
	if len(sources) == 0 {
		names, err := layout.SetNames(schemas.FS())
		if err != nil {
			return nil, err
		}
		for _, name := range names {
			sources = append(sources, schemaio.EmbeddedPrefix+name)
		}
	}
	// An overlay would have to fit each of several sets.
	if len(opts.Overlay) > 0 && len(sources) != 1 {
		return nil, errors.New("-overlay needs exactly one set; select it with -schemas")
	}

	catalog := &layout.Catalog{}
	for _, source := range sources {
		opts.Sources = base.List{source}
		set, err := loadSet(opts, std)
		if err != nil {
			return nil, err
		}
		catalog.Sets = append(catalog.Sets, set)
	}

	// Kafka 2.3 has a header, but without the versions that its requests use.
	request := catalog.Message("RequestHeader")
	if request != nil && request.Valid.High >= 1 && catalog.Message("ResponseHeader") != nil {
		return catalog, nil
	}

	headers, err := loadSet(load.ReadOptions{Sources: base.List{base.DefaultSchemas}}, std)
	if err != nil {
		return nil, err
	}
	only := layout.Set{Name: headers.Name, Set: &model.Set{}, Files: headers.Files, Borrowed: true}
	for _, m := range headers.Messages {
		if m.Type == model.Header {
			only.Messages = append(only.Messages, m)
		}
	}
	catalog.Sets = append(catalog.Sets, only)
	return catalog, nil
}

// loadForDecoding is like loadCatalog but adds the versions that Kafka 4 dropped, unless
// they conflict with the user's schemas.
func loadForDecoding(opts load.ReadOptions, std base.Stdio) (*layout.Catalog, error) {
	withHistory := opts
	withHistory.History = true
	var notes strings.Builder // discarded if this attempt fails

	catalog, err := loadCatalog(withHistory, base.Stdio{Err: &notes})
	if err != nil {
		return loadCatalog(opts, std)
	}
	fmt.Fprint(std.Err, notes.String())
	return catalog, nil
}

// loadSet reads the only source of opts. It does not print warnings, which matter
// only for generated code.
func loadSet(opts load.ReadOptions, std base.Stdio) (layout.Set, error) {
	source := opts.Sources[0]
	opts.Notes = std.Err
	opts.Accept = slices.Concat(opts.Accept, load.LagRules)
	opts.SharedKeyAdvice = "change one of the keys"
	if len(opts.Overlay) == 0 { // -overlay allows only one set
		opts.SharedKeyAdvice += ", or list each directory separately in -schemas"
	}

	set, files, found, err := load.ReadSet(opts)
	if err != nil {
		return layout.Set{}, err
	}
	if schema.HasErrors(found) {
		if err := diagfmt.Print(std.Err, found, base.FormatText); err != nil {
			return layout.Set{}, err
		}
		return layout.Set{}, fmt.Errorf("%s: the schemas have errors", printable.Line(source))
	}

	name, embedded := strings.CutPrefix(source, schemaio.EmbeddedPrefix)
	if !embedded {
		path, err := filepath.Abs(source) // source may be a dot
		if err != nil {
			return layout.Set{}, err
		}
		name = filepath.Base(path)
	}
	return layout.Set{Name: name, Set: set, Files: files, HasHistory: opts.History}, nil
}

// findMessages is like [layout.Catalog.Find], for a name on the command line.
func findMessages(catalog *layout.Catalog, name string) ([]*model.Message, error) {
	found, err := catalog.Find(name)
	if err != nil {
		return nil, base.Usagef("%w", err)
	}
	return found, nil
}

// findMessage is like [layout.Catalog.FindOne], for a name on the command line.
func findMessage(catalog *layout.Catalog, name string) (*model.Message, error) {
	m, err := catalog.FindOne(name)
	if err != nil {
		return nil, base.Usagef("%w", err)
	}
	return m, nil
}
