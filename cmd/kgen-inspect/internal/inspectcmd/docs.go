package inspectcmd

import (
	"errors"
	"flag"

	"github.com/kgen-go/kgen/cmd/internal/base"
	"github.com/kgen-go/kgen/cmd/internal/load"
	"github.com/kgen-go/kgen/internal/inspect/site"
)

var DocsCommand = base.Command{
	Usage: "docs -out DIR [flags]",
	Short: "generate an HTML reference for all messages",
	Long: `Docs generates a static site with a searchable index and a page for each API or
message. A page shows the byte layout of every version, the fields, the version
history and the schema. The site works from a web server or straight from disk.

	kgen-inspect docs -out site
	kgen-inspect docs -out site -decoder
	kgen-inspect docs -out site -schemas kafka-clients-4.4.0.jar

The -decoder flag adds a page that runs "kgen-inspect decode" in the browser with the
built-in schemas. Its input never leaves the user's machine.

Docs replaces only the files of an earlier site, and removes those that the new site
lacks. To keep a page, copy it under another name. If any other file in DIR has the name
of one of the site's files, docs fails and changes nothing.

If an API and another message have the same name, such as Job, the API's page is
Job-api.html.
`,
	Options: func() base.Options { return &docsOptions{} },
}

// docsOptions are the options of docs.
type docsOptions struct {
	schemas load.ReadOptions
	out     string
	decoder bool
}

func (opts *docsOptions) AddFlags(flags *flag.FlagSet) {
	catalogFlags(flags, &opts.schemas)
	base.HistoryFlag(flags, &opts.schemas.History)
	flags.StringVar(&opts.out, "out", "", "write the site to `DIR`, creating it if necessary")
	flags.BoolVar(&opts.decoder, "decoder", false,
		"add the in-browser decoder; requires the go command, and the first build takes about a minute")
}

func (opts *docsOptions) Complete(args []string) error {
	if err := base.NoArguments(args); err != nil {
		return err
	}
	if opts.out == "" {
		return errors.New("-out is missing")
	}
	return nil
}

func (opts *docsOptions) Run(std base.Stdio) error {
	catalog, err := loadCatalog(opts.schemas, std)
	if err != nil {
		return err
	}
	var program *site.Program
	if opts.decoder {
		program, err = buildDecoder(std)
		if err != nil {
			return err
		}
	}
	files, err := site.Files(catalog, program)
	if err != nil {
		return err
	}

	return writeSite(opts.out, files)
}
