package schemacmd

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path"
	"path/filepath"
	"syscall"

	"github.com/kgen-go/kgen/cmd/kgen/internal/base"
	"github.com/kgen-go/kgen/internal/pull"
	"github.com/kgen-go/kgen/internal/text/printable"
)

var PullCommand = base.Command{
	Usage: "pull [flags] DIRECTORY REVISION",
	Short: "copy or update schemas from a git repository",
	Long: `Pull copies schemas from a git repository into a directory, with the repository's
LICENSE and NOTICE. Commit the directory, and pass it to -schemas.

	kgen pull upstream 4.4.0
	kgen pull upstream latest
	kgen pull -from git@example.com:team/protocol.git -path schemas private main

The revision is a tag, a branch, a full commit hash or another ref, such as
pull/123/head. "latest" is the highest tag of the form 1.2.3 or v1.2.3, but never
moves the directory backward. The file SOURCE in the directory records the commit and
the flags, which you need not repeat. Pull runs git, with your settings and credentials.

You may edit the copies and add files. Pull merges upstream's changes with yours,
restores missing copies, and deletes the unedited ones that the revision lacks. See
docs/upstream.md.

The exit code is 1 if a file has a conflict, or if upstream has removed a file that you
have edited. All other files are then up to date. If pull cannot merge, it writes
nothing and exits with 2.
`,
	Options: func() base.Options { return &pullOptions{} },
}

// pullOptions are the options of pull.
type pullOptions struct {
	dir    string
	origin pull.Origin
}

func (opts *pullOptions) AddFlags(flags *flag.FlagSet) {
	flags.StringVar(&opts.origin.From, "from", "",
		"the `URL` of the repository (default: the recorded one, or Apache Kafka's)")
	flags.StringVar(&opts.origin.Path, "path", "",
		"the `directory` of the schemas in the repository (default: the recorded one, or Kafka's client schemas)")
}

func (opts *pullOptions) Complete(args []string) error {
	if len(args) != 2 || args[0] == "" || args[1] == "" {
		return errors.New("pull needs a directory and a revision, as in: kgen pull upstream latest")
	}
	opts.dir, opts.origin.Revision = filepath.Clean(args[0]), args[1]

	if opts.origin.Path != "" {
		opts.origin.Path = path.Clean(filepath.ToSlash(opts.origin.Path))
	}
	return nil
}

func (opts *pullOptions) Run(std base.Stdio) error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()

	result, err := pull.Run(ctx, opts.dir, opts.origin, func(o pull.Origin) {
		say(std.Err, "fetching %s from %s", o.Revision, o.From)
	})
	if err != nil && ctx.Err() != nil {
		return errors.New("interrupted")
	}
	if err != nil {
		return err
	}

	opts.summarize(std.Err, result)

	const update = "kgen -update -report text ./..."
	switch {
	case len(result.Conflicted) > 0 || len(result.Orphaned) > 0:
		say(std.Err, "after that, run: %s", update)
		return base.ErrFound
	case result.Old.Commit == "":
		say(std.Err, "next, pass the directory to -schemas in kgen init, or in your directive and run: %s", update)
	default:
		say(std.Err, "next, run: %s", update)
	}
	return nil
}

func (opts *pullOptions) summarize(w io.Writer, r *pull.Result) {
	if r.Skipped != "" {
		say(w, "staying at %s, which is ahead of the latest release; to go back, pull %s", r.New.Revision, r.Skipped)
	}
	revisions := r.New.String()
	if r.Old.Commit != "" && r.Old != r.New {
		revisions = r.Old.String() + " -> " + revisions
	}
	say(w, "%s: %s: %d added, %d changed, %d removed", opts.dir, revisions, len(r.Added), len(r.Changed), len(r.Removed))

	list := func(names []string, outcome string) {
		for _, name := range names {
			say(w, "%s: %s", filepath.Join(opts.dir, name), outcome)
		}
	}
	list(r.Merged, "merged with your edits")
	list(r.Conflicted, "conflict; resolve the lines between <<<<<<< and >>>>>>>")
	list(r.Orphaned, "removed or renamed upstream, but kept for your edits; move them and delete it, or keep it as your own")
}

// say prints a line that may contain untrusted text.
func say(w io.Writer, format string, args ...any) {
	fmt.Fprintln(w, "kgen:", printable.Line(fmt.Sprintf(format, args...)))
}
