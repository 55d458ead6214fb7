package inspectcmd

import (
	"flag"
	"io"
	"os"

	"github.com/kgen-go/kgen/cmd/kgen/internal/base"
	"github.com/kgen-go/kgen/internal/inspect/layout"
)

// The values of -color.
const (
	colourAuto   = "auto"
	colourAlways = "always"
	colourNever  = "never"
)

// printOptions are the flags that decode and tap share.
type printOptions struct {
	format  string
	verbose bool
	colour  string
	full    bool
}

// AddFlags adds the flags that mean the same in both commands.
func (opts *printOptions) AddFlags(flags *flag.FlagSet) {
	colourFlag(flags, &opts.colour)
	fullFlag(flags, &opts.full)
}

func colourFlag(flags *flag.FlagSet, when *string) {
	base.ChoiceFlag(flags, when, "color", colourAuto, "use colours; auto means on a terminal, unless the environment has NO_COLOR or TERM=dumb",
		colourAuto, colourAlways, colourNever)
}

func fullFlag(flags *flag.FlagSet, full *bool) {
	flags.BoolVar(full, "full", false, "print all of long arrays and strings")
}

// decodeOptions returns the options for decoding a message that is then printed.
func (opts *printOptions) decodeOptions() layout.Options {
	return layout.Options{Full: opts.full, Values: opts.format == base.FormatJSON}
}

// palette returns the colours for output to w.
func palette(when string, w io.Writer) layout.Palette {
	if when != colourAuto {
		return layout.Palette{Coloured: when == colourAlways}
	}
	return layout.Palette{Coloured: base.IsTerminal(w) && os.Getenv("NO_COLOR") == "" && os.Getenv("TERM") != "dumb"}
}
