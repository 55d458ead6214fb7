package gencmd

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"syscall"

	"github.com/kgen-go/kgen/cmd/kgen/internal/base"
	"github.com/kgen-go/kgen/internal/codegen/gogen"
	"github.com/kgen-go/kgen/internal/codegen/output"
	"github.com/kgen-go/kgen/internal/gotool/sandbox"
)

var GenerateCommand = base.Command{
	Usage: `generate [flags]
generate -check|-diff|-update [flags] PACKAGE...`,
	Short: "generate Go code",
	Long: `Generate reads message schemas and writes a Go file for each message to one
folder. It removes its own files that no longer belong there and leaves all
others alone. If a schema has mistakes, it writes nothing. "kgen help output" has
the details, and "kgen help packages" describes work on several packages.

The word generate can be left out:

	kgen -out gen/kafka                                    the schemas that come with kgen
	kgen -schemas schemas -out gen/kafka                   a folder of schemas
	kgen -schemas kafka-clients-4.4.0.jar -out kafka       the schemas of a Kafka release
	kgen -schemas schemas -out kafka -only Fetch,Produce   two APIs of many
	kgen -schemas schemas -out kafka -check                is the output up to date?
	kgen -schemas schemas -out kafka -diff | git apply     the same as generating
	kgen -check ./...                                      are all packages up to date?

The flags -only, -listener, -since and -versions leave out APIs and versions, and
with them the fields, structs and code that nothing else needs. The rest encodes
and decodes as before. If a field can only be null in versions that are left out,
it loses its null, and perhaps changes its Go type.

	kgen -out wire -only ApiVersions,Metadata,Produce,Fetch -since 2.8

-since assumes that both sides use the highest version they know. Brokers that use
older versions on purpose, as during an upgrade, need -versions instead. All
versions of ApiVersions stay, because brokers answer unknown versions in version 0.
`,
	Options: func() base.Options { return &generateOptions{} },
}

// generateOptions are the options of generate.
type generateOptions struct {
	schemas     base.List
	out         string
	packageName string
	only        base.List
	overlay     base.List
	accept      base.List
	check       bool
	diff        bool
	update      bool
	keepStale   bool
	report      string
	format      string
	verbose     bool
	need        need
	templates   string
	license     string
	tests       bool
	omitAbsent  bool
	standalone  bool
	history     bool
	packages    []string // patterns of packages to work on instead of out

	help  bool          // set by parseGenerate if the arguments ask for help
	flags *flag.FlagSet // the flags that filled the options

	forPackage   bool   // the package was selected by a pattern
	forRuntime   bool   // the output is a directory of the runtime that -standalone copies
	recorded     bool   // the flags come from the package's registry
	otherSchemas bool   // -schemas replaces the package's own schemas
	fallback     string // package name to use if no hand-written file declares one
}

func (opts *generateOptions) AddFlags(flags *flag.FlagSet) {
	opts.flags = flags
	base.SchemasFlag(flags, &opts.schemas)
	base.HistoryFlag(flags, &opts.history)
	flags.BoolVar(&opts.standalone, "standalone", false, "copy the runtime to internal/kgen in the module and import it from there, "+
		"so that the package needs only the standard library. See docs/replacing.md")
	flags.BoolVar(&opts.omitAbsent, "omit-absent", false, "make Encode skip fields that the version lacks, instead of failing if they are set")
	flags.StringVar(&opts.out, "out", ".", "write to the folder `DIR`, which is created if it is missing")
	flags.StringVar(&opts.packageName, "package", "", "the `NAME` of the Go package (default the name in other Go files of the output folder, "+
		"else $GOPACKAGE if go generate runs kgen for that folder, else the name of the folder without invalid characters)")
	flags.Var(&opts.only, "only", "generate only the messages (FetchRequest) or APIs (Fetch, for both the request and the response) in `LIST`, "+
		"separated by commas; may be repeated. RequestHeader and ResponseHeader always stay. Mistakes in other schemas are ignored")
	opts.need.AddFlags(flags)
	base.ChoiceFlag(flags, &opts.need.side, "side", "", "leave out code that only the other side needs: a client encodes requests and decodes responses. "+
		"The other methods exist but return kwire.ErrOtherSide", string(gogen.ClientSide), string(gogen.ServerSide))
	flags.StringVar(&opts.templates, "templates", "", "also generate files from the templates in `DIR`: message/*.tmpl makes one file for each message, "+
		"set/*.tmpl one for all, and override/*.tmpl replaces definitions of kgen's own templates. See docs/templates.md")
	flags.StringVar(&opts.license, "license", "", "start each generated file with the plain text in `FILE`, as a comment")
	flags.StringVar(&opts.license, "licence", "", "alias for -license `FILE`")
	flags.BoolVar(&opts.tests, "tests", false, "also generate kgen_test.go: the bytes of every message and version, made from the schemas without "+
		"the generated code, round trips, and a fuzz target")
	flags.BoolVar(&opts.check, "check", false, "write nothing; list missing, changed and stale files, and exit with 1 if there are any")
	flags.BoolVar(&opts.diff, "diff", false, "write nothing; print the changes as a unified diff, and exit with 1 if there are any. Apply it in the "+
		"working directory, or in the output folder if that is outside")
	flags.BoolVar(&opts.update, "update", false, "bring the given packages up to date (./... means all), each with its own flags")
	flags.BoolVar(&opts.keepStale, "keep-stale", false, "keep the generated files of messages that no longer exist")
	base.ChoiceFlag(flags, &opts.report, "report", "", `print what changes for Go code that uses the package, and which part of its version to raise; "kgen help report" has more`,
		base.FormatText, base.FormatJSON, base.FormatMarkdown)
	base.OverlayFlag(flags, &opts.overlay, "overlay", "")
	base.AcceptFlag(flags, &opts.accept)
	base.UnknownKeysFlag(flags)
	base.ChoiceFlag(flags, &opts.format, "format", base.FormatText, "print mistakes in schemas as lines that editors can jump from, as lines of JSON, or as annotations for GitHub Actions",
		base.FormatText, base.FormatJSON, base.FormatGitHub)
	flags.BoolVar(&opts.verbose, "v", false, "list every file with its state, and the total")
}

