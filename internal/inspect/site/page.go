package site

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"html/template"
	"io"
	"strings"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/inspect/site/markup"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/text/printable"
)

// page is the input of the template for pages.
type page struct {
	Title, Set string
	About      string // one sentence
	Decoder    bool   // the site has a decoder
	// Style and Script are set if the page must not need other files.
	Style    template.CSS
	Script   template.JS
	Versions []versionPart
	Messages []messagePart
}

// versionPart describes the layout of one version.
type versionPart struct {
	Version  int16
	Latest   bool // shown first
	Note     string
	Facts    []layout.Fact
	Examples []template.HTML // the bytes and the tree of each message
}

// messagePart describes a message in all its versions.
type messagePart struct {
	Title, Name string
	History     [][]string // the lines of each paragraph
	Versions    []int16
	Fields      []field
	Schema      string
}

// page returns the page about s.
func (s *subject) page(catalog *layout.Catalog, set string, hasDecoder bool) ([]byte, error) {
	p := page{Title: s.name, Set: set, About: summaryOf(s.messages[0]), Decoder: hasDecoder}
	latest := layout.LatestStable(s.messagesIn(s.versions().High)[0])
	for version := s.versions().Low; version <= s.versions().High; version++ {
		messages := s.messagesIn(version)
		if len(messages) == 0 {
			continue
		}

		one, err := catalog.ExamplePage(s.name, messages, version, layout.Options{})
		if err != nil {
			return nil, err
		}
		part := newVersionPart(one)
		part.Latest = version == latest
		p.Versions = append(p.Versions, part)
	}

	for _, m := range s.messages {
		p.Messages = append(p.Messages, newMessagePart(catalog, m))
	}
	return execute("page.html.tmpl", p)
}

// Single writes a page about one version. The page needs no other file.
func Single(w io.Writer, catalog *layout.Catalog, one *layout.Page) error {
	part := newVersionPart(one)
	part.Latest = true
	p := page{
		Title:    one.Name,
		About:    summaryOf(one.Examples[0].Message),
		Style:    template.CSS(asset("style.css")),
		Script:   template.JS(asset("script.js")),
		Versions: []versionPart{part},
	}
	for _, d := range one.Examples {
		p.Messages = append(p.Messages, newMessagePart(catalog, d.Message))
	}

	content, err := execute("page.html.tmpl", p)
	if err != nil {
		return err
	}
	_, err = w.Write(content)
	return err
}

func newVersionPart(one *layout.Page) versionPart {
	m := one.Examples[0].Message
	part := versionPart{Version: one.Version, Facts: one.Facts()}
	switch {
	case m.Unstable && one.Version == m.Valid.High:
		part.Note = "unstable"
	case m.Deprecated.Contains(one.Version):
		part.Note = "deprecated"
	}

	for _, d := range one.Examples {
		var b bytes.Buffer
		markup.Example(&b, layout.Title(d.Message), d.Summary(), &d.Tree)
		part.Examples = append(part.Examples, template.HTML(b.String()))
	}
	return part
}

func newMessagePart(catalog *layout.Catalog, m *model.Message) messagePart {
	part := messagePart{Title: layout.Title(m), Name: m.Name, Fields: fields(catalog, m)}
	for version := m.Valid.Low; version <= m.Valid.High; version++ {
		part.Versions = append(part.Versions, version)
	}

	for paragraph := range strings.SplitSeq(strings.Join(documentation(m), "\n"), "\n\n") {
		if paragraph != "" {
			part.History = append(part.History, printableLines(paragraph))
		}
	}
	if file := catalog.File(m); file != nil {
		part.Schema = strings.Join(printableLines(file.Format()), "\n")
	}
	return part
}

// printableLines splits text into lines and makes control characters visible.
func printableLines(text string) []string {
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		lines[i] = printable.Line(line)
	}
	return lines
}

// field is a line of the table of fields.
type field struct {
	Name  string
	Depth int
	// Type is the type in the schema. Notes are its other properties. Holds is the
	// message that its bytes may contain.
	Type, Versions, Notes, Holds, About string
	Cells                               []cell // one for each version of the message
}

// cell describes a field in one version.
type cell struct{ Class, Text, Title string }

// fields returns the fields of m and of its nested structs, in order.
func fields(catalog *layout.Catalog, m *model.Message) []field {
	var list []field
	var add func(s *model.Struct, depth int, within model.Versions)
	add = func(s *model.Struct, depth int, within model.Versions) {
		for _, f := range s.Fields {
			// A common struct has the versions of all fields that use it, so restrict them
			// to those of this field.
			here := *f
			for _, versions := range []*model.Versions{&here.Versions, &here.Nullable, &here.Tagged} {
				*versions = versions.Intersect(within)
			}

			row := newField(m, &here, depth)
			if inner := catalog.MessageIn(m, f); inner != nil {
				row.Holds = inner.Name
			}
			list = append(list, row)
			if inner := f.Type.Inner(); inner != nil {
				add(inner, depth+1, here.Versions)
			}
		}
	}
	add(m.Body, 0, m.Valid)
	return list
}

func newField(m *model.Message, f *model.Field, depth int) field {
	row := field{
		Name:     f.Name,
		Depth:    depth,
		Type:     f.Type.String(),
		Versions: f.Versions.String(),
		About:    printable.Line(f.About),
	}

	var notes []string
	if !f.Nullable.Empty() {
		notes = append(notes, "nullable "+f.Nullable.String())
	}
	if !f.Tagged.Empty() {
		notes = append(notes, fmt.Sprintf("tag %d in %s", f.Tag, f.Tagged))
	}
	if f.Default.Explicit {
		notes = append(notes, "default "+defaultText(f))
	}
	if f.Ignorable {
		notes = append(notes, "ignorable")
	}
	if f.MapKey {
		notes = append(notes, "key of its array")
	}
	row.Notes = printable.Line(strings.Join(notes, ", "))

	for version := m.Valid.Low; version <= m.Valid.High; version++ {
		row.Cells = append(row.Cells, newCell(f, version))
	}
	return row
}

func newCell(f *model.Field, version int16) cell {
	switch {
	case !f.Versions.Contains(version):
		return cell{Class: "no", Title: fmt.Sprintf("%s is not in version %d", f.Name, version)}
	case f.Tagged.Contains(version):
		return cell{"tag", fmt.Sprintf("t%d", f.Tag), fmt.Sprintf("%s is tag %d in version %d", f.Name, f.Tag, version)}
	case f.Nullable.Contains(version):
		return cell{"null", "n", fmt.Sprintf("%s is nullable in version %d", f.Name, version)}
	}
	return cell{"yes", "+", fmt.Sprintf("%s is in version %d", f.Name, version)}
}

// defaultText returns a field's default as JSON.
func defaultText(f *model.Field) string {
	var v any
	switch f.Type.Kind {
	case model.Bool:
		v = f.Default.Bool
	case model.Float64:
		v = f.Default.Float
	case model.String:
		v = f.Default.String
	case model.UUID:
		v = base64.RawURLEncoding.EncodeToString(f.Default.UUID[:])
	case model.Bytes, model.Array, model.StructKind, model.Records:
		v = ""
	default:
		v = f.Default.Int
	}
	if f.Default.Null {
		v = nil
	}

	var text strings.Builder
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false) // the template escapes it
	if err := encoder.Encode(v); err != nil {
		return fmt.Sprint(v) // infinity, which JSON does not support
	}
	return strings.TrimSuffix(text.String(), "\n")
}
