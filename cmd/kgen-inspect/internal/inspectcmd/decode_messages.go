package inspectcmd

import (
	"errors"
	"fmt"
	"strings"

	"github.com/kgen-go/kgen/cmd/internal/base"
	"github.com/kgen-go/kgen/internal/inspect"
	"github.com/kgen-go/kgen/internal/inspect/advice"
	"github.com/kgen-go/kgen/internal/inspect/input"
	"github.com/kgen-go/kgen/internal/inspect/layout"
)

// printMessages prints the messages in text, which is in the form selected by -in.
func printMessages(opts *decodeOptions, catalog *layout.Catalog, std base.Stdio, text []byte) error {
	src, err := input.Read(text, input.Form(opts.in))
	switch {
	case err != nil && opts.in == string(input.Auto):
		return fmt.Errorf("%w; use -in to name the form, or -in raw for the bytes themselves", err)
	case err != nil:
		return err
	case len(src) == 0:
		return errors.New("the input is empty; pass the bytes in a file or on standard input")
	}

	in := advice.Input{
		Bytes: src,
		Hints: inspect.Hints{
			Version:    opts.version.Version,
			HasVersion: opts.version.Given,
			Parts:      selectParts(opts.header, opts.frame),
		},
	}
	if opts.message != "" {
		in.File = opts.recognize(text)
		in.Hints.Message, err = findMessage(catalog, opts.message)
		if err != nil {
			return err
		}
	}

	p := &printer{opts: &opts.printOptions, palette: palette(opts.color, std.Out), std: std}
	for result, err := range advice.Messages(catalog, in, decodeFlags, opts.decodeOptions()) {
		if err != nil {
			return err
		}
		if err := p.print(catalog, result.Decoded); err != nil {
			return err
		}
		for _, note := range result.Notes {
			fmt.Fprintf(std.Err, "kgen-inspect: %s\n", note)
		}
	}
	return errIfFound(p.found)
}

// decodeFlags has the words for advice on the flags of decode.
var decodeFlags = &advice.Controls{
	Message: "-message",
	Version: "-version",
	Parts:   map[layout.Parts]string{layout.WithHeader: "-header", layout.WholeFrame: "-frame"},
	Join: func(message, parts, version string) string {
		return strings.Join(strings.Fields(message+" "+parts+" "+version), " ")
	},
	Set:          "pass",
	Unset:        "omit",
	NameMessage:  "for a response or another message, use -message and its name",
	OlderSchemas: "pass older schemas with -schemas",
	OtherSchemas: "for another Kafka release or a fork, pass its schemas with -schemas",
}

// selectParts returns the parts that the flags -header and -frame select.
func selectParts(header, frame bool) layout.Parts {
	switch {
	case header:
		return layout.WithHeader
	case frame:
		return layout.WholeFrame
	}
	return layout.BodyOnly
}

// A printer prints messages and remembers whether one was corrupt.
type printer struct {
	opts    *printOptions
	palette layout.Palette
	std     base.Stdio
	printed int
	found   bool
}

// report prints a problem of a message.
func (p *printer) report(d *layout.Decoded, problem string) {
	p.found = true
	fmt.Fprintf(p.std.Err, "%s v%d: %s\n", d.Message.Name, d.Version, problem)
}

// print prints a message and reports any fault on standard error.
func (p *printer) print(catalog *layout.Catalog, d *layout.Decoded) error {
	err := p.message(catalog, d)
	p.printed++
	if !d.OK() {
		p.report(d, d.Problem())
	}
	return err
}

// notReversible is the warning for a message that does not round-trip through
// JSON.
const notReversible = "non-canonical encoding; encoding the JSON returns different bytes"

func (p *printer) message(catalog *layout.Catalog, d *layout.Decoded) error {
	if p.opts.format == base.FormatJSON {
		if d.Fault != nil {
			return nil // the value is incomplete

		}
		text, err := d.Envelope()
		if err != nil {
			return err
		}
		if !catalog.Reversible(d) {
			p.report(d, notReversible)
		}
		return printJSON(p.std.Out, text)
	}

	if p.printed > 0 {
		fmt.Fprintln(p.std.Out)
	}
	return d.WriteText(p.std.Out, p.palette)
}
