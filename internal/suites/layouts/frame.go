package layouts

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"slices"
	"strings"
)

// A Frame is a request or response as it is sent: size, header and body.
type Frame struct {
	Name          string // says how the values were chosen, such as "smallest" or "nulls 2"
	Bytes         []byte
	Parts         []Part // in order, without gaps
	HeaderVersion int
	Header, Body  *Value
}

// A Part is a piece of a frame that has no smaller pieces.
type Part struct {
	Name       string // such as "topics[0].name" or "topics (length)"
	Start, End int
}

// Frames returns sample frames for a version of the request or response m. It looks for the header in all.
// The frames with distinct values come first, because they locate a difference best.
func Frames(all []*Message, m *Message, version int) ([]*Frame, error) {
	body := m.At(version)
	header, err := headerOf(all, body)
	if err != nil {
		return nil, err
	}

	var frames []*Frame
	for _, style := range []style{distinct, smallest, empty, nulls} {
		for round, more := 0, true; more; round++ {
			s := sampler{style: style, round: round}
			frames = append(frames, newFrame(&s, header, body))
			more = s.needsRound
		}
	}
	return frames, nil
}

// headerOf returns the layout of the header that precedes body.
func headerOf(all []*Message, body *Message) (*Message, error) {
	name := "ResponseHeader"
	if strings.HasSuffix(body.Name, "Request") {
		name = "RequestHeader"
	}

	version := slices.Index(body.Headers[:], body.Versions)
	for _, m := range all {
		if m.Name == name && m.Versions.Has(version) {
			return m.At(version), nil
		}
	}
	return nil, fmt.Errorf("%s v%d has no documented %s", body.Name, body.Versions.From, name)
}

func newFrame(s *sampler, header, body *Message) *Frame {
	f := &Frame{
		Name:          string(s.style),
		HeaderVersion: header.Versions.From,
		Header:        s.message(header, "header"),
		Body:          s.message(body, ""),
	}
	if s.round > 0 {
		f.Name += fmt.Sprint(" ", s.round+1)
	}

	for _, v := range f.Header.Fields {
		switch v.Field.Name {
		case "request_api_key":
			v.Scalar = int16(body.Key)
		case "request_api_version":
			v.Scalar = int16(body.Versions.From)
		}
	}

	var w writer
	w.fixed("size", int32(0))
	w.flexible = !header.Flexible.Empty()
	w.value(f.Header)
	w.flexible = !body.Flexible.Empty()
	w.value(f.Body)
	binary.BigEndian.PutUint32(w.bytes, uint32(len(w.bytes)-4))

	f.Bytes, f.Parts = w.bytes, w.parts
	return f
}

// A writer encodes values, and records their offsets.
type writer struct {
	flexible bool
	bytes    []byte
	parts    []Part
}

func (w *writer) value(v *Value) {
	v.Offset = len(w.bytes)
	switch {
	case v.Field.HasLength() && v.Null:
		w.length(v, -1)
	case v.Field.Array:
		w.length(v, len(v.Elements))
		for _, element := range v.Elements {
			w.value(element)
		}
	case v.Field.HasLength():
		content := fmt.Appendf(nil, "%s", v.Scalar)
		w.length(v, len(content))
		w.add(v.Path, content)
	case v.Field.Type == "struct":
		w.structure(v)
	default:
		w.fixed(v.Path, v.Scalar)
	}
}

func (w *writer) structure(v *Value) {
	if v.Null {
		w.fixed(v.Path+" (null marker)", int8(-1))
		return
	}
	if !v.Field.Null.Empty() {
		w.fixed(v.Path+" (null marker)", int8(1))
	}

	var tagged []*Value
	for _, field := range v.Fields {
		switch {
		case field.Field.Tag == None:
			w.value(field)
		case field.Omitted:
			field.Offset = len(w.bytes)
		default:
			tagged = append(tagged, field)
		}
	}
	if !w.flexible {
		return
	}

	slices.SortFunc(tagged, func(a, b *Value) int { return cmp.Compare(a.Field.Tag, b.Field.Tag) })
	w.uvarint(Join(v.Path, "tagged_fields")+" (count)", len(tagged))
	for _, field := range tagged {
		measure := writer{flexible: true}
		measure.value(field)

		w.uvarint(field.Path+" (tag)", field.Field.Tag)
		w.uvarint(field.Path+" (size)", len(measure.bytes))
		w.value(field)
	}
}

// length writes the length of v, which is -1 for null.
func (w *writer) length(v *Value, n int) {
	name := v.Path + " (length)"
	switch {
	case w.flexible && v.Field.Classic.Empty():
		w.uvarint(name, n+1)
	case v.Field.Type == "string" && !v.Field.Array:
		w.fixed(name, int16(n))
	default:
		w.fixed(name, int32(n))
	}
}

func (w *writer) fixed(name string, value any) {
	b, err := binary.Append(nil, binary.BigEndian, value)
	if err != nil {
		panic(err) // only types without a length get here
	}
	w.add(name, b)
}

func (w *writer) uvarint(name string, n int) { w.add(name, binary.AppendUvarint(nil, uint64(n))) }

func (w *writer) add(name string, b []byte) {
	w.parts = append(w.parts, Part{name, len(w.bytes), len(w.bytes) + len(b)})
	w.bytes = append(w.bytes, b...)
}
