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
func (c *Command) PrintHelp(w io.Writer) error {
	var b strings.Builder
	if c.Options != nil {
		b.WriteString("Usage:\n\n")
		for line := range strings.Lines(c.Usage) {
			fmt.Fprintf(&b, "\t%s %s\n", Program, strings.TrimSpace(line))
		}
		b.WriteString("\n")
	}

	b.WriteString(c.Long)
	if c.Options != nil {
		flags := NewFlagSet(c.Name())
		c.Options().AddFlags(flags)
		b.WriteString(describeGroup(flags, ungrouped(flags, c.FlagGroups)))
		for _, group := range c.FlagGroups {
			b.WriteString(describeGroup(flags, group))
		}
	}

	_, err := io.WriteString(w, b.String())
	return err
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

// describeGroup returns the title of a group and its flags, or nothing if flags has none of them.
func describeGroup(flags *flag.FlagSet, group FlagGroup) string {
	var b strings.Builder
	for _, name := range group.Names {
		if f := flags.Lookup(name); f != nil {
			b.WriteString(describeFlag(f))
		}
	}

	if b.Len() == 0 {
		return ""
	}
	return "\n" + group.Title + ":\n\n" + b.String()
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
