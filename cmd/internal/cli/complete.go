package cli

import (
	"flag"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/cmd/internal/base"
	"github.com/kgen-go/kgen/cmd/internal/load"
	"github.com/kgen-go/kgen/internal/kafkadata/releases"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/schemacheck"
	"github.com/kgen-go/kgen/internal/schema/schemaio"
	"github.com/kgen-go/kgen/schemas"
)

// completeCommand is the hidden command that completion scripts call.
const completeCommand = "__complete"

// A candidate is a word that can follow on the command line.
type candidate struct{ word, about string }

// printCandidates prints the candidates for the last word in args, formatted for the
// shell named by the first argument.
func (t *Tool) printCandidates(args []string, w io.Writer) error {
	if len(args) < 2 {
		return base.Usagef("%s is only for use by completion scripts", completeCommand)
	}

	shell, words := args[0], args[1:]
	done := "" // the part of the last word that bash does not replace
	if shell == "bash" {
		words = joinBashWords(words)
		last := words[len(words)-1]
		done = last[:strings.LastIndexAny(last, "=:")+1]
	}

	for _, c := range t.candidates(words) {
		line := strings.TrimPrefix(c.word, done)
		switch {
		case shell == "fish" && c.about != "":
			line += "\t" + c.about
		case shell == "zsh":
			line = strings.ReplaceAll(line, ":", `\:`)
			if c.about != "" {
				line += ":" + c.about
			}
		}

		if _, err := fmt.Fprintln(w, line); err != nil {
			return err
		}
	}
	return nil
}

// joinBashWords joins words that bash has split at "=" and ":".
func joinBashWords(split []string) []string {
	var words []string
	join := false
	for i, word := range split {
		separator := word != "" && strings.Trim(word, "=:") == ""
		if (separator || join) && i > 0 {
			words[len(words)-1] += word
		} else {
			words = append(words, word)
		}
		join = separator
	}
	return words
}

// candidates returns the candidates for the last of words.
func (t *Tool) candidates(words []string) []candidate {
	before, current := words[:len(words)-1], words[len(words)-1]

	c := t.Default
	var found []candidate
	if len(before) > 0 && !strings.HasPrefix(before[0], "-") {
		named, err := t.Find(before[0])
		if err != nil || named.Options == nil {
			return nil
		}
		c, before = named, before[1:]
	} else if len(before) == 0 {
		found = t.commandNames(false)
	}
	if c == nil {
		return withPrefix(found, current)
	}

	flags := base.NewFlagSet(c.Name())
	c.Options().AddFlags(flags)
	others, err := base.ParseMixed(flags, before)

	name, value, assigned := strings.Cut(strings.TrimLeft(current, "-"), "=")
	switch {
	case strings.HasPrefix(current, "-") && assigned:
		prefix := strings.TrimSuffix(current, value)
		found = t.flagCandidates(flags, name, value)
		for i := range found {
			found[i].word = prefix + found[i].word
		}
	case strings.HasPrefix(current, "-"):
		found = nil
		flags.VisitAll(func(f *flag.Flag) {
			_, usage := flag.UnquoteUsage(f)
			found = append(found, candidate{"-" + f.Name, base.Wrap(usage, 60)[0]})
		})
	case err != nil && len(before) > 0: // the previous word is a flag that needs a value
		found = t.flagCandidates(flags, strings.TrimLeft(before[len(before)-1], "-"), current)
	default:
		found = append(found, t.argumentCandidates(c, flags, others)...)
	}

	return withPrefix(found, current)
}

func withPrefix(found []candidate, prefix string) []candidate {
	return slices.DeleteFunc(found, func(c candidate) bool { return !strings.HasPrefix(c.word, prefix) })
}

// commandNames returns the commands, and the help topics too if topics is set.
func (t *Tool) commandNames(topics bool) []candidate {
	var found []candidate
	for _, c := range t.Commands() {
		if topics || c.Options != nil {
			found = append(found, candidate{c.Name(), c.Short})
		}
	}
	return found
}

