package kframe

import (
	"bytes"
	"reflect"

	"github.com/kgen-go/kgen/kreflect"
)

// A stand-in supplies the bytes for an implied struct that the frame omits; see implied.go.
// It is a section of tagged fields with only that struct's default, so a cursor can read and
// change it like a tiny frame. For a nullable struct with tag 1 and one int8 that defaults to 5:
//
//	                     count  number  size  present  int8  no tagged fields
//	the stand-in         01     01      03    01       05    00
//	with the int8 at 6   01     01      03    01       06    00
//	and back at 5        00
//
// As in any frame, a tagged field that is changed to its default is removed.

// standIn returns the stand-in for a tagged field, or nil if the field is not implied.
func (c *compiler) standIn(f *kreflect.Field) []byte {
	if f.Struct == nil || f.Array {
		return nil
	}
	if v := reflect.ValueOf(f.Default()); v.Kind() == reflect.Pointer && v.IsNil() {
		return nil
	}

	var d encodedDefault
	c.writeDefault(&d, f)
	const count = 1
	return append([]byte{count}, withTagPrefix(d.content, f.Tag)...)
}

// A standInReader reads the rows of one stand-in, and collects the changes to them.
type standInReader struct {
	program program // has the nodes of the frame's program, but only the step for the section
	cursor  cursor  // runs program on the stand-in
}

// newStandInReader returns a reader for the stand-in of t. It fills the rows of outer, because
// they already have the columns from enclosing structs. outer must not move until it is done.
func newStandInReader(outer *cursor, t tag) *standInReader {
	r := &standInReader{program: *outer.program}
	r.program.steps = []step{{kind: section, tags: []tag{t}}}

	r.cursor.start(&r.program, t.standIn, outer.rows)
	if outer.edit != nil {
		r.cursor.edit = new(edit)
		r.cursor.edit.start(&r.program)
	}
	return r
}

// nextRow fills the next row and returns its node. After the last row, ok is false.
// An error means a bug in the compiler, which wrote both the stand-in and its steps.
func (r *standInReader) nextRow() (node int, ok bool, err error) {
	switch r.cursor.next() {
	case found:
		r.setExactDefaults()
		return r.cursor.node, true, nil
	case done:
		return 0, false, nil
	case needInput:
		return 0, false, r.cursor.truncationError()
	default:
		return 0, false, r.cursor.err
	}
}

// setExactDefaults makes the current row agree with Decode. The default of a []byte can be nil
// even if the field is not nullable, but such a field can only be encoded as empty. Tagged
// fields are absent from a stand-in, so they already have their exact defaults.
func (r *standInReader) setExactDefaults() {
	for _, b := range r.program.nodes[r.cursor.node].bindings {
		if b.state == untagged {
			b.set(r.cursor.rows, defaultOf(b.field))
		}
	}
}

// changedField returns the tagged field, with its number and size, if it no longer has its
// default. Call it after the last row.
func (r *standInReader) changedField() (field []byte, isChanged bool) {
	if r.cursor.edit == nil {
		return nil, false
	}

	before := r.cursor.input
	after := r.cursor.edit.render(nil, before, 0, len(before))
	count, field := after[0], after[1:]
	if isRemoved := count == 0; isRemoved || bytes.Equal(after, before) {
		return nil, false
	}
	return field, true
}
