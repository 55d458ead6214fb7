package schema

import (
	"bytes"
	"regexp"
	"strings"
)

// object parses the members of v and the closing bracket.
func (p *parser) object(v *Value) *syntaxError {
	err := p.list(v, '}', func() (*Value, *syntaxError) {
		m, err := p.member(v)
		if err != nil {
			return nil, err
		}
		return m.Value, nil
	})
	for _, m := range v.Members {
		delete(p.keys, objectKey{v, m.Key}) // keeps the map small
	}
	return err
}

// array parses the elements of v and the closing bracket.
func (p *parser) array(v *Value) *syntaxError {
	return p.list(v, ']', func() (*Value, *syntaxError) {
		item, err := p.value()
		v.Items = append(v.Items, item)
		return item, err
	})
}

// list parses a comma-separated list of elements up to the closing bracket. It
// calls element to parse each one.
func (p *parser) list(v *Value, closing byte, element func() (*Value, *syntaxError)) *syntaxError {
	var (
		last     *Value // the previous element, if any
		lastLine int    // the line where last ends
		comma    Pos    // the comma after last, if there was one
	)
	for {
		if err := p.skipSpace(); err != nil {
			return err
		}
		if last != nil {
			p.attachTrailing(last, lastLine)
		}

		c := p.peek()
		switch {
		case p.errorCount >= maxErrors:
			return p.errorf("too many syntax errors")
		case c == closing:
			if comma.IsValid() {
				p.report(errorAt(comma, "a comma before the closing '%c' is not allowed", closing))
			}
			p.offset++
			v.EndComments = p.takeComments()
			return nil
		case c == ',' && last != nil && !comma.IsValid():
			comma = p.pos()
			p.offset++
			continue
		case c == ',':
			p.report(p.errorf("want %s, found %s", wantedIn(closing, last, comma), p.found()))
			p.offset++
			continue
		case p.atEnd():
			return p.errorf("want %s, found %s", wantedIn(closing, last, comma), p.found())
		case c == ']' || c == '}':
			err := p.errorf("missing '%c' before %s", closing, p.found())
			err.also = &Related{Path: p.path, Pos: v.Pos, Note: "opening bracket"}
			return err
		case last != nil && !comma.IsValid():
			err := p.errorf("missing comma before %s", p.found())
			if !startsElement(c, closing) {
				return err // no element starts here, so more than the comma is wrong
			}
			p.report(err)
		}

		value, err := element()
		if err != nil {
			return err
		}
		last, lastLine, comma = value, p.line, Pos{}
		p.recovered = true
	}
}

// startsElement reports whether c clearly starts an element of the list that
// ends with closing. Letters do not count, although they start true, false and null.
func startsElement(c, closing byte) bool {
	if closing == '}' {
		return c == '"' // a member starts with its key
	}
	return isDigit(c) || strings.IndexByte(`"{[-`, c) >= 0
}

// wantedIn describes for error messages what may come next in a list. The list
// ends with the bracket closing. last is the previous element, or nil, and
// comma is the comma after it, if there was one.
func wantedIn(closing byte, last *Value, comma Pos) string {
	element := "a value"
	if closing == '}' {
		element = "a key"
	}
	switch {
	case comma.IsValid():
		return element
	case last == nil:
		return element + " or '" + string(closing) + "'"
	}
	return "',' or '" + string(closing) + "'"
}

// member parses a key, a colon and a value, and adds them to object. If object
// already has the key, member reports a diagnostic instead.
func (p *parser) member(object *Value) (*Member, *syntaxError) {
	m := &Member{KeyPos: p.pos(), Comments: p.takeComments()}
	var err *syntaxError
	m.Key, err = p.key()
	if err != nil {
		return nil, err
	}

	if err := p.skipSpace(); err != nil {
		return nil, err
	}
	if p.peek() != ':' {
		return nil, p.errorf("want ':' after key %q, found %s", m.Key, p.found())
	}
	p.offset++
	if err := p.skipSpace(); err != nil {
		return nil, err
	}

	start := p.offset
	if c := p.peek(); c == ',' || c == '}' {
		p.report(p.errorf("want a value, found %s", p.found()))
		m.Value = &Value{Kind: Null, Pos: p.pos()}
		return m, nil
	}
	m.Value, err = p.value()
	if err != nil {
		return nil, err
	}

	text := p.text[start:p.offset]
	id := objectKey{object, m.Key}
	if first, duplicate := p.keys[id]; duplicate {
		p.reportDuplicate(m, first, bytes.Equal(first.text, text))
	} else {
		p.keys[id] = keyUse{m.KeyPos, text}
		object.Members = append(object.Members, m)
	}
	return m, nil
}

// bareKey matches a key without quotes and the colon after it.
var bareKey = regexp.MustCompile(`^([A-Za-z_][A-Za-z0-9_]*)[ \t]*:`)

// key parses the key of a member. A key without quotes is reported but
// accepted.
func (p *parser) key() (string, *syntaxError) {
	if p.peek() == '"' {
		return p.stringLiteral()
	}

	err := p.errorf("want a key in double quotes, found %s", p.found())
	bare := bareKey.FindSubmatch(p.text[p.offset:])
	if bare == nil || p.errorLine == p.line { // perhaps a word within a string
		return "", err
	}
	p.report(err)
	p.offset += len(bare[1])
	return string(bare[1]), nil
}

func (p *parser) reportDuplicate(m *Member, first keyUse, same bool) {
	message := "duplicate key \"" + m.Key + "\""
	if !same {
		message += " with a different value"
	}
	p.diagnostics = append(p.diagnostics, Diagnostic{
		Path:    p.path,
		Pos:     m.KeyPos,
		Message: message,
		Rule:    RuleRepeatedKey,
		Warning: same,
		Also:    &Related{Path: p.path, Pos: first.pos, Note: "first used"},
	})
}
