package base

import (
	"flag"
	"fmt"
	"io"
	"strings"

	"github.com/kgen-go/kgen/internal/text/phrase"
)

// PrintHelp describes the command or topic.
func (c *Command) PrintHelp(w io.Writer) error {
	var b strings.Builder
	if c.Options != nil {
		b.WriteString("Usage:\n\n")
		for line := range strings.Lines(c.Usage) {
			fmt.Fprintf(&b, "\tkgen %s\n", strings.TrimSpace(line))
		}
		b.WriteString("\n")
	}

	b.WriteString(c.Long)
	if c.Options != nil {
		flags := NewFlagSet(c.Name())
		c.Options().AddFlags(flags)
		if text := describeFlags(flags); text != "" {
			b.WriteString("\nFlags:\n\n" + text)
		}
	}

	_, err := io.WriteString(w, b.String())
	return err
}

// describeFlags returns the names, values, descriptions and defaults of flags.
func describeFlags(flags *flag.FlagSet) string {
	var b strings.Builder
	flags.VisitAll(func(f *flag.Flag) {
		value, usage := flag.UnquoteUsage(f)
		if c, ok := f.Value.(*Choice); ok {
			value = strings.Join(c.Values, "|")
			if len(value) > 50 {
				value = strings.ToUpper(f.Name)
				usage += ": " + phrase.Or(c.Values)
			}
		}
		fmt.Fprintf(&b, "\t%s\n", strings.TrimSpace("-"+f.Name+" "+value))

		if f.DefValue != "" && f.DefValue != "false" {
			usage += " (default " + f.DefValue + ")"
		}
		for _, line := range Wrap(usage, 68) {
			fmt.Fprintf(&b, "\t    %s\n", line)
		}
	})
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
