package samples

import (
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/kwire"
)

// This file compares an error of generated code with the fault that package layout has found
// in the same bytes. Faults have no kind, so it compares paths and offsets.

// checkMalformed decodes the bytes of s, which package layout has refused with the result d.
func (c *checker) checkMalformed(s *sample, d *layout.Decoded) {
	c.malformed++
	c.checkFault(s, d, "Decode", c.used.Decode(s.edited, s.version))

	hasOnlyExtraBytes := d.Fault == nil
	if header, isHeader := c.used.(prefixDecoder); isHeader && !hasOnlyExtraBytes {
		_, err := header.DecodePrefix(s.edited, s.version, 0)
		c.checkFault(s, d, "DecodePrefix", err)
	}

	// Package layout is strict, so it cannot say what this accepts. It must not panic.
	if err := c.used.DecodeWith(s.edited, s.version, kwire.Lenient); err != nil && c.wireError(s, err) == nil {
		c.problem(s, "malformed bytes: lenient decoding returns the error %#v", err)
	}
}

// checkFault checks that err, which the call has returned, describes what is wrong in d.
func (c *checker) checkFault(s *sample, d *layout.Decoded, call string, err error) {
	e := c.wireError(s, err)
	if e == nil {
		c.problem(s, "malformed bytes: %s returns the error %v, but package layout finds: %s", call, err, d.Problem())
		return
	}

	if d.Fault == nil {
		end := len(s.edited) - d.Leftover
		if e.Err != kwire.ErrTrailingBytes || e.Path != "" || e.Offset != end {
			c.problem(s, "malformed bytes: %s returns the error %v, want %s", call, err, d.Problem())
		}
		return
	}

	if at := locate(d); !isSameFault(e, at, s.edited) {
		c.problem(s, "malformed bytes: %s returns the error %v, want one in %q %s", call, err, at.path, d.Problem())
	}
}

// isSameFault reports whether e describes the fault at the location.
func isSameFault(e *kwire.Error, at location, input []byte) bool {
	// Generated code refuses a count if even the smallest elements would not fit. Package layout
	// goes on until one of them fails.
	if e.Err == kwire.ErrBadLength && strings.HasPrefix(at.path, e.Path+"[") {
		return e.Offset == at.starts[e.Path]
	}

	if at.section == nil {
		return e.Path == at.path && isSameOffset(e, at, input)
	}

	// In a tag section, the two blame different bytes, such as the size and the content.
	isInSection := at.section.Offset <= e.Offset && e.Offset <= at.section.Offset+at.section.Length
	if e.Err == kwire.ErrTagNotInVersion || e.Err == kwire.ErrTagSize {
		return e.Path == join(at.path, at.taggedField) && isInSection
	}
	return e.Path == at.path && isInSection
}

// isSameOffset reports whether e and the fault blame the same byte or, in two cases, the same varint.
func isSameOffset(e *kwire.Error, at location, input []byte) bool {
	usesNullAt := isStructArray(at.typ) && at.isNullable

	switch {
	case at.fault.Short:
		// Package layout blames the byte that is missing.
		return areInOneVarint(input, e.Offset, at.fault.Offset)
	case e.Err == kwire.ErrNullNotAllowed && usesNullAt && isPaddedNull(input[at.fault.Offset:]):
		// Known difference: Decoder.NullAt assumes that null is not padded.
		return areInOneVarint(input, at.fault.Offset, e.Offset)
	}
	return e.Offset == at.fault.Offset
}

// isPaddedNull reports whether a null length at the start of b is a varint of several bytes.
// A classic null starts with 0xff instead.
func isPaddedNull(b []byte) bool { return len(b) > 0 && b[0] == 0x80 }

// areInOneVarint reports whether the offsets are in order, and no varint ends between them.
func areInOneVarint(input []byte, first, last int) bool {
	areInOrder := 0 <= first && first <= last && last <= len(input)
	endsVarint := func(b byte) bool { return b < 0x80 }
	return areInOrder && !slices.ContainsFunc(input[first:last], endsVarint)
}
