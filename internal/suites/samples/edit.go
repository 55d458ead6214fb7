package samples

import (
	"bytes"
	"math/rand/v2"
	"slices"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/model/value"
	"github.com/kgen-go/kgen/kwire"
)

// This file decodes a sample with other bytes in one spot. An edit need not know what
// it causes, because package layout judges the result:
//
//	bytes        edit                Decode must
//	01           02                  accept it, as true
//	03 61 62     83 00 61 62         accept it, as "ab"
//	00 02 61 62  ff ff 61 62         refuse it where package layout does; see malformed.go

// spotsPerEdit is the number of times that each edit is applied to a sample.
const spotsPerEdit = 4

// An edit changes a copy of a body at a spot with one of the given roles.
type edit struct {
	roles role
	apply func(r *rand.Rand, body []byte, at spot) []byte
}

var edits = []edit{
	{roles: plainValue | boolValue | fixedPrefix | varint, apply: truncate},
	{roles: plainValue | fixedPrefix | varint, apply: setByte},
	{roles: boolValue, apply: setByte}, // on their own, because few spots are bools
	{roles: fixedPrefix | varint, apply: nudge},
	{roles: fixedPrefix | varint, apply: setNull},
	{roles: varint, apply: pad},
}

// truncate ends the body before, inside or after the number.
func truncate(r *rand.Rand, body []byte, at spot) []byte {
	n := min(at.offset+r.IntN(at.width+1), len(body)-1)
	return body[:n:n]
}

// setByte sets one byte of the number to a value at the edge of a range.
func setByte(r *rand.Rand, body []byte, at spot) []byte {
	body[at.offset+r.IntN(at.width)] = oneOf[byte](r, 0, 1, 2, 0x7f, 0x80, 0xfe, 0xff)
	return body
}

// nudge adds 1 to the lowest byte of the number, or subtracts it.
func nudge(r *rand.Rand, body []byte, at spot) []byte {
	lowest := at.offset + at.width - 1
	if at.role == varint {
		lowest = at.offset
	}
	body[lowest] += byte(oneOf(r, 1, -1))
	return body
}

// setNull sets a length or a marker to null.
func setNull(_ *rand.Rand, body []byte, at spot) []byte {
	if at.role == varint {
		body[at.offset] = 0
	} else {
		copy(body[at.offset:], bytes.Repeat([]byte{0xff}, at.width))
	}
	return body
}

// pad makes a varint longer without changing its value. More than five bytes are invalid.
func pad(r *rand.Rand, body []byte, at spot) []byte {
	padding := append(bytes.Repeat([]byte{0x80}, r.IntN(5)), 0)
	for _, size := range at.sizes {
		body[size] += byte(len(padding))
	}

	end := at.offset + at.width
	body[end-1] |= 0x80
	return slices.Insert(body, end, padding...)
}

// checkEdits decodes the sample with random edits.
func (c *checker) checkEdits(r *rand.Rand, s *sample) {
	tree := c.explain(c.m, s.body, s.version).Root
	if sections := findSections(tree); len(sections) > 0 {
		c.checkTagOrder(r, s, oneOf(r, sections...))
	}

	spots := findSpots(tree, nil)
	for _, e := range edits {
		hasOtherRole := func(at spot) bool { return at.role&e.roles == 0 }
		fitting := slices.DeleteFunc(slices.Clone(spots), hasOtherRole)
		if len(fitting) == 0 {
			continue
		}

		for range spotsPerEdit {
			c.checkEdited(e.apply(r, bytes.Clone(s.body), oneOf(r, fitting...)), s.version)
		}
	}
}

// checkTagOrder shuffles the fields of a tag section. Lenient decoding must return the same
// value as before, wherever the unknown tags end up.
func (c *checker) checkTagOrder(r *rand.Rand, s *sample, section *layout.Node) {
	fields := taggedFields(section)
	body := bytes.Clone(s.body[:fields[0].Offset])
	for _, i := range r.Perm(len(fields)) {
		body = append(body, s.body[fields[i].Offset:][:fields[i].Length]...)
	}
	body = append(body, s.body[len(body):]...)

	shuffled := *s
	shuffled.edited = body
	c.decode(&shuffled, c.used, "shuffled tags", kwire.Lenient)
	c.checkEdited(body, s.version)
}

// checkEdited compares generated code with package layout, for bytes that may be malformed.
func (c *checker) checkEdited(edited []byte, version int16) {
	s := &sample{version: version, edited: edited}
	d := c.explain(c.m, edited, version)
	if !d.WellFormed() {
		c.checkMalformed(s, d)
		return
	}

	c.unusual++
	s.value = d.Body
	if c.isPruned() {
		if unpruned := c.explain(c.unpruned, edited, version); !unpruned.WellFormed() {
			c.checkOmittedTag(s, unpruned)
			return
		}
	}

	var err error
	s.body, err = value.Append(nil, c.m, s.value, version)
	if err != nil {
		c.problem(s, "package layout cannot encode what it has decoded: %v", err)
		return
	}
	c.decode(s, c.used, "unusual bytes", 0)
	c.decode(s, c.newMessage(), "unusual bytes", kwire.Lenient)
}

// checkOmittedTag checks bytes that are valid only after -versions. They must have the tag of a
// field that the flag has omitted, which is now an unknown tag.
//
// Known difference: the result is not encoded again, because Encode refuses an unknown tag below a
// known one, unless the unpruned schema has gaps between its tags.
func (c *checker) checkOmittedTag(s *sample, unpruned *layout.Decoded) {
	if unpruned.Fault == nil || locate(unpruned).taggedField == "" {
		c.problem(s, "valid only after -versions: %s", unpruned.Problem())
		return
	}

	if err := c.used.Decode(s.edited, s.version); err != nil {
		c.problem(s, "an omitted tag: %v", err)
		return
	}
	c.compare(s, c.used, "an omitted tag")
}
