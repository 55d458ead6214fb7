// Package vetcmd implements kgen vet.
package vetcmd

import (
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/kgen-go/kgen/cmd/internal/base"
	"github.com/kgen-go/kgen/internal/model/diagfmt"
	"github.com/kgen-go/kgen/internal/schema"
	"github.com/kgen-go/kgen/internal/vet"
)

// VetCommand is kgen vet.
var VetCommand = base.Command{
	Usage: "vet [flags] [PACKAGES]",
	Short: "report likely bugs in code that uses generated packages",
	Long: `Vet reports Go code that compiles but is likely to send the wrong message or fail
at run time. It follows values only through the packages that it loads, so run it on
all of them:

	kgen vet ./...

The rules are:

` + describeRules() + `
A known version is one that your code passes to a method such as Encode, either as a
constant or as the message's Info().HighestStable(). See docs/guide/vet.md for an example
of each rule and for the bugs that vet can miss, and docs/reference/defaults.md for the
defaults that unset reports.

To silence a diagnostic, name its rule and a reason in a comment at the end of the
line or on the line above. Separate several rules with commas.

	// kgen:allow version the peer must reject this

The exit code is 1 if any diagnostics remain. It is 2 if the packages cannot be loaded
or do not type-check, as when go generate has not run yet.

Packages are named as for go vet, and default to the current directory. At the root of a
workspace that is not itself a module, ./... covers all its modules. Vet skips generated
files and selects the others as go build does, so use GOOS and GOFLAGS=-tags=LIST to
check other configurations.

Fixes:

The -fix flag edits your source files. Review the diff, because a fix can change what you
send, and because a Get method returns defaults for a nil receiver instead of panicking.
Diagnostics that have no safe fix remain, such as these:

  - A literal of a response omits a node ID, such as ControllerId. Vet cannot know
    whether you mean node 0, or the default of -1, which means no node.
  - One use of a tagged struct cannot call the Get method, as when it writes through the
    pointer. Vet then leaves the other uses unchanged too. Fix that one, and run -fix again.

Dropped values:

If a version lacks a field that is ignorable, or the package has -omit-absent, Encode drops
the value without an error. The absent rule reports that only in two cases, in which the
message is useless without the value:

  - You set a topic's name but not its ID, and the version has only the ID, as Produce 13 does.
  - You set Offset but not OldStyleOffsets in version 0 of a ListOffsets response.
`,
	Options: func() base.Options { return &options{} },
}

func describeRules() string {
	var b strings.Builder
	for _, rule := range vet.Rules() {
		fmt.Fprintf(&b, "\t%-8s %s\n", rule.ID, rule.Purpose)
	}
	return b.String()
}

type options struct {
	fix      bool
	tests    bool
	format   string
	patterns []string
}

func (opts *options) AddFlags(flags *flag.FlagSet) {
	flags.BoolVar(&opts.fix, "fix", false,
		"add missing defaults to struct literals, and read tagged structs through their Get methods, which are safe if the struct is nil")
	flags.BoolVar(&opts.tests, "tests", false, "also check test files")
	base.ChoiceFlag(flags, &opts.format, "format", base.FormatText,
		"print diagnostics as text, JSON lines, GitHub Actions annotations or SARIF",
		base.FormatText, base.FormatJSON, base.FormatGitHub, base.FormatSARIF)
}

func (opts *options) Complete(patterns []string) error {
	opts.patterns = patterns
	if len(patterns) == 0 {
		opts.patterns = []string{"."}
	}
	return nil
}

func (opts *options) Run(std base.Stdio) error {
	dir, err := os.Getwd()
	if err != nil {
		return err
	}
	diagnostics, err := opts.check(dir, std.Err)
	if err != nil {
		return err
	}

	var list []schema.Diagnostic
	for _, d := range diagnostics {
		list = append(list, asDiagnostic(d, dir))
	}
	if err := diagfmt.PrintWithRules(std.Out, list, opts.format, vet.Rules()); err != nil {
		return err
	}

	if len(list) > 0 {
		return base.ErrFound
	}
	return nil
}

// check returns the diagnostics that remain after any fixes, which it lists on stderr.
func (opts *options) check(dir string, stderr io.Writer) ([]vet.Diagnostic, error) {
	diagnostics, err := vet.Check(dir, opts.patterns, opts.tests)
	if err != nil || !opts.fix {
		return diagnostics, err
	}

	fixed, err := vet.Fix(diagnostics)
	for _, d := range fixed {
		fmt.Fprintln(stderr, "fixed", asDiagnostic(d, dir))
	}
	if err != nil || len(fixed) == 0 {
		return diagnostics, err
	}
	return vet.Check(dir, opts.patterns, opts.tests) // the fixes have moved lines
}

// asDiagnostic converts d for printing. Paths outside dir stay absolute, because under
// "go -C" a relative path would not resolve from the user's shell.
func asDiagnostic(d vet.Diagnostic, dir string) schema.Diagnostic {
	path := d.Pos.Filename
	if relative, err := filepath.Rel(dir, path); err == nil && filepath.IsLocal(relative) {
		path = relative
	}
	return schema.Diagnostic{
		Path:    filepath.ToSlash(path),
		Pos:     schema.Pos{Line: d.Pos.Line, Col: d.Pos.Column},
		Rule:    d.Rule,
		Message: d.Message,
	}
}