// parseGenerate reads the arguments of generate. All errors are usageErrors.
func parseGenerate(args []string) (*generateOptions, error) {
	opts := &generateOptions{}
	err := base.Parse("generate", opts, args)
	if errors.Is(err, flag.ErrHelp) {
		opts.help = true
		return opts, nil
	}
	if err != nil {
		return nil, err
	}
	return opts, nil
}

func (opts *generateOptions) Complete(packages []string) error {
	if len(opts.schemas) == 0 {
		opts.schemas = base.List{base.DefaultSchemas}
	}
	modes := 0
	for _, set := range []bool{opts.check, opts.diff, opts.update} {
		if set {
			modes++
		}
	}
	switch {
	case modes > 1:
		return errors.New("use only one of -check, -diff and -update")
	case modes == 0 && len(packages) > 0:
		return fmt.Errorf("unexpected argument %q; to read schemas from it, write -schemas %[1]s", packages[0])
	case opts.update && len(packages) == 0:
		return errors.New("-update needs packages; ./... means all")
	case opts.out == "":
		return errors.New("-out is empty")
	case opts.diff && opts.report != "":
		return errors.New("-diff and -report both print to standard output; for the report alone, use -check -report")
	}
	opts.packages = packages
	if len(packages) > 0 {
		if err := opts.checkForPackages(); err != nil {
			return err
		}
	}
	return base.CheckAccept(opts.accept)
}

// checkForPackages refuses flags that each package has of its own, except for
// -schemas.
func (opts *generateOptions) checkForPackages() error {
	var err error
	opts.flags.Visit(func(f *flag.Flag) {
		if f.Name == "schemas" {
			opts.otherSchemas = true
			return
		}
		if !slices.Contains(notStamped, f.Name) || f.Name == "out" || f.Name == "package" {
			err = fmt.Errorf("-%s cannot be used with packages: each has its own flags", f.Name)
		}
	})
	return err
}

func (opts *generateOptions) Run(std base.Stdio) error {
	if len(opts.packages) > 0 {
		return generateEach(opts, std)
	}
	if err := checkDirectives(opts.out); err != nil {
		return err
	}
	if box := sandbox.Current(); box != "" {
		opts.readFromOriginal(box)
	}
	if opts.standalone {
		return generateStandalone(opts, std)
	}
	return generate(opts, std)
}

// generate generates into one folder, or checks it.
func generate(opts *generateOptions, std base.Stdio) error {
	files, err := generateFiles(opts, std)
	if err != nil {
		return err
	}
	return deliver(opts, keepStamp(opts, files), std)
}

// deliver writes the files of a package, or reports how its folder differs.
func deliver(opts *generateOptions, files []output.File, std base.Stdio) error {
	if !opts.check && !opts.diff {
		return write(opts, files, std)
	}
	plan, err := output.Compare(opts.out, files)
	if err != nil {
		return err
	}
	if opts.keepStale {
		plan.KeepStale()
	}
	if opts.report != "" && !opts.forRuntime {
		if err := reportUpgrade(plan, opts.report, false, std); err != nil {
			return err
		}
	}
	if opts.check {
		return reportCheck(plan, opts, std)
	}
	return reportDiff(plan, opts, std)
}

// write brings the output folder up to date. If a signal ends kgen, the folder is
// unchanged or complete.
func write(opts *generateOptions, files []output.File, std base.Stdio) error {
	ctx, stop := interruptContext()
	defer stop()
	var adjust func(*output.Plan)
	switch {
	case opts.keepStale:
		adjust = (*output.Plan).KeepStale
	case underGoGenerate():
		adjust = (*output.Plan).EmptyStale
	}
	plan, err := output.Apply(ctx, opts.out, files, adjust)
	if err != nil {
		return err
	}
	reportWritten(plan, opts.verbose, std)
	if opts.report != "" && !opts.forRuntime {
		return reportUpgrade(plan, opts.report, true, std)
	}
	return nil
}

// interruptContext returns a context that a signal cancels, so that kgen can clean up.
func interruptContext() (context.Context, context.CancelFunc) {
	return signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
}
