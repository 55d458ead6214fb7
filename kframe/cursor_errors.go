package kframe

import (
	"fmt"

	"github.com/kgen-go/kgen/kwire"
)

// This file builds the errors of a cursor. Its methods take an offset in c.input, and the
// error has the offset in the whole frame. After a Stream has dropped 100 bytes, a bad
// length at c.input[4] is thus reported at offset 104.

// noLength returns the event for a length at the given offset that cannot be read. The
// reason is truncated or tooLong, which uvarint and kind.length return instead of an offset.
func (c *cursor) noLength(reason, at int) event {
	if reason == truncated {
		return needInput
	}
	return c.fail(at, kwire.ErrBadVarint, "")
}

func (c *cursor) badLength(at, n int) event {
	return c.fail(at, kwire.ErrBadLength, fmt.Sprintf("invalid length %d", n))
}

func (c *cursor) overLimit(at, n int) event {
	return c.fail(at, kwire.ErrBadLength, fmt.Sprintf("length %d exceeds the buffer limit of %d bytes", n, c.maxField))
}

// fail stops the cursor at the given offset, and stores the error in c.err.
func (c *cursor) fail(at int, kind error, detail string) event {
	c.pos = at
	c.err = c.errorAt(at, kind, detail)
	return invalid
}

func (c *cursor) errorAt(at int, kind error, detail string) error {
	return &kwire.Error{
		Message: c.program.info.Name,
		Version: c.program.version,
		Offset:  c.dropped + at,
		Err:     kind,
		Detail:  detail,
	}
}

// truncationError returns the error for an input that ends where more rows can follow.
func (c *cursor) truncationError() error {
	return c.errorAt(len(c.input), kwire.ErrShortBuffer, "the input ends here, but more values can follow")
}
