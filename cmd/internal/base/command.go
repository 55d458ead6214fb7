package base

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/text/printable"
	"github.com/kgen-go/kgen/internal/text/spelling"
)

// A Command is one of a tool's commands or, without options, a help topic.
type Command struct {
	Usage string // its synopsis without the tool's name; the first word is its name
	Short string // what it does, for the list of commands
	Long  string // its description, as paragraphs and blocks indented by a tab

	// Options returns the command's options with their defaults.
	Options func() Options

	// FlagGroups arranges the flags in the help. Any flags that it omits come first, in alphabetical order.
	FlagGroups []FlagGroup

	// TakesMessage makes shells complete the first argument as the name of an API or a message.
	TakesMessage bool
}

// A FlagGroup is a list of flags that the help shows under one title.
type FlagGroup struct {
	Title string   // if it is empty, the help omits these flags
	Names []string // the help skips those that the command lacks, so that commands can share groups
}

// Options hold the parsed command line of a command.
type Options interface {
	AddFlags(flags *flag.FlagSet)
	// Complete adds the arguments that are not flags and checks the whole command
	// line. Any error is a usage error.
	Complete(args []string) error
	// Run does the command's work. It returns [ErrFound] if it has reported errors
	// in the user's files; the caller prints all other errors.
	Run(std Stdio) error
}

// Name returns the first word of the usage line.
func (c *Command) Name() string {
	name, _, _ := strings.Cut(c.Usage, " ")
	return name
}

// Suggest returns ` (did you mean "lint"?)` if one of the known words is similar
// to word or begins with it, and an empty string otherwise.
func Suggest(word string, known []string) string {
	similar := spelling.Meant(word, known)
	if similar == "" {
		return ""
	}
	return fmt.Sprintf(" (did you mean %q?)", similar)
}

// Start runs the command with the given arguments, or prints its help.
func (c *Command) Start(args []string, std Stdio) error {
	opts := c.Options()
	err := Parse(c.Name(), opts, args)
	if errors.Is(err, flag.ErrHelp) {
		return c.PrintHelp(std.Out)
	}
	if err == nil {
		err = opts.Run(std)
	}

	if usage, ok := errors.AsType[*UsageError](err); ok {
		usage.Command = c.Name()
	}
	return err
}

// Parse fills the options of the command called name with its arguments. Every
// error is a [UsageError] or flag.ErrHelp.
func Parse(name string, opts Options, args []string) error {
	flags := NewFlagSet(name)
	opts.AddFlags(flags)

	others, err := ParseMixed(flags, args)
	if err == nil {
		err = opts.Complete(others)
	}

	if err == nil || errors.Is(err, flag.ErrHelp) {
		return err
	}
	return &UsageError{name, err.Error()}
}

// NoArguments returns an error unless args is empty.
func NoArguments(args []string) error {
	if len(args) > 0 {
		return fmt.Errorf("unexpected argument %q", args[0])
	}
	return nil
}

// HasVersionFlag reports whether args start with the flag that prints kgen's version.
// With a value, as in "-version Fetch=12", that flag is a mistake for -versions or -since.
func HasVersionFlag(args []string) bool {
	isFirst := len(args) > 0 && (args[0] == "-version" || args[0] == "--version")
	hasValue := len(args) > 1 && versionsValue.MatchString(args[1])
	return isFirst && !hasValue
}

// versionsValue matches a value of -versions or -since, but not the flags or packages that a wrapper appends.
var versionsValue = regexp.MustCompile(`^\d|^[^-].*=`)

// NewFlagSet returns a flag set that leaves printing errors to the caller.
func NewFlagSet(name string) *flag.FlagSet {
	flags := flag.NewFlagSet(name, flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	flags.Usage = func() {}
	return flags
}

// ParseMixed parses args, in which flags may come before and after other
// arguments, and returns the other arguments.
func ParseMixed(flags *flag.FlagSet, args []string) ([]string, error) {
	if err := missingValue(flags, args); err != nil {
		return nil, err
	}

	var others []string
	for {
		if err := flags.Parse(args); err != nil {
			return nil, explainFlag(flags, err)
		}
		if flags.NArg() == 0 {
			return others, nil
		}
		others = append(others, flags.Arg(0))
		args = flags.Args()[1:]
	}
}

// missingValue returns an error if another flag follows one that needs a value.
// The flag package would treat the second flag as the value.
func missingValue(flags *flag.FlagSet, args []string) error {
	known := func(arg string) *flag.Flag {
		if !strings.HasPrefix(arg, "-") {
			return nil
		}
		return flags.Lookup(strings.TrimPrefix(arg[1:], "-"))
	}

	for i := 0; i+1 < len(args) && args[i] != "--"; i++ {
		f := known(args[i])
		if f == nil {
			continue
		}
		if b, ok := f.Value.(interface{ IsBoolFlag() bool }); ok && b.IsBoolFlag() {
			continue
		}

		i++
		if next, _, _ := strings.Cut(args[i], "="); known(next) != nil {
			return fmt.Errorf("-%s needs a value, but %s follows it", f.Name, printable.Line(args[i]))
		}
	}
	return nil
}

// flagAdvice says what to do instead of passing a command a flag that only other commands have.
var flagAdvice = map[string]string{
	"lint -schemas":    "lint takes its sources as arguments, as in: kgen lint schemas",
	"compare -schemas": "compare takes its sources as arguments, as in: kgen compare old new",
	"init -report":     "run init without it, and then add it to the go:generate directive in doc.go",
}

// explainFlag adds advice or a similar flag to the error for an unknown one.
func explainFlag(flags *flag.FlagSet, err error) error {
	unknown, found := strings.CutPrefix(err.Error(), "flag provided but not defined: -")
	if !found {
		return err
	}

	if advice, found := flagAdvice[flags.Name()+" -"+unknown]; found {
		return fmt.Errorf("unknown flag -%s; %s", unknown, advice)
	}
	if unknown == FormatJSON && hasFormat(flags, FormatJSON) {
		return errors.New(`unknown flag -json (did you mean "-format json"?)`)
	}

	var names []string
	flags.VisitAll(func(f *flag.Flag) { names = append(names, "-"+f.Name) })
	return fmt.Errorf("unknown flag -%s%s", printable.Line(unknown), Suggest("-"+unknown, names))
}

// hasFormat reports whether the command has a -format flag that accepts word.
func hasFormat(flags *flag.FlagSet, word string) bool {
	f := flags.Lookup("format")
	if f == nil {
		return false
	}
	choice, ok := f.Value.(*Choice)
	return ok && slices.Contains(choice.Values, word)
}

// NoFlags is for commands without flags.
type NoFlags struct{}

func (NoFlags) AddFlags(*flag.FlagSet) {}

// Stdio has the streams that a command reads from and writes to.
type Stdio struct {
	In       io.Reader
	Out, Err io.Writer
}

// ErrFound means that the command has done its work and has reported errors or
// differences.
var ErrFound = errors.New("found")

// A UsageError reports an invalid command line.
type UsageError struct {
	Command string // the command whose help to point to; empty for the tool's own
	text    string
}

func (e *UsageError) Error() string { return e.text }

// Usagef returns a [UsageError] for the running command.
func Usagef(format string, args ...any) error {
	return &UsageError{text: fmt.Errorf(format, args...).Error()}
}
