package cli

import (
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/kgen-go/kgen/cmd/internal/base"
)

func (t *Tool) helpCommand() *base.Command {
	return &base.Command{
		Usage: "help [COMMAND|TOPIC|all]",
		Short: "show help for a command or topic",
		Long: named(`Help describes TOOL, one of its commands or a topic.
"TOOL help all" prints all of the help.
`),
		Options: func() base.Options { return &helpOptions{tool: t} },
	}
}

// named replaces the word TOOL in text with the name of the tool.
func named(text string) string { return strings.ReplaceAll(text, "TOOL", base.Program) }

type helpOptions struct {
	base.NoFlags
	tool  *Tool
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
		return opts.tool.PrintOverview(std.Out)
	case "all":
		return opts.tool.PrintManual(std.Out)
	}
	c, err := opts.tool.Find(opts.about)
	if err != nil {
		return err
	}
	return c.PrintHelp(std.Out)
}

// PrintOverview prints the introduction and the list of commands.
func (t *Tool) PrintOverview(w io.Writer) error {
	var b strings.Builder
	b.WriteString(t.Intro)
	b.WriteString(named("\nUsage:\n\n\tTOOL COMMAND [flags]\n"))

	for _, group := range t.allGroups() {
		fmt.Fprintf(&b, "\n%s:\n\n", group.Title)
		for _, c := range group.Commands {
			fmt.Fprintf(&b, "\t%-11s %s\n", c.Name(), c.Short)
		}
	}

	b.WriteString(named(`
"TOOL help COMMAND" describes a command or a topic, and
"TOOL help all" prints all of the help.

The pages that the help names, such as docs/tutorial.md, are in kgen's source.
In a module that requires kgen, this command prints that directory:

	go list -m -mod=readonly -f "{{.Dir}}" github.com/kgen-go/kgen

`))
	b.WriteString(t.Notes)

	_, err := io.WriteString(w, b.String())
	return err
}

// PrintManual prints the overview, and the help of every command and topic under
// a heading. It describes a flag that several commands share only once.
func (t *Tool) PrintManual(w io.Writer) error {
	if err := t.PrintOverview(w); err != nil {
		return err
	}

	commands := t.Commands()
	for i, c := range commands {
		if _, err := fmt.Fprintf(w, "\n# %s%s\n\n", strings.ToUpper(c.Short[:1]), c.Short[1:]); err != nil {
			return err
		}
		if err := c.PrintHelpAfter(w, commands[:i]); err != nil {
			return err
		}
	}
	return nil
}
