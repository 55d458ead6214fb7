package inspectcmd

import (
	"bufio"
	"flag"
	"io"
	"os"

	"github.com/kgen-go/kgen/cmd/internal/base"
	"github.com/kgen-go/kgen/internal/inspect/layout"
)

// The values of -color.
const (
	colorAuto   = "auto"
	colorAlways = "always"
	colorNever  = "never"
)

// printOptions are the flags that decode and tap share.
type printOptions struct {
	format      string
	verbose     bool
	color       string
	full        bool
	showSecrets bool
}

// AddFlags adds the flags that mean the same in both commands.
func (opts *printOptions) AddFlags(flags *flag.FlagSet) {
	colorFlag(flags, &opts.color)
	fullFlag(flags, &opts.full)
	flags.BoolVar(&opts.showSecrets, "show-secrets", false,
		"print the passwords, tokens, secret configs and unknown tagged fields in captured calls, instead of hiding them")
}

func colorFlag(flags *flag.FlagSet, when *string) {
	base.ChoiceFlag(flags, when, "color", colorAuto,
		"when to use color; auto requires a terminal, and honors NO_COLOR and TERM=dumb",
		colorAuto, colorAlways, colorNever)
}

func fullFlag(flags *flag.FlagSet, full *bool) {
	flags.BoolVar(full, "full", false, "do not truncate long arrays and strings")
}

// decodeOptions returns the options for decoding a message that is then printed.
func (opts *printOptions) decodeOptions() layout.Options {
	return layout.Options{Full: opts.full, Values: opts.format == base.FormatJSON}
}

// errIfFound returns the result of a command that has reported corrupt data if found is set.
func errIfFound(found bool) error {
	if found {
		return base.ErrFound
	}
	return nil
}

// palette returns the colors for output to w.
func palette(when string, w io.Writer) layout.Palette {
	if when != colorAuto {
		return layout.Palette{Colored: when == colorAlways}
	}
	return layout.Palette{Colored: base.IsTerminal(w) && os.Getenv("NO_COLOR") == "" && os.Getenv("TERM") != "dumb"}
}

// bufferOutput returns std with a buffer for standard output. The caller must call flush, even
// after an error. Writing to standard error flushes too, so that a terminal shows whole lines in order.
func bufferOutput(std base.Stdio) (buffered base.Stdio, flush func() error) {
	out := bufio.NewWriter(std.Out)
	std.Out = out
	std.Err = &flushingWriter{first: out, w: std.Err}
	return std, out.Flush
}

// A flushingWriter flushes another writer before each write to w.
type flushingWriter struct {
	first *bufio.Writer
	w     io.Writer
}

func (f *flushingWriter) Write(data []byte) (int, error) {
	f.first.Flush() // the final Flush repeats any error
	return f.w.Write(data)
}
