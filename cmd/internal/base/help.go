package base

import (
	"flag"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/text/phrase"
)

// PrintHelp describes the command or topic.
func (c *Command) PrintHelp(w io.Writer) error { return c.PrintHelpAfter(w, nil) }

// PrintHelpAfter is like PrintHelp, for a text that already has the help of the earlier commands.
// It only names the flags that one of those has described in the same words.
func (c *Command) PrintHelpAfter(w io.Writer, earlier []*Command) error {
	var b strings.Builder
	if c.Options != nil {
		b.WriteString("Usage:\n\n")
		for line := range strings.Lines(c.Usage) {
			fmt.Fprintf(&b, "\t%s %s\n", Program, strings.TrimSpace(line))
		}
		b.WriteString("\n")
	}
	b.WriteString(c.Long)

	groups := c.shownFlags()
	var references strings.Builder
	for _, other := range earlier {
		if names := removeShared(groups, other.shownFlags()); len(names) > 0 {
			fmt.Fprintf(&references, "\nFlags as in %s:\n\n", other.Name())
			for _, line := range Wrap(strings.Join(names, ", "), 72) {
				fmt.Fprintf(&references, "\t%s\n", line)
			}
		}
	}

	for _, group := range groups {
		b.WriteString(group.describe())
	}
	_, err := io.WriteString(w, b.String()+references.String())
	return err
}

// A shownGroup is a [FlagGroup] with the flags that a command has.
type shownGroup struct {
	title string
	flags []*flag.Flag
}

// shownFlags returns the flags that the help of c describes, in their order.
func (c *Command) shownFlags() []shownGroup {
	if c.Options == nil {
		return nil
	}
	flags := NewFlagSet(c.Name())
	c.Options().AddFlags(flags)

	var groups []shownGroup
	for _, group := range slices.Concat([]FlagGroup{ungrouped(flags, c.FlagGroups)}, c.FlagGroups) {
		if group.Title == "" {
			continue
		}
		shown := shownGroup{title: group.Title}
		for _, name := range group.Names {
			if f := flags.Lookup(name); f != nil {
				shown.flags = append(shown.flags, f)
			}
		}
		groups = append(groups, shown)
	}
	return groups
}

// removeShared removes from groups the flags that have the same description in others, and returns their names.
func removeShared(groups, others []shownGroup) (names []string) {
	described := map[string]bool{}
	for _, group := range others {
		for _, f := range group.flags {
			described[describeFlag(f)] = true
		}
	}

	for i, group := range groups {
		groups[i].flags = nil
		for _, f := range group.flags {
			if described[describeFlag(f)] {
				names = append(names, "-"+f.Name)
			} else {
				groups[i].flags = append(groups[i].flags, f)
			}
		}
	}
	return names
}

// ungrouped returns a group of the flags that are in none of groups.
func ungrouped(flags *flag.FlagSet, groups []FlagGroup) FlagGroup {
	rest := FlagGroup{Title: "Flags"}
	flags.VisitAll(func(f *flag.Flag) {
		hasFlag := func(group FlagGroup) bool { return slices.Contains(group.Names, f.Name) }
		if !slices.ContainsFunc(groups, hasFlag) {
			rest.Names = append(rest.Names, f.Name)
		}
	})
	return rest
}

// describe returns the title of the group and its flags, or nothing if it has no flags.
func (g shownGroup) describe() string {
	if len(g.flags) == 0 {
		return ""
	}

	var b strings.Builder
	b.WriteString("\n" + g.title + ":\n\n")
	for _, f := range g.flags {
		b.WriteString(describeFlag(f))
	}
	return b.String()
}

// describeFlag returns the name, value, description and default of a flag.
func describeFlag(f *flag.Flag) string {
	value, usage := flag.UnquoteUsage(f)
	if c, ok := f.Value.(*Choice); ok {
		value = strings.Join(c.Values, "|")
		if len(value) > 50 {
			value = strings.ToUpper(f.Name)
			usage += ": " + phrase.Or(c.Values)
		}
	}
	if f.DefValue != "" && f.DefValue != "false" {
		usage += " (default " + f.DefValue + ")"
	}

	var b strings.Builder
	fmt.Fprintf(&b, "\t%s\n", strings.TrimSpace("-"+f.Name+" "+value))
	for _, line := range Wrap(usage, 68) {
		fmt.Fprintf(&b, "\t    %s\n", line)
	}
	return b.String()
}

// Wrap breaks text into lines of at most the given width, without splitting words.
func Wrap(text string, width int) []string {
	var lines []string
	line := ""
	for word := range strings.FieldsSeq(text) {
		if line != "" && len(line)+1+len(word) > width {
			lines = append(lines, line)
			line = ""
		}
		line = strings.TrimSpace(line + " " + word)
	}
	return append(lines, line)
}
