package inspectcmd

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"

	"github.com/kgen-go/kgen/cmd/kgen/internal/base"
	"github.com/kgen-go/kgen/internal/inspect/site"
)

var DocsCommand = base.Command{
	Usage: "docs -out DIR [flags]",
	Short: "write a website about all messages",
	Long: `Docs writes a website about all messages: an index with a search, and a page for
each API or message with the bytes of an example in each version, the fields, the
versions of each field, the history and the schema. The pages work from any web
server and from a disk.

With -decoder the site also has a page that explains bytes, captures and files of
brokers in the browser, as decode does, with the schemas that come with kgen.
Nothing leaves the user's machine.

	kgen docs -out site
	kgen docs -out site -decoder
	kgen docs -out site -schemas kafka-clients-4.4.0.jar
`,
	Options: func() base.Options { return &docsOptions{} },
}

// docsOptions are the options of docs.
type docsOptions struct {
	schemas base.ReadOptions
	out     string
	decoder bool
}

func (opts *docsOptions) AddFlags(flags *flag.FlagSet) {
	catalogFlags(flags, &opts.schemas)
	base.HistoryFlag(flags, &opts.schemas.History)
	flags.StringVar(&opts.out, "out", "", "write the site to the folder `DIR`, which is created if it is missing")
	flags.BoolVar(&opts.decoder, "decoder", false, "add a page that decodes bytes. This compiles a program, which needs Go, and takes a minute the first time")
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
	if err := checkSiteFolder(opts.out); err != nil {
		return err
	}
	catalog, err := LoadCatalog(opts.schemas, std)
	if err != nil {
		return err
	}
	var program *site.Program
	if opts.decoder {
		if program, err = buildDecoder(std); err != nil {
			return err
		}
	}
	files, err := site.Files(catalog, program)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(opts.out, 0o755); err != nil {
		return err
	}
	for _, file := range files {
		if err := os.WriteFile(filepath.Join(opts.out, file.Name), file.Content, 0o644); err != nil {
			return err
		}
	}
	return nil
}

// checkSiteFolder returns an error if dir has an index.html that kgen did not make.
func checkSiteFolder(dir string) error {
	path := filepath.Join(dir, "index.html")
	content, err := os.ReadFile(path)
	switch {
	case errors.Is(err, os.ErrNotExist):
		return nil
	case err != nil:
		return err
	case !bytes.Contains(content, []byte(site.Generator)):
		return fmt.Errorf("%s was not made by kgen; choose another folder or remove the file", path)
	}
	return nil
}
