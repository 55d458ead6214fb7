package kframe

import (
	"fmt"

	"github.com/kgen-go/kgen/kwire"
)

// A cursor passes an array in one of two ways. If the elements have rows, it runs their
// steps for each. Otherwise it leaves them to shape.skipAll, which is faster but stops before
// an element that is truncated or invalid. The steps of that element then tell which it is.
//
// Suppose that the input ends within the third of five elements without rows. enterArray skips
// two. The steps of the third wait for more input, and continueArray then skips the last two.

// enterArray reads a count, and pushes a level for the elements that it cannot skip at once.
func (c *cursor) enterArray(s *step, at int) event {
	count, from := s.kind.length(c.input, at)
	switch {
	case from < 0:
		return c.noLength(from, at)
	case count < -1:
		return c.badLength(at, count)
	case count > 0 && s.hasEmptyElements:
		if ev := c.admitEmptyElements(count, at, from); ev != proceed {
			return ev
		}
	}

	c.advance(from)
	left := count
	if !s.hasRows {
		c.pos, left = c.shape.skipAll(s.body, c.input, from, count)
	}
	if left > 0 {
		// The level begins after its last step, as if an element had just ended.
		// continueArray then starts the first element like the others.
		c.push(level{
			kind:   arrayLevel,
			steps:  s.body,
			next:   len(s.body),
			list:   s,
			count:  count,
			left:   left,
			prefix: at,
		})
	}
	return proceed
}

// continueArray ends the current element of l. It starts the next one, or leaves l after the last.
func (c *cursor) continueArray(l *level) event {
	if l.isRemoved {
		if c.pos > len(c.input) {
			return needInput
		}
		c.dropElement(l)
	}

	if l.left > 0 && !l.list.hasRows {
		c.pos, l.left = c.shape.skipAll(l.steps, c.input, c.pos, l.left)
	}
	if l.left == 0 {
		c.pop()
		return proceed
	}

	l.left--
	l.next = 0
	l.start = c.pos
	return proceed
}

// maxEmptyElements limits the selected array elements of a frame that occupy no bytes.
// Nested arrays could otherwise yield a quadratic number of rows.
const maxEmptyElements = 1 << 20

// admitEmptyElements checks a count, read from c.input[at:from], of elements that occupy no bytes.
func (c *cursor) admitEmptyElements(count, at, from int) event {
	switch {
	case count > c.maxField:
		return c.overLimit(at, count)
	case count > len(c.input)-from: // Decode also requires a byte of input for each element
		return needInput
	case count > maxEmptyElements-c.emptyElements:
		detail := fmt.Sprintf("the frame exceeds the limit of %d zero-byte array elements", maxEmptyElements)
		return c.fail(at, kwire.ErrBadLength, detail)
	}
	c.emptyElements += count
	return proceed
}
