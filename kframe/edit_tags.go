package kframe

import (
	"encoding/binary"
	"slices"
	"unsafe"
)

// Encoders omit a tagged field that has its default, and a changed frame must have the bytes
// that an encoder would write. A change can therefore insert or remove a whole field. This is
// the section of tagged fields in an ApiVersionsResponse, whose ZkMigrationReady has tag 3:
//
//	ZkMigrationReady  count  number  size  content
//	false             00
//	true              01     03      01    01
//
// For a plain value like this one, changeTaggedField decides at once. A struct or array can
// contain many changes, so dropTagIfDefault decides at its end. After Copy has sent the size
// of the frame (edit.hasFixedSize), a field stays even if it gets its default.
//
// Several fields can be inserted at one offset, so each patch has a slot that orders them.
// See edit.go for patches and growth.

// changeTaggedField is changeField for a plain value in a tagged field.
func (c *cursor) changeTaggedField(b *binding, row unsafe.Pointer) error {
	e := c.edit
	old := e.cells[b.cell]
	p := patch{
		from:  old.from,
		to:    old.to,
		slot:  slot{depth: c.depth + 1, tag: b.tag}, // the cursor has already left the section
		start: len(e.content),
	}

	content, valueAt, err := b.append(e.content, row, c.program.version)
	if err != nil {
		return c.fieldError(b, err, "")
	}

	wasPresent := e.hasTaggedField(p)
	mustStay := wasPresent && e.hasFixedSize
	isWanted := mustStay || !b.isOmitted(content, valueAt)
	switch {
	case isWanted:
		content = insertTagPrefix(content, p.start, b.tag)
	case wasPresent:
		content = content[:p.start] // an empty patch removes the field
	default:
		return nil
	}
	if !e.canReplace(old, len(content)-p.start) {
		return c.fieldError(b, errSize, "")
	}

	e.content = content
	growth := e.put(p)
	switch {
	case !wasPresent:
		growth += c.addToPrefix(old.section, section, +1)
	case !isWanted:
		growth += c.addToPrefix(old.section, section, -1)
	}
	c.resizeTags(c.depth, growth)
	return nil
}

// hasTaggedField reports whether the field that p is about to replace is present. Another
// selection of a Join may already have inserted or removed it.
func (e *edit) hasTaggedField(p patch) bool {
	if earlier, isPatched := e.at(p.from, p.slot); isPatched {
		return earlier.n > 0
	}
	return p.to > p.from
}

// isOmitted reports whether encoders omit the tagged field if its value is
// content[valueAt:]. A negative valueAt means null.
func (b *binding) isOmitted(content []byte, valueAt int) bool {
	if valueAt < 0 {
		return b.defaultBytes == nil
	}
	return b.isDefault(content[valueAt:])
}

// insertTagPrefix makes content[start:] a tagged field by inserting its number and size.
func insertTagPrefix(content []byte, start, number int) []byte {
	var buf [2 * binary.MaxVarintLen32]byte
	prefix := binary.AppendUvarint(buf[:0], uint64(number))
	prefix = binary.AppendUvarint(prefix, uint64(len(content)-start))
	return slices.Insert(content, start, prefix...)
}

// mayBeDefault reports whether l is a tagged struct or array that has changed, and that
// must be removed if it now has its default.
func (c *cursor) mayBeDefault(l *level) bool {
	isStructOrArray := l.isTaggedField() && l.tag.bindings == nil
	return isStructOrArray && !c.edit.hasFixedSize && c.edit.hasPatchAfter(l.prefix)
}

func (e *edit) hasPatchAfter(offset int) bool {
	return len(e.patches) > 0 && e.patches[len(e.patches)-1].from > offset
}

// dropTagIfDefault removes the tagged field that ends at the cursor if its patches have
// given it the default.
func (c *cursor) dropTagIfDefault(field *level) {
	omitted := &field.tag.omitted
	if c.tagSizeAt(field.prefix) != len(omitted.content) {
		return
	}
	_, contentAt := uvarint(c.input, field.prefix)
	if !omitted.matches(c.edit.render(nil, c.input, contentAt, c.pos)) {
		return
	}

	sectionDepth := c.depth - 1
	growth := c.edit.remove(patch{
		from: field.start,
		to:   c.pos,
		slot: slot{depth: sectionDepth, tag: field.tag.number},
	})
	growth += c.addToPrefix(c.levels[sectionDepth].prefix, section, -1)
	c.resizeTags(sectionDepth, growth)
}

// tagSizeAt returns the size of a tagged field after the patches so far.
func (c *cursor) tagSizeAt(prefix int) int {
	n, _ := c.prefixAt(prefix, compact)
	return n + 1 // unlike a compact length, a size is stored as it is
}
