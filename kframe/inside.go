package kframe

import (
	"bytes"
	"slices"

	"github.com/kgen-go/kgen/kwire"
)

// Inside applies the values selection to messages that are embedded in bytes fields,
// such as the consumer subscription in the Metadata of a JoinGroupRequest.
//
// The fields selection yields the structs that hold those bytes. For each, open returns
// a pointer to the bytes field and a Frame whose Content is a suffix of it, or a nil
// pointer if the field has no message. Malformed embedded messages are skipped.
//
// In a [Join], embedded values come last. [Selection.Copy] buffers the whole frame of a
// message that can contain them.
func Inside[T, O any](values *Selection[T], fields *Selection[O],
	open func(*O) (field *[]byte, message Frame)) *Selection[T] {
	s := newSelection[T](values.columns, nil, nil)
	s.parts = []part[T]{inside[T, O]{fields, values, open}}
	s.maxBuffer = tighter(values.maxBuffer, fields.maxBuffer)
	return s
}

// A part selects the values in embedded messages, which takes a separate pass over the
// frame. The other values of a selection are called the frame's own. The methods that
// run for each frame take no functions, which would then escape to the heap in all callers.
type part[T any] interface {
	// isIn reports whether the version can have values of this part.
	isIn(m kwire.Message, version int16) bool
	where(match func(*T) bool) part[T]
	read(f Frame) ([]T, error)
	// messages returns the embedded messages of f, and the selection to apply to them.
	messages(f Frame) ([]embeddedMessage, *Selection[T], error)
	// withMessages returns the whole frame with the new content of those messages.
	withMessages(f Frame, messages []embeddedMessage) ([]byte, error)
	stream(m kwire.Message, version int16, limit int) (partStream[T], error)
}

// An embeddedMessage is a message in a bytes field of a frame that is being changed.
type embeddedMessage struct {
	original  Frame
	hasValues bool   // it is well-formed, and the selection finds values in it
	changed   []byte // its new content, if it has values
}

// A partStream is the [Stream] of a part.
type partStream[T any] interface {
	Done() bool
	appendValues(list []T, piece []byte) ([]T, error)
}

// inside is the part that [Inside] adds.
type inside[T, O any] struct {
	fields *Selection[O]
	values *Selection[T]
	open   func(*O) (*[]byte, Frame)
}

func (p inside[T, O]) isIn(m kwire.Message, version int16) bool {
	program, err := p.fields.program(m, version)
	return err == nil && len(program.steps) > 0
}

func (p inside[T, O]) where(match func(*T) bool) part[T] {
	p.values = p.values.Where(match)
	return p
}

func (p inside[T, O]) read(f Frame) (list []T, err error) {
	var current O // escapes, so it is shared by all iterations
	for o, err := range p.fields.All(f) {
		if err != nil {
			return list, err
		}
		current = o
		if field, message := p.open(&current); field != nil {
			list = p.appendValues(list, message)
		}
	}
	return list, nil
}

// count returns the number of values in an embedded message, or 0 if it is malformed.
func (p inside[T, O]) count(message Frame) (n int) {
	for _, err := range p.values.All(message) {
		if err != nil {
			return 0
		}
		n++
	}
	return n
}

// appendValues appends the values in an embedded message, or none if it is malformed.
func (p inside[T, O]) appendValues(list []T, message Frame) []T {
	start := len(list)
	for v, err := range p.values.All(message) {
		if err != nil {
			return list[:start]
		}
		list = append(list, v)
	}
	return list
}

func (p inside[T, O]) messages(f Frame) (list []embeddedMessage, values *Selection[T], err error) {
	var current O // escapes, so it is shared by all iterations
	for o, err := range p.fields.All(f) {
		if err != nil {
			return nil, nil, err
		}

		current = o
		if field, message := p.open(&current); field != nil {
			list = append(list, embeddedMessage{original: message, hasValues: p.count(message) > 0})
		}
	}
	return list, p.values, nil
}

func (p inside[T, O]) withMessages(f Frame, messages []embeddedMessage) ([]byte, error) {
	front, rest, err := p.fields.Replace(nil, f, func(o *O) {
		field, old := p.open(o)
		if field == nil {
			return
		}

		// The first message matches, unless open or a Where has changed its answer since
		// the messages were listed. A field must then not get the content of another.
		i := slices.IndexFunc(messages, func(m embeddedMessage) bool {
			return bytes.Equal(m.original.Content, old.Content)
		})
		if i < 0 {
			return
		}
		if messages[i].hasValues {
			*field = slices.Concat((*field)[:len(*field)-len(old.Content)], messages[i].changed)
		}

		copy(messages[1:], messages[:i]) // unlike slices.Delete, this is free if i is 0
		messages = messages[1:]
	})
	return append(front, rest...), err
}

func (p inside[T, O]) stream(m kwire.Message, version int16, limit int) (partStream[T], error) {
	program, err := p.fields.program(m, version)
	if err != nil {
		return nil, err
	}
	s, err := p.fields.stream(program, m, limit)
	return insideStream[T, O]{s, p}, err
}

type insideStream[T, O any] struct {
	*Stream[O]
	part inside[T, O]
}

func (s insideStream[T, O]) appendValues(list []T, piece []byte) ([]T, error) {
	for o, err := range s.Next(piece) {
		if err != nil {
			return list, err
		}
		if field, message := s.part.open(&o); field != nil {
			message.Content = bytes.Clone(message.Content) // values may alias it, and outlive the loop
			list = s.part.appendValues(list, message)
		}
	}
	return list, nil
}

// partsIn returns the parts that a version of a message can have.
func (s *Selection[T]) partsIn(m kwire.Message, version int16) (list []part[T]) {
	for _, p := range s.parts {
		if p.isIn(m, version) {
			list = append(list, p)
		}
	}
	return list
}

// filterParts changes the values in the parts of a frame, after everything else.
func filterParts[T any](parts []part[T], f Frame, keep func(*T) bool) ([]byte, error) {
	for _, p := range parts {
		messages, values, err := p.messages(f)
		if err != nil {
			return nil, err
		}

		for i, m := range messages {
			if !m.hasValues {
				continue
			}
			front, rest, err := values.Filter(nil, m.original, keep)
			if err != nil {
				return nil, err
			}
			messages[i].changed = append(front, rest...)
		}

		f.Content, err = p.withMessages(f, messages)
		if err != nil {
			return nil, err
		}
	}
	return f.Content, nil
}
