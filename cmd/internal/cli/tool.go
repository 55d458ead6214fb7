// Package cli turns a list of commands into a tool, such as kgen or kgen-inspect. It finds and
// starts a command, reports its error, and adds the commands help and completion.
package cli

import (
	"errors"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/cmd/internal/base"
)

// A Tool is a program with commands. Its name is [base.Program].
type Tool struct {
	Intro string // the paragraphs of the overview before the list of commands
	Notes string // and those after it

	Groups  []Group
	Version *base.Command // its options are [VersionOptions]
	Topics  []*base.Command

	// Default runs if the first argument is a flag. It may be nil.
	Default *base.Command

	// FlagValues has the values that shells offer for flags that only this tool has.
	FlagValues map[string][]string

	// Unknown may replace err, which says that there is no command or topic called name. It may be nil.
	Unknown func(name string, err error) error
}

// A Group is a part of the list of commands in the overview.
type Group struct {
	Title    string
	Commands []*base.Command
}

// Dispatch runs the command named by the first argument.
func (t *Tool) Dispatch(args []string, std base.Stdio) error {
	if len(args) == 0 {
		if err := t.PrintOverview(std.Err); err != nil {
			return err
		}
		return errors.New("no command")
	}

	switch first := args[0]; {
	case first == "-h" || first == "-help" || first == "--help":
		return t.PrintOverview(std.Out)
	case base.HasVersionFlag(args):
		return t.Version.Start(nil, std)
	case first == completeCommand:
		return t.printCandidates(args[1:], std.Out)
	case strings.HasPrefix(first, "-") && t.Default != nil:
		return t.Default.Start(args, std)
	}

	c, err := t.Find(args[0])
	if err != nil {
		return err
	}
	if c.Options == nil {
		return t.unknown(c.Name(), base.Usagef("unknown command %q, which is only a help topic", c.Name()))
	}
	return c.Start(args[1:], std)
}

// Find returns the command or topic called name. The error suggests a similar name.
func (t *Tool) Find(name string) (*base.Command, error) {
	var names []string
	for _, c := range t.Commands() {
		if c.Name() == name {
			return c, nil
		}
		names = append(names, c.Name())
	}
	return nil, t.unknown(name, base.Usagef("unknown command %q%s", name, base.Suggest(name, names)))
}

func (t *Tool) unknown(name string, err error) error {
	if t.Unknown == nil {
		return err
	}
	return t.Unknown(name, err)
}

// Commands returns all commands and help topics, in the order that help lists them.
func (t *Tool) Commands() []*base.Command {
	var all []*base.Command
	for _, group := range t.allGroups() {
		all = append(all, group.Commands...)
	}
	return all
}

func (t *Tool) allGroups() []Group {
	return slices.Concat(t.Groups, []Group{
		{Title: "Other commands", Commands: []*base.Command{completionCommand(), t.helpCommand(), t.Version}},
		{Title: "Topics", Commands: t.Topics},
	})
}
