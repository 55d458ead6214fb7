package kframe

import (
	"fmt"
	"math"

	"github.com/kgen-go/kgen/kwire"
)

// In flexible versions, every struct ends with a section of tagged fields: their count,
// and then the number, size and content of each, in ascending order of their numbers.
//
//	02     00 01 aa        03 01 01
//	count  tag 0, 1 byte   tag 3, 1 byte
//
// If the program reads tags 1 and 3 of this section, the cursor first stores the defaults
// of both. It then passes tag 0, and pushes a level for tag 3, whose steps
// overwrite the default. Tag 1 keeps its default. If the frame is being changed, the
// cursor also records that tag 1 belongs before tag 3, in case it must be inserted.
//
// A broker ignores the size of a tagged field that it knows, and goes on where the value ends. With a
// wrong size, a cursor that skipped the field would see other rows than the broker. So it reads every
// tagged field of the schema, and skips only unknown ones by their size.

// afterAllTags stands for the number of the next tagged field at the end of a section.
const afterAllTags = math.MaxInt

// enterSection reads the count of a section, and pushes a level if there is anything to read.
func (c *cursor) enterSection(s *step, at int) event {
	count, from := uvarint(c.input, at)
	if from < 0 {
		return c.noLength(from, at)
	}

	c.advance(from)
	for k := range s.tags {
		c.setDefaults(&s.tags[k], at)
	}
	if count > 0 || s.hasImplied {
		c.push(level{kind: sectionLevel, list: s, count: count, left: count, prefix: at})
	} else if c.edit != nil {
		c.recordOmitted(s.tags, afterAllTags, from)
	}
	return proceed
}

// setDefaults stores the default of t, in case the section at the given offset omits t.
func (c *cursor) setDefaults(t *tag, section int) {
	for _, binding := range t.bindings {
		binding.set(c.rows, binding.defaultBytes)
		if c.edit != nil {
			c.edit.cells[binding.cell] = cell{from: unknownOffset, section: section}
			c.recordStart(binding, section)
		}
	}
}

// continueSection goes on to the next tagged field of l, or leaves l after the last.
func (c *cursor) continueSection(l *level) event {
	if l.list.hasImplied {
		if ev := c.readImplied(l); ev != proceed {
			return ev
		}
	}
	if l.left > 0 {
		return c.nextTag(l)
	}

	if c.edit != nil {
		c.recordOmitted(l.list.tags, afterAllTags, c.pos)
	}
	c.pop()
	return proceed
}

// nextTag enters the tagged field at the cursor if the schema has it, and otherwise skips it.
func (c *cursor) nextTag(l *level) event {
	start := c.pos
	number, sizeAt := uvarint(c.input, start)
	if sizeAt < 0 {
		return c.noLength(sizeAt, start)
	}
	size, from := uvarint(c.input, sizeAt)
	if from < 0 {
		return c.noLength(from, sizeAt)
	}
	if size > farthest-from {
		return c.fail(sizeAt, kwire.ErrBadLength, fmt.Sprintf("invalid size %d", size))
	}

	l.left--
	if c.edit != nil {
		c.recordOmitted(l.list.tags, number, start)
	}

	t := l.list.findTag(number)
	if t == nil {
		c.pos = from + size
		return proceed
	}
	c.push(level{
		kind:   taggedLevel,
		steps:  t.steps,
		tag:    t,
		start:  start,
		prefix: sizeAt,
		end:    from + size,
	})
	c.pos = from
	return proceed
}

// findTag returns the tagged field of a section with the given number, or nil.
func (s *step) findTag(number int) *tag {
	for _, tags := range [...][]tag{s.tags, s.checked} {
		for k := range tags {
			if tags[k].number == number {
				return &tags[k]
			}
		}
	}
	return nil
}

// leaveTaggedField checks the size of l, and returns to the section.
func (c *cursor) leaveTaggedField(l *level) event {
	// A Stream or Copy that has already dropped the declared end ignores the size, as
	// kwire.Lenient does. The steps have read the whole field, so the cursor is at its real end.
	if l.end < 0 {
		c.pop()
		return proceed
	}

	if c.pos > l.end {
		return c.fail(c.pos, kwire.ErrTagSize, "tagged field is longer than its size")
	}
	if c.pos < l.end {
		return c.fail(c.pos, kwire.ErrTagSize, "tagged field is shorter than its size")
	}

	if c.edit != nil && c.mayBeDefault(l) {
		if c.pos > len(c.input) {
			return needInput
		}
		c.dropTagIfDefault(l)
	}

	c.pop()
	return proceed
}
