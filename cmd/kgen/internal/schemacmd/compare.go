package schemacmd

import (
	"flag"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/cmd/kgen/internal/base"
	"github.com/kgen-go/kgen/internal/compare"
	"github.com/kgen-go/kgen/internal/compare/report"
	"github.com/kgen-go/kgen/internal/compare/upgrade"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/findings"
	"github.com/kgen-go/kgen/internal/model/prune"
	"github.com/kgen-go/kgen/internal/schema"
	"github.com/kgen-go/kgen/internal/text/phrase"
)

var CompareCommand = base.Command{
	Usage: "compare [flags] OLD NEW",
	Short: "compare two sets of schemas",
	Long: `Compare prints what changes from one set of schemas to another. It first answers
what no longer works with other programs, what no longer compiles, what compiles but
means something else, and what is new. Then it lists all differences. Each one has
the first class that fits:

` + describeClasses() + `
Bytes are compared version by version. So a new name of a field is not wire, and
neither is a new place among fields of other versions. The latest version of a
request may change if the old set calls it unstable. Descriptions and comments are
not compared.

Each set is a list of sources separated by commas, as for -schemas of generate, or
a folder in a revision of a git repository, REVISION:FOLDER.

	kgen compare kafka-clients-4.3.1.jar kafka-clients-4.4.0.jar   two releases
	kgen compare -only Fetch,Produce OLD.jar NEW.jar               two APIs
	kgen compare embedded:kafka kafka-clients-4.5.0.jar            what is new to kgen
	kgen compare -breaking wire main:schemas schemas               in CI
	kgen compare -overlay fork embedded:kafka embedded:kafka       what a fork changes

The exit code is 1 if there is a difference of the class in -breaking or of one
above it, and 2 if the sets cannot be compared.
`,
	Options: func() base.Options { return &compareOptions{} },
}

// compareOptions are the options of compare. Arrays are for the old and the new
// set.
type compareOptions struct {
	only     base.List
	accept   base.List
	overlays [2]base.List
	breaking string
	format   string
	verbose  bool
	sources  [2]string
}

// breakingNone is the value of -breaking that makes no difference a failure.
const breakingNone = "none"

func (opts *compareOptions) AddFlags(flags *flag.FlagSet) {
	flags.Var(&opts.only, "only", "compare only the messages (FetchRequest) or APIs (Fetch) in `LIST`, separated by commas")
	base.AcceptFlag(flags, &opts.accept)
	base.UnknownKeysFlag(flags)
	base.OverlayFlag(flags, &opts.overlays[0], "old-overlay", " of OLD")
	base.OverlayFlag(flags, &opts.overlays[1], "overlay", " of NEW")
	base.ChoiceFlag(flags, &opts.breaking, "breaking", string(compare.Source), "exit with 1 for differences of this class and of those above it in the list",
		string(compare.Wire), string(compare.Drops), string(compare.Source), string(compare.Added), string(compare.Words), breakingNone)
	base.ChoiceFlag(flags, &opts.format, "format", base.FormatText, "print differences as text, as lines of JSON, or as a page", base.FormatText, base.FormatJSON, base.FormatMarkdown, base.FormatHTML)
	flags.BoolVar(&opts.verbose, "v", false, "print the numbers of messages, versions and fields in each set")
}

func (opts *compareOptions) Complete(sources []string) error {
	if len(sources) != 2 {
		return fmt.Errorf("compare takes an old and a new set, not %s", phrase.Count(len(sources), "argument"))
	}
	opts.sources = [2]string(sources)
	return base.CheckAccept(opts.accept)
}

func (opts *compareOptions) Run(std base.Stdio) error {
	var sets [2]*model.Set
	for i := range sets {
		var err error
		if sets[i], err = opts.load(i, std.Err); err != nil {
			return err
		}
	}
	if len(opts.only) > 0 {
		if err := selectMessages(&sets, opts.only); err != nil {
			return err
		}
	}
	former, current := upgrade.Declared(sets[0]), upgrade.Declared(sets[1])
	r := report.New(opts.sources[0]+" to "+opts.sources[1], former, current, upgrade.Compare(former, current))
	if len(r.Verdicts) == 0 {
		fmt.Fprintf(std.Err, "%s: %s\n", r.Title, r.Summary())
	}
	if err := r.Write(std.Out, opts.format); err != nil {
		return err
	}
	for _, v := range r.Verdicts {
		if opts.breaking != breakingNone && v.Class.AtLeast(compare.Class(opts.breaking)) {
			return base.ErrFound
		}
	}
	return nil
}

// selectMessages removes all messages but the headers and those with the given names.
// A message that was renamed needs only one of its names.
func selectMessages(sets *[2]*model.Set, names []string) error {
	both := &model.Set{Messages: slices.Concat(sets[0].Messages, sets[1].Messages)}
	selected, err := prune.Set(both, prune.Selection{Names: names})
	if err != nil {
		return err
	}
	for i, set := range sets {
		sets[i] = &model.Set{}
		for _, m := range set.Messages {
			if slices.ContainsFunc(selected.Messages, func(s *model.Message) bool {
				return s.Name == m.Name || m.HasAPIKey && s.HasAPIKey && s.Type == m.Type && s.APIKey == m.APIKey
			}) {
				sets[i].Messages = append(sets[i].Messages, m)
			}
		}
	}
	return nil
}

// load reads the old or the new set. Mistakes in its schemas are an error, because
// the sets cannot be compared then.
func (opts *compareOptions) load(i int, stderr io.Writer) (*model.Set, error) {
	var sources base.List
	if err := sources.Set(opts.sources[i]); err != nil {
		return nil, base.Usagef("%w", err)
	}
	set, _, found, err := base.ReadSet(base.ReadOptions{Sources: sources, Overlay: opts.overlays[i], Accept: opts.accept})
	if err != nil {
		return nil, err
	}
	if schema.HasErrors(found) {
		if err := findings.Print(stderr, found, base.FormatText); err != nil {
			return nil, err
		}
		return nil, fmt.Errorf("%s: the schemas have mistakes, nothing compared", opts.sources[i])
	}
	if opts.verbose {
		size := compare.SizeOf(set)
		fmt.Fprintf(stderr, "%s: %s, %s, %s\n", opts.sources[i],
			phrase.Count(size.Messages, "message"), phrase.Count(size.Versions, "version"), phrase.Count(size.Fields, "field"))
	}
	return set, nil
}

// describeClasses returns a line for each class of differences.
func describeClasses() string {
	var b strings.Builder
	for _, class := range compare.Classes() {
		fmt.Fprintf(&b, "\t%-7s %s\n", class, report.Meaning(class))
	}
	return b.String()
}
