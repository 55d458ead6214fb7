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
// See edit.go for patches and growth.

// A tagPlace is where a tagged field is in the frame, or where it would be inserted.
type tagPlace struct {
	from, to     int // the field with its number and size; equal if the frame omits it
	number       int
	countAt      int // the offset of the count of its section
	sectionDepth int // the cursor's depth while that section is the innermost level
}

// patch returns a patch for the field, without new bytes. Several fields can be inserted at
// one offset, so its slot tells them apart and orders them.
func (p tagPlace) patch() patch {
	return patch{from: p.from, to: p.to, slot: slot{depth: p.sectionDepth, tag: p.number}}
}

// changeTaggedField is changeField for a plain value in a tagged field.
func (c *cursor) changeTaggedField(b *binding, row unsafe.Pointer) error {
	e := c.edit
	old := e.cells[b.cell]
	place := tagPlace{
		from:         old.from,
		to:           old.to,
		number:       b.tag,
		countAt:      old.section,
		sectionDepth: c.depth + 1, // the row is complete, so the section has been popped
	}

	content, valueAt, err := b.append(e.spare(), row, c.program.version)
	if err != nil {
		return c.fieldError(b, err, "")
	}

	if b.isOmitted(content, valueAt) {
		if !e.hasTag(place) {
			return nil
		}
		if !e.hasFixedSize {
			c.removePlainTag(place)
			return nil
		}
		// It is too late to shorten the frame, so write the default like any other value.
	}

	field := withTagPrefix(content, b.tag)
	if !e.canReplace(old, len(field)) {
		return c.fieldError(b, errSize, "")
	}
	if e.hasTag(place) {
		c.replaceTag(place, field)
	} else {
		c.insertTag(place, field)
	}
	return nil
}

// hasTag reports whether the field is present after the patches so far. Another selection of
// a Join may already have inserted or removed it.
func (e *edit) hasTag(place tagPlace) bool {
	if earlier, isPatched := e.at(place.from, place.patch().slot); isPatched {
		return earlier.n > 0
	}
	return place.to > place.from
}

// isOmitted reports whether encoders omit the tagged field if its value is
// content[valueAt:]. A negative valueAt means null.
func (b *binding) isOmitted(content []byte, valueAt int) bool {
	if valueAt < 0 {
		return b.defaultBytes == nil
	}
	return b.isDefault(content[valueAt:])
}

// withTagPrefix makes content a tagged field by inserting its number and size, in place if they fit.
func withTagPrefix(content []byte, number int) []byte {
	var buf [2 * binary.MaxVarintLen32]byte
	prefix := binary.AppendUvarint(buf[:0], uint64(number))
	prefix = binary.AppendUvarint(prefix, uint64(len(content)))
	return slices.Insert(content, 0, prefix...)
}

// mayBeDefault reports whether l is a tagged struct or array that has changed, and that
// must be removed if it now has its default.
func (c *cursor) mayBeDefault(l *level) bool {
	isStructOrArray := l.kind == taggedLevel && l.tag.bindings == nil
	return isStructOrArray && !c.edit.hasFixedSize && c.edit.hasPatchAfter(l.prefix)
}

// dropTagIfDefault removes a tagged field if its patches have given it the default. The field
// is the innermost level, and ends at the cursor.
func (c *cursor) dropTagIfDefault(field *level) {
	omitted := &field.tag.omitted
	if size, _ := uvarint(c.currentPrefix(field.prefix)); size != len(omitted.content) {
		return
	}
	_, contentAt := uvarint(c.input, field.prefix)
	if !omitted.matches(c.edit.render(nil, c.input, contentAt, c.pos)) {
		return
	}

	parent := c.depth - 1
	c.removePatchedTag(tagPlace{
		from:         field.start,
		to:           c.pos,
		number:       field.tag.number,
		countAt:      c.levels[parent].prefix,
		sectionDepth: parent,
	})
}

// insertTag adds a field, which includes its number and size, to a section that lacks it.
func (c *cursor) insertTag(place tagPlace, field []byte) {
	growth := c.edit.putBytes(place.patch(), field)
	c.updatePrefixes(place, +1, growth)
}

// replaceTag is like insertTag for a section that has the field.
func (c *cursor) replaceTag(place tagPlace, field []byte) {
	growth := c.edit.putBytes(place.patch(), field)
	c.updatePrefixes(place, 0, growth)
}

// removePlainTag removes a field with a plain value. The patches of later fields remain.
func (c *cursor) removePlainTag(place tagPlace) {
	growth := c.edit.putBytes(place.patch(), nil)
	c.updatePrefixes(place, -1, growth)
}

// removePatchedTag removes a field that ends at the cursor, along with the patches in it.
func (c *cursor) removePatchedTag(place tagPlace) {
	growth := c.edit.remove(place.patch())
	c.updatePrefixes(place, -1, growth)
}

// updatePrefixes corrects the count of a section that has gained or lost fields, and the
// sizes of the tagged fields around that section.
func (c *cursor) updatePrefixes(place tagPlace, addedFields, growth int) {
	if addedFields != 0 {
		growth += c.addToVarint(place.countAt, addedFields)
	}
	c.resizeTags(place.sectionDepth-1, growth)
}