// argumentCandidates returns the candidates for a positional argument of c, given the
// preceding ones in others.
func (t *Tool) argumentCandidates(c *base.Command, flags *flag.FlagSet, others []string) []candidate {
	if len(others) > 0 {
		return nil
	}

	switch {
	case c.Name() == "help":
		return append(t.commandNames(true), candidate{"all", "all of the help"})
	case c.Name() == "completion":
		return plainCandidates("bash", "zsh", "fish")
	case c.TakesMessage:
		return nameCandidates(flags)
	}
	return nil
}

// flagCandidates returns the candidates for the value of a flag, which begins with
// current. In a list they are for its last element.
func (t *Tool) flagCandidates(flags *flag.FlagSet, name, current string) []candidate {
	f := flags.Lookup(name)
	if f == nil {
		return nil
	}
	if c, ok := f.Value.(*base.Choice); ok {
		return plainCandidates(c.Values...)
	}

	found := plainCandidates(t.FlagValues[name]...)
	switch name {
	case "only", "message":
		found = nameCandidates(flags)
	case "versions":
		for _, m := range messagesOf(flags) {
			// A response has the name and versions of its request.
			if m.Type != model.Response && !m.Valid.Empty() {
				found = append(found, candidate{m.APIName() + "=" + m.Valid.String(), ""})
			}
		}
	case "since":
		found = plainCandidates(releases.Names()...)
	case "listener":
		var listeners []string
		for _, m := range messagesOf(flags) {
			listeners = append(listeners, m.Listeners...)
		}
		slices.Sort(listeners)
		found = plainCandidates(slices.Compact(listeners)...)
	case "accept":
		found = plainCandidates("releases", "none", "all")
		for _, rule := range schemacheck.Rules() {
			if rule.Accepted != schemacheck.Never {
				found = append(found, candidate{rule.ID, rule.Purpose})
			}
		}
	case "schemas", "overlay", "old-overlay":
		// Let the shell complete file names for an empty word.
		if current == "" {
			return nil
		}

		for _, source := range builtInSources() {
			found = append(found, candidate{source, "built in"})
		}
		found = append(found, candidate{schemaio.EmbeddedPrefix + "headers", "only the request and response headers"})
	}

	if _, isList := f.Value.(base.ListValue); isList || name == "versions" {
		given := current[:strings.LastIndex(current, ",")+1]
		for i := range found {
			found[i].word = given + found[i].word
		}
	}
	return found
}

func plainCandidates(words ...string) []candidate {
	var found []candidate
	for _, word := range words {
		found = append(found, candidate{word: word})
	}
	return found
}

// nameCandidates returns the names of APIs and messages, those of -schemas if it is
// given.
func nameCandidates(flags *flag.FlagSet) []candidate {
	var found []candidate
	for _, m := range messagesOf(flags) {
		found = append(found, candidate{m.APIName(), ""}, candidate{m.Name, ""})
	}
	slices.SortFunc(found, func(a, b candidate) int { return strings.Compare(a.word, b.word) })
	return slices.Compact(found)
}

// messagesOf returns the messages that a command with the given flags can use: those
// of -schemas, or of its default.
func messagesOf(flags *flag.FlagSet) []*model.Message {
	var sources base.List
	if f := flags.Lookup("schemas"); f != nil {
		sources = f.Value.(base.ListValue).Elements()
	}
	switch {
	case len(sources) > 0:
	case flags.Lookup("since") != nil: // commands that select versions work on one set
		sources = base.List{base.DefaultSchemas}
	default:
		sources = builtInSources()
	}

	var messages []*model.Message
	for _, source := range sources {
		set, _, _, err := load.ReadSet(load.ReadOptions{Sources: base.List{source}})
		if err != nil {
			return nil
		}
		messages = append(messages, set.Messages...)
	}
	return messages
}

// builtInSources returns the names of the built-in sets, as -schemas takes them.
func builtInSources() []string {
	var sources []string
	entries, _ := fs.ReadDir(schemas.FS(), ".")
	for _, e := range entries {
		sources = append(sources, schemaio.EmbeddedPrefix+e.Name())
	}
	return sources
}
