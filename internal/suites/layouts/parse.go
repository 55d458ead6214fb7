package layouts

import (
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Parse reads messages in the notation of layouts.txt. An error names the line.
func Parse(text string) ([]*Message, error) {
	p := parser{names: map[string]bool{}}
	for i, line := range strings.Split(text, "\n") {
		if err := p.line(line); err != nil {
			return nil, fmt.Errorf("line %d: %w", i+1, err)
		}
	}
	return p.messages, nil
}

type parser struct {
	messages []*Message
	names    map[string]bool // of the messages
	open     []scope         // the last message and the structs that can get more fields, by depth
}

// A scope is a message or a struct.
type scope struct {
	versions Range
	fields   *[]*Field
}

var identifier = regexp.MustCompile(`^[A-Za-z]\w*$`)

func (p *parser) line(line string) error {
	words := strings.Fields(line) // also drops the CR of a CRLF
	if len(words) == 0 || strings.HasPrefix(words[0], "#") {
		return nil
	}

	name := words[0]
	if !identifier.MatchString(name) {
		return fmt.Errorf("invalid name %q", name)
	}
	unindented := strings.TrimLeft(line, "\t")
	if !strings.HasPrefix(unindented, name) {
		return errors.New("indent with tabs only")
	}

	depth := len(line) - len(unindented)
	switch {
	case depth == 0:
		return p.message(name, words[1:])
	case depth > len(p.open):
		return fmt.Errorf("field %s is not in a message or struct", name)
	case len(words) == 1:
		return fmt.Errorf("field %s has no type", name)
	}
	p.open = p.open[:depth]
	return p.field(name, words[1], words[2:])
}

func (p *parser) message(name string, words []string) error {
	if p.names[name] {
		return fmt.Errorf("duplicate message %s", name)
	}

	a := newAttributes(words)
	m := &Message{
		Name:     name,
		Key:      a.number("key"),
		Versions: a.versions("versions", Range{0, math.MaxInt16 + 1}),
	}
	if m.Versions.Empty() && a.err == nil {
		return fmt.Errorf("message %s has no versions", name)
	}
	m.Flexible = a.versions("flexible", m.Versions)
	for i := range m.Headers {
		m.Headers[i] = a.versions("header"+strconv.Itoa(i), m.Versions)
	}
	if err := a.finish(); err != nil {
		return err
	}

	p.messages = append(p.messages, m)
	p.names[name] = true
	p.open = []scope{{m.Versions, &m.Fields}}
	return nil
}

func (p *parser) field(name, typ string, words []string) error {
	element, isArray := strings.CutPrefix(typ, "[]")
	if _, isScalar := zeros[element]; !isScalar && element != "struct" {
		return fmt.Errorf("unknown type %q", typ)
	}

	parent := p.open[len(p.open)-1]
	a := newAttributes(words)
	f := &Field{
		Name:     name,
		Type:     element,
		Array:    isArray,
		Tag:      a.number("tag"),
		Versions: a.versions("versions", parent.versions),
	}
	if f.Versions.Empty() {
		f.Versions = parent.versions
	}
	f.Null = a.versions("null", f.Versions)
	f.Classic = a.versions("classic", f.Versions)
	if err := a.finish(); err != nil {
		return err
	}

	flexible := p.messages[len(p.messages)-1].Flexible
	switch {
	case !f.Null.Empty() && !f.HasLength() && f.Type != "struct":
		return fmt.Errorf("type %s cannot be null", typ)
	case !f.Classic.Empty() && !f.HasLength():
		return fmt.Errorf("type %s has no length", typ)
	case f.Tag != None && !flexible.covers(f.Versions):
		return fmt.Errorf("field %s is tagged in a version that is not flexible", name)
	}

	*parent.fields = append(*parent.fields, f)
	if f.Type == "struct" {
		p.open = append(p.open, scope{f.Versions, &f.Fields})
	}
	return nil
}

// attributes hands out the attributes of a line, and keeps the first error.
type attributes struct {
	unread []string
	err    error
}

func newAttributes(words []string) *attributes { return &attributes{unread: words} }

// take removes an attribute, and returns the text after its name, such as "=3+".
func (a *attributes) take(name string) (rest string, found bool) {
	for i, word := range a.unread {
		if word == name || strings.HasPrefix(word, name+"=") {
			a.unread = slices.Delete(a.unread, i, i+1)
			return word[len(name):], true
		}
	}
	return "", false
}

// number returns the value of an attribute, or None if the line lacks it.
func (a *attributes) number(name string) int {
	rest, found := a.take(name)
	if !found {
		return None
	}

	n, ok := parseNumber(strings.TrimPrefix(rest, "="))
	if !ok {
		a.fail("%q: want a number from 0 to %d", name+rest, math.MaxInt16)
	}
	return n
}

// versions returns the value of an attribute, which must be a part of all.
// The range is empty if the line lacks the attribute.
func (a *attributes) versions(name string, all Range) Range {
	rest, found := a.take(name)
	if !found {
		return Range{}
	}
	if rest == "" {
		return all
	}

	r, ok := parseRange(rest[len("="):], all)
	if !ok {
		a.fail("%q: want a range within %d-%d", name+rest, all.From, all.Below-1)
	}
	return r
}

func (a *attributes) fail(format string, args ...any) {
	if a.err == nil {
		a.err = fmt.Errorf(format, args...)
	}
}

// finish returns the first error. An attribute that was not read is one.
func (a *attributes) finish() error {
	if len(a.unread) > 0 {
		a.fail("unknown or duplicate attribute %q", a.unread[0])
	}
	return a.err
}

func parseRange(text string, all Range) (r Range, ok bool) {
	first, last, hasLast := strings.Cut(text, "-")
	if !hasLast {
		last = first
	}
	if open, isOpen := strings.CutSuffix(text, "+"); isOpen {
		first, last = open, strconv.Itoa(all.Below-1)
	}

	from, fromOK := parseNumber(first)
	to, toOK := parseNumber(last)
	r = Range{from, to + 1}
	return r, fromOK && toOK && from <= to && all.covers(r)
}

// parseNumber accepts what fits in an int16 and is not negative.
func parseNumber(text string) (n int, ok bool) {
	u, err := strconv.ParseUint(text, 10, 15)
	return int(u), err == nil
}
