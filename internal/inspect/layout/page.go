package layout

import (
	"bufio"
	"fmt"
	"io"
	"strings"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/value"
	"github.com/kgen-go/kgen/internal/text/phrase"
	"github.com/kgen-go/kgen/internal/text/printable"
)

// Page describes one version of an API or of another message. It has an example
// of each message.
type Page struct {
	Name    string
	Version int16
	// Examples are the request and the response, as whole frames, or the only
	// message.
	Examples []*Decoded
	catalog  *Catalog
}

// Page returns the page for messages that all have the given version. It shows
// the smallest examples, or body if that is not nil. With a body, there must be
// only one message.
func (c *Catalog) Page(
	name string, messages []*model.Message, version int16, body *value.Struct, opts Options,
) (*Page, error) {
	return c.page(name, messages, version, func(*model.Message) *value.Struct { return body }, opts)
}

// ExamplePage is like Page but shows examples with plausible, distinct values.
func (c *Catalog) ExamplePage(name string, messages []*model.Message, version int16, opts Options) (*Page, error) {
	return c.page(name, messages, version, func(m *model.Message) *value.Struct {
		return value.Example(m, version)
	}, opts)
}

func (c *Catalog) page(name string, messages []*model.Message, version int16,
	body func(*model.Message) *value.Struct, opts Options,
) (*Page, error) {
	page := &Page{Name: name, Version: version, catalog: c}
	for _, m := range messages {
		if err := c.CheckVersion(m, version); err != nil {
			return nil, err
		}
		parts := BodyOnly
		if m.Type == model.Request || m.Type == model.Response {
			parts = WholeFrame
		}

		d, err := c.Instance(m, version, parts, body(m), opts)
		if err != nil {
			return nil, err
		}
		page.Examples = append(page.Examples, d)
	}
	return page, nil
}

// Fact is a line at the top of a page.
type Fact struct{ Name, Value string }

// Facts returns the schema metadata at the top of the page.
func (p *Page) Facts() []Fact {
	first := p.Examples[0].Message
	var facts []Fact
	if first.HasAPIKey {
		name := "Record type" // the name in the format of metadata records
		if first.Type == model.Request || first.Type == model.Response {
			name = "API key"
		}
		facts = append(facts, Fact{name, fmt.Sprint(first.APIKey)})
	}
	facts = append(facts,
		Fact{"Encoded at", fmt.Sprintf("v%d", p.Version)},
		Fact{"Flexible versions", first.Flexible.String()})

	var headers []string
	for _, d := range p.Examples {
		if d.HeaderMessage != nil {
			headers = append(headers, fmt.Sprintf("%s v%d", kindWord(d.Message), d.HeaderVersion))
		}
	}
	if len(headers) > 0 {
		facts = append(facts, Fact{"Headers", strings.Join(headers, ", ")})
	}

	for _, d := range p.Examples {
		versions := d.Message.Valid.String()
		if d.Message.EndsUnstable() {
			versions += fmt.Sprintf(" (%d is unstable)", d.Message.Valid.High)
		}
		facts = append(facts, Fact{Title(d.Message) + " versions", versions})
	}

	if len(first.Listeners) > 0 {
		facts = append(facts, Fact{"Listeners", printable.Line(strings.Join(first.Listeners, ", "))})
	}
	if within, found := p.containers(); found {
		facts = append(facts, within)
	}
	if !first.Deprecated.Empty() {
		facts = append(facts, Fact{"Deprecated versions", first.Deprecated.String()})
	}

	for _, d := range p.Examples {
		facts = append(facts, Fact{Title(d.Message) + " size", phrase.Count(len(d.Bytes), "byte")})
	}
	return facts
}

// kindWord returns "request", "response" or "message".
func kindWord(m *model.Message) string {
	switch m.Type {
	case model.Request, model.Response:
		return string(m.Type)
	}
	return "message"
}

// Title returns "Request", "Response" or "Message".
func Title(m *model.Message) string {
	word := kindWord(m)
	return strings.ToUpper(word[:1]) + word[1:]
}

// Summary describes an example in one line.
func (d *Decoded) Summary() string {
	header := ""
	if d.HeaderMessage != nil {
		header = fmt.Sprintf(", %s header v%d", d.Message.Type, d.HeaderVersion)
	}
	return fmt.Sprintf("%s v%d%s, %s", d.Message.Name, d.Version, header, phrase.Count(len(d.Bytes), "byte"))
}

// WriteText writes the page for a terminal.
func (p *Page) WriteText(w io.Writer, palette Palette) error {
	b := bufio.NewWriter(w)
	fmt.Fprintf(b, "%s\n\n", p.Name)
	for _, fact := range p.Facts() {
		fmt.Fprintf(b, "%-20s %s\n", fact.Name, fact.Value)
	}

	for _, d := range p.Examples {
		fmt.Fprintf(b, "\n%s: %s\n\n", Title(d.Message), d.Summary())
		if palette.Colored {
			b.WriteString(legend(d, palette) + "\n\n")
		}
		if err := d.WriteHex(b, palette); err != nil {
			return err
		}
		b.WriteByte('\n')
		if err := d.WriteText(b, palette); err != nil {
			return err
		}

		if file := p.catalog.File(d.Message); file != nil {
			fmt.Fprintf(b, "\nSchema %s:\n\n", printable.Line(file.Name))
			for line := range strings.Lines(file.Format()) {
				fmt.Fprintln(b, printable.Line(strings.TrimSuffix(line, "\n")))
			}
		}
	}
	return b.Flush()
}

// legend returns the names of the categories in d, in their colors.
func legend(d *Decoded, palette Palette) string {
	var words []string
	for _, c := range d.Categories() {
		words = append(words, palette.Paint(c, c.String()))
	}
	return strings.Join(words, "  ")
}

// containers returns the fact about where the page's messages occur.
func (p *Page) containers() (fact Fact, found bool) {
	var list []string
	for _, d := range p.Examples {
		list = append(list, p.catalog.Containers(d.Message)...)
	}
	return Fact{"Within", strings.Join(list, "; ")}, len(list) > 0
}
