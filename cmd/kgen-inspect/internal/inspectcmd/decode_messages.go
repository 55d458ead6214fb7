package inspectcmd

import (
	"errors"
	"fmt"

	"github.com/kgen-go/kgen/cmd/internal/base"
	"github.com/kgen-go/kgen/internal/inspect"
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
		return errors.New("the input is empty")
	}

	parts := selectParts(opts.header, opts.frame || opts.message == "")
	hints := inspect.Hints{Version: opts.version.Version, HasVersion: opts.version.Given, Parts: parts}
	if opts.message != "" {
		hints.Message, err = findMessage(catalog, opts.message)
		if err != nil {
			return err
		}
	}

	p := &printer{opts: &opts.printOptions, palette: palette(opts.color, std.Out), std: std}
	suggest := &suggester{
		PrefixAdviser: inspect.PrefixAdviser{Catalog: catalog, Hints: hints, Option: "-version"},
		input:         src,
	}
	for decoded, err := range inspect.Messages(catalog, src, hints, opts.decodeOptions()) {
		if err != nil {
			return suggest.annotate(err)
		}
		if err := p.print(catalog, decoded); err != nil {
			return err
		}
		for _, note := range []string{suggest.adviseOn(decoded), suggest.Note(decoded)} {
			if note != "" {
				fmt.Fprintf(std.Err, "kgen-inspect: %s\n", note)
			}
		}
		suggest.advance(decoded)
	}
	return errIfFound(p.found)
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
