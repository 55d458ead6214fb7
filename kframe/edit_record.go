package kframe

// The caller sees a row only when it is complete, and by then the cursor has passed its
// values. So while a frame is being changed, the cursor records two things:
//
//   - The cell of each binding: the bytes that a new value would replace. For the string
//     00 02 61 62 at offset 4, that is 4 to 8. For a tagged field that the frame omits,
//     it is the empty range at which the field would be inserted.
//   - The start of each incomplete row. Copy must not forward the bytes from there on.

// unknownOffset marks an offset that has not been recorded yet. Test for it with < 0,
// because edit.rebase lowers it like any other offset.
const unknownOffset = -1

// recordValue records that the value of b, including its length, is c.input[from:to].
func (c *cursor) recordValue(b *binding, from, to int) {
	cell := &c.edit.cells[b.cell]
	if b.state == tagged {
		from = c.top.start // include the number and the size
	}
	cell.from, cell.to = from, to

	// A tagged value starts with its section, which setDefaults has recorded. A value of
	// an enclosing struct cannot change.
	if b.state == untagged {
		c.recordStart(b, from)
	}
}

// recordStart records the offset as the start of the row of b, unless the row has started.
func (c *cursor) recordStart(b *binding, offset int) {
	if start := &c.edit.starts[b.node]; *start < 0 {
		*start = offset
	}
}

// recordRowEnd records that the row of a node is complete, so that its next one has not started.
func (c *cursor) recordRowEnd(node int) { c.edit.starts[node] = unknownOffset }

// recordOmitted is called when the tagged field with the number upcoming starts at offset.
// Tags with lower numbers that have not occurred are omitted, and would be inserted there.
func (c *cursor) recordOmitted(tags []tag, upcoming, offset int) {
	for k := range tags {
		for _, b := range tags[k].bindings {
			if cell := &c.edit.cells[b.cell]; tags[k].number < upcoming && cell.from < 0 {
				cell.from, cell.to = offset, offset
			}
		}
	}
}
