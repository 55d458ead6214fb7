package layout

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/value"
	"github.com/kgen-go/kgen/internal/text/phrase"
)

// structure reads the fields of t. It returns nil unless Options.Values is set.
func (r *reader) structure(t *model.Struct) *value.Struct {
	var s *value.Struct
	if r.opts.Values {
		s = value.New(t)
	}
	if r.opts.HideSecrets && !r.opts.FaultsOnly {
		defer r.endSecrets(r.beginSecrets(s))
	}

	for i, f := range t.Fields {
		if !f.Versions.Contains(r.version) || f.Tagged.Contains(r.version) {
			continue
		}
		v := r.field(f, false)
		if s != nil {
			s.Fields[i] = v
		}
	}

	if r.message.Flexible.Contains(r.version) {
		r.tags(t, s)
	}
	return s
}

// tags reads the tagged fields at the end of a struct of type t. It stores
// their values in s, unless that is nil.
func (r *reader) tags(t *model.Struct, s *value.Struct) {
	if r.fault != nil {
		return
	}
	outer := r.category
	defer func() { r.category, r.failedInTags = outer, r.fault != nil }()
	r.category = TaggedFields

	about := "number of tagged fields in this struct"
	if r.message.Type == model.Header {
		about = "number of tagged fields in the header"
	}
	section := r.begin("tagged_fields", "uvarint", about)
	defer r.end(section)

	start := r.at
	count := r.uvarint()
	if r.fault != nil {
		return
	}
	// Each field has at least one byte for its number and one for its size.
	if int64(count) > int64(r.left()/2) {
		r.failCount(start, "tagged field count", int64(count), "a valid number of tagged fields")
		return
	}

	if section != nil {
		section.Value = strconv.FormatUint(uint64(count), 10)
		if count > 0 {
			// The count becomes a child, because the node now contains more than it.
			section.Type, section.About = "", "tagged fields in this struct"
			section.Children = append(section.Children, &Node{
				Name:     "count",
				Type:     "uvarint",
				Value:    section.Value,
				Offset:   start,
				Length:   r.at - start,
				About:    about,
				Category: TaggedFields,
			})
			section.Value = phrase.Count(int(count), "field")
		}
	}

	previous := int64(-1)
	r.elements(int(count), func(int) {
		// After a fault, the field may be read again.
		if number := r.tag(t, s, previous, outer); r.fault == nil {
			previous = number
		}
	})
}

// tag reads a tagged field and returns its number, which must be greater than
// previous. Known values get the category content.
func (r *reader) tag(t *model.Struct, s *value.Struct, previous int64, content Category) int64 {
	node := r.begin("tag", "", "")
	defer r.end(node)

	start := r.at
	number := r.numberNode("tag", "uvarint", "number of the tagged field", r.readUvarint)
	if number <= previous {
		r.fail(start, fmt.Sprintf("tag %d follows tag %d; tags must increase", number, previous),
			fmt.Sprintf("a tagged field above %d", previous), strconv.FormatInt(number, 10))
	}
	if number > model.MaxTag {
		r.fail(start, fmt.Sprintf("tag %d exceeds the maximum of %d", number, model.MaxTag),
			fmt.Sprintf("a tagged field up to %d", model.MaxTag), strconv.FormatInt(number, 10))
	}

	sizeAt := r.at
	length := r.numberNode("size", "uvarint", "bytes of the field's value", r.readUvarint)
	if length > int64(r.left()) { // length may be too large for an int
		r.fail(sizeAt,
			fmt.Sprintf("tagged field size %d exceeds the %s remaining", length, phrase.Count(r.left(), "byte")),
			"a tagged field of "+phrase.Count(length, "byte"), strconv.Itoa(r.left()))
	}
	if r.fault != nil {
		return number
	}

	size := int(length)
	i := slices.IndexFunc(t.Fields, func(f *model.Field) bool { return int64(f.Tag) == number })
	switch {
	case i < 0:
		if node != nil {
			node.Name, node.Value = fmt.Sprintf("tag %d", number), "unknown"
		}
		r.hasUnknownTags = true
		tag := r.unknownTag(uint32(number), size)
		if s != nil {
			s.Unknown = append(s.Unknown, tag)
		}
	case !t.Fields[i].Tagged.Contains(r.version):
		r.fail(start,
			fmt.Sprintf("tag %d (%s) is not valid in version %d, only in %s",
				number, t.Fields[i].Name, r.version, t.Fields[i].Tagged),
			fmt.Sprintf("a tagged field of version %d", r.version),
			fmt.Sprintf("%d (%s), which exists in versions %s", number, t.Fields[i].Name, t.Fields[i].Tagged))
	default:
		if node != nil {
			node.Name, node.Value = fmt.Sprintf("tag %d", number), t.Fields[i].Name
		}
		v := r.knownTag(t.Fields[i], size, content)
		if s != nil {
			s.Fields[i] = v
		}
	}
	return number
}

// knownTag reads the value of a tagged field. The value must have exactly size
// bytes.
func (r *reader) knownTag(f *model.Field, size int, content Category) any {
	tagged, whole := r.category, r.src
	defer func() { r.category, r.src = tagged, whole }()
	r.category = content
	start := r.at
	r.src = whole[:start+size]

	v := r.field(f, true)
	if r.left() > 0 {
		r.fail(start, phrase.Count(r.left(), "byte")+" of trailing data in tagged field",
			fmt.Sprintf("a value of %s, the size of the tagged field", phrase.Count(size, "byte")),
			strconv.Itoa(r.at-start))
	}
	return v
}

// unknownTag reads the data of a tagged field that the schema lacks. Without a name, nothing says
// that the field is harmless, so it counts as a secret.
func (r *reader) unknownTag(number uint32, size int) value.Tag {
	n := r.begin("data", "bytes", "not in this schema")
	defer r.end(n)
	data := r.take(size)

	if r.opts.HideSecrets && len(data) > 0 {
		r.hide([]suspect{{node: n}})
		return value.Tag{Number: number, IsRedacted: true}
	}
	if n != nil {
		n.Value = r.hexText(data)
	}
	return value.Tag{Number: number, Data: data}
}

// elements calls read for each index of an array. The tree shows only the first
// elements, and one node for the rest.
func (r *reader) elements(count int, read func(i int)) {
	for i := range count {
		if r.fault != nil {
			return
		}

		limited := !r.opts.Full && r.hidden == 0
		overLimit := i >= maxElements || r.nodes > maxNodes
		if limited && overLimit && count-i > 1 { // a node for the rest would not be shorter than one element
			r.skipElements(i, count, read)
			return
		}
		read(i)
	}
}

// skipElements reads the elements from index first on, without nodes. If one
// has a fault, it is read again with nodes, so that the tree shows the fault.
func (r *reader) skipElements(first, count int, read func(i int)) {
	n := r.begin("...", "", "")
	for i := first; i < count; i++ {
		start, corrupt := r.at, r.corrupt
		r.hidden++
		read(i)
		r.hidden--
		if r.fault == nil {
			continue
		}

		r.at, r.fault, r.corrupt = start, nil, corrupt
		r.showSkipped(n, i-first)
		read(i)
		return
	}
	r.showSkipped(n, count-first)
}

// showSkipped closes the node n, which represents hidden elements.
func (r *reader) showSkipped(n *Node, count int) {
	if n == nil {
		return
	}
	n.Value = fmt.Sprintf("%d more", count)
	n.About = "not shown"
	r.end(n)
}
