package main

import (
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/kgen-go/kgen/cmd/kgen/internal/base"
)

const intro = `Kgen turns Kafka's JSON message schemas into Go: one struct for each message,
with Encode and Decode for every version of the protocol.

Kafka's schemas describe the fields of each request, response and record in each
version. Kgen checks them by Kafka's rules, and writes the version checks that are
too many to write by hand.
`

var helpCommand = base.Command{
	Usage: "help [COMMAND|TOPIC|all]",
	Short: "describe kgen, a command or a topic",
	Long: `Help describes kgen, one of its commands or a topic. "kgen help all" prints the
whole manual.
`,
	Options: func() base.Options { return &helpOptions{} },
}

// helpOptions are the options of help.
type helpOptions struct {
	base.NoFlags
	about string
}

func (opts *helpOptions) Complete(args []string) error {
	if len(args) > 1 {
		return errors.New("help takes the name of one command")
	}
	opts.about = strings.Join(args, "")
	return nil
}

func (opts *helpOptions) Run(std base.Stdio) error {
	switch opts.about {
	case "":
		return printOverview(std.Out)
	case "all":
		return printManual(std.Out)
	}
	c, err := findCommand(opts.about)
	if err != nil {
		return err
	}
	return c.PrintHelp(std.Out)
}

// printOverview prints what kgen is and lists its commands.
func printOverview(w io.Writer) error {
	var b strings.Builder
	b.WriteString(intro)
	b.WriteString("\nUsage:\n\n\tkgen COMMAND [flags]\n\nCommands:\n\n")
	list := func(topics bool) {
		for _, c := range commands() {
			if (c.Options == nil) == topics {
				fmt.Fprintf(&b, "\t%-11s %s\n", c.Name(), c.Short)
			}
		}
	}
	list(false)
	b.WriteString("\nTopics:\n\n")
	list(true)
	b.WriteString(`
"kgen help COMMAND" describes a command or a topic, and "kgen help all" prints
the whole manual. If the first argument is a flag, kgen generates.

Exit codes:

	0  done, and nothing found
	1  the schemas have mistakes, -check or -diff found a difference, compare
	   found a breaking one, or decode found damaged bytes
	2  kgen could not do its work: wrong flags, unreadable or unwritable files

Under go generate and go run every failure becomes 1. "go tool kgen" keeps the
code.
`)
	_, err := io.WriteString(w, b.String())
	return err
}

// printManual prints the overview, and the help of every command and topic under
// a heading.
func printManual(w io.Writer) error {
	if err := printOverview(w); err != nil {
		return err
	}
	for _, c := range commands() {
		if _, err := fmt.Fprintf(w, "\n# %s%s\n\n", strings.ToUpper(c.Short[:1]), c.Short[1:]); err != nil {
			return err
		}
		if err := c.PrintHelp(w); err != nil {
			return err
		}
	}
	return nil
}
