// Package kframetest compares what package kframe reads from encoded messages with the
// decoded messages, and its changes with those to decoded messages that are encoded
// again. It works for messages from any schema.
package kframetest

import (
	"bytes"
	"errors"
	"fmt"
	"reflect"

	"github.com/kgen-go/kgen/internal/testing/alloc"
	"github.com/kgen-go/kgen/kframe"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// A Checker checks messages and counts the checks.
type Checker struct {
	fields map[reflect.Type][]field
	meter  alloc.Meter

	Values, Changes, Cuts, Corrupted int
	Copies, Refused                  int // by Selection.Copy
}

// A Body is the encoded body of a message.
type Body struct {
	// New returns a new message of the type.
	New     func() kwire.Message
	Version int16
	Bytes   []byte
}

// A field is a field of a message, together with a selection of it.
type field struct {
	selection
	name  string
	path  []*kreflect.Field // to the struct with the field
	facts *kreflect.Field
}

// Check checks every field of a message. If withCuts is set, it also reads all
// prefixes of the message, and passes the message on in pieces. It returns the differences.
func (c *Checker) Check(b Body, withCuts bool) (problems []string) {
	m := b.New()
	if err := m.Decode(b.Bytes, b.Version); err != nil {
		return []string{err.Error()}
	}
	frame := kframe.Frame{Message: m, Version: b.Version, Content: append(header(m.Info(), b.Version), b.Bytes...)}

	fields, err := c.fieldsOf(m)
	if err != nil {
		return []string{err.Error()}
	}

	for _, f := range fields {
		problem := func(format string, args ...any) {
			text := fmt.Sprintf(format, args...)
			problems = append(problems, fmt.Sprintf("%s v%d: %s: %s\n\t%x",
				m.Info().Name, b.Version, f.name, text, frame.Content))
		}

		want := f.decoded(m, b.Version)
		got, err := f.read(frame)
		if err != nil || !equal(got, want) {
			problem("got %v, %v, want %v", got, err, want)
			continue
		}
		c.Values += len(got)
		if len(got) == 0 {
			continue
		}

		changed := c.change(b, f, frame, problem)
		if withCuts && !f.isAmbiguous(b.Version) {
			c.copy(b, f, frame, problem)
			for _, size := range []int{1, 7} {
				if got, err := f.stream(frame, size); err != nil || !equal(got, want) {
					problem("pieces of %d bytes: got %v, %v, want %v", size, got, err, want)
				}
			}
			c.checkPrefixes(f, frame, want, changed, problem)
		}
	}
	return problems
}

// checkPrefixes reads and changes all prefixes of a frame. They must have the first of the
// values, and an error until they have all of them. If a prefix can be changed, the
// result must be the start of the changed frame.
func (c *Checker) checkPrefixes(f field, frame kframe.Frame, want []any, changed []byte, problem func(string, ...any)) {
	all := frame.Content
	last, isComplete := 0, false

	for n := range len(all) + 1 {
		c.Cuts++
		frame.Content = all[:n:n]
		got, err := f.read(frame)
		switch {
		case len(got) < last || len(got) > len(want) || !equal(got, want[:len(got)]):
			problem("the first %d bytes: got %v, want the first of %v", n, got, want)
		case err == nil && len(got) < len(want), // values are missing without an error
			err != nil && isComplete,                            // a shorter prefix had no error
			err != nil && !errors.Is(err, kwire.ErrShortBuffer): // a prefix can only be too short
			problem("the first %d bytes: got %d of %d values and error %v", n, len(got), len(want), err)
		}
		last, isComplete = len(got), err == nil

		if changed == nil {
			continue
		}
		start, err := f.replace(frame, other)
		wrongBytes := err == nil && !bytes.Equal(append(start, all[n:]...), changed)
		wrongError := err != nil && !errors.Is(err, kwire.ErrShortBuffer)
		if wrongBytes || wrongError {
			problem("the first %d bytes: changed to %x, %v, want %x", n, start, err, changed)
		}
	}

	if !isComplete {
		problem("the whole frame is too short")
	}
}

// header returns a header for the message, if it has one.
func header(info kwire.Info, version int16) []byte {
	h := info.HeaderVersion(version)
	if h < 0 {
		return nil
	}
	if info.Kind == kwire.KindResponse {
		return append([]byte{0, 0, 0, 1}, make([]byte, h)...) // version 1 has tagged fields
	}

	b := []byte{byte(info.APIKey >> 8), byte(info.APIKey), byte(version >> 8), byte(version), 0, 0, 0, 1}
	if h >= 1 {
		b = append(b, 0, 2, 'm', 'e')
	}
	if h >= 2 {
		b = append(b, 1, 9, 1, 0xff) // an unknown tagged field
	}
	return b
}

func (c *Checker) fieldsOf(m kwire.Message) ([]field, error) {
	t := reflect.TypeOf(m)
	if known := c.fields[t]; known != nil {
		return known, nil
	}

	facts, err := kreflect.Of(m)
	if err != nil {
		return nil, err
	}

	var fields []field
	var visit func(s *kreflect.Struct, path []*kreflect.Field, prefix string) error
	visit = func(s *kreflect.Struct, path []*kreflect.Field, prefix string) error {
		for _, f := range s.Fields {
			if f.Struct != nil {
				if err := visit(f.Struct, append(path[:len(path):len(path)], f), prefix+f.GoName+"."); err != nil {
					return err
				}
				continue
			}
			s, err := selectors[f.Kind](m, prefix+f.GoName)
			if err != nil {
				return err
			}
			fields = append(fields, field{s, prefix + f.GoName, path, f})
		}
		return nil
	}

	if err := visit(facts.Body, nil, ""); err != nil {
		return nil, err
	}

	if c.fields == nil {
		c.fields = map[reflect.Type][]field{}
	}
	c.fields[t] = fields
	return fields, nil
}

// decoded returns the values of the field in a decoded message.
func (f field) decoded(m kwire.Message, version int16) (list []any) {
	structs(reflect.ValueOf(m).Elem(), f.path, version, func(v reflect.Value) {
		value := v.FieldByName(f.facts.GoName)
		if !f.facts.Array {
			list = append(list, plain(value))
			return
		}
		for i := range value.Len() {
			list = append(list, plain(value.Index(i)))
		}
	})
	return list
}

// structs calls visit for each struct at the end of a path that the encoded message
// contains or implies.
func structs(v reflect.Value, path []*kreflect.Field, version int16, visit func(reflect.Value)) {
	if len(path) == 0 {
		visit(v)
		return
	}
	f := path[0]
	if !f.Versions.Contains(version) {
		return
	}

	inner := v.FieldByName(f.GoName)
	if f.Array {
		for i := range inner.Len() {
			structs(inner.Index(i), path[1:], version, visit)
		}
		return
	}

	byDefault := defaults(v.Type()).FieldByName(f.GoName)
	isImplied := byDefault.Kind() != reflect.Pointer || !byDefault.IsNil()
	if f.Tagged.Contains(version) && !isImplied && isDefault(v, f, inner) {
		return // encoders omit it
	}

	if inner.Kind() == reflect.Pointer {
		if inner.IsNil() {
			return
		}
		inner = inner.Elem()
	}
	structs(inner, path[1:], version, visit)
}

// isDefault reports whether a struct in a field of parent has the default.
func isDefault(parent reflect.Value, f *kreflect.Field, inner reflect.Value) bool {
	byDefault := defaults(parent.Type()).FieldByName(f.GoName)
	isSetPointer := inner.Kind() == reflect.Pointer && !inner.IsNil()
	// If the field cannot be null, nil stands for a struct with its defaults.
	if isSetPointer && byDefault.IsNil() && f.Nullable.Empty() {
		inner, byDefault = inner.Elem(), defaults(inner.Type().Elem())
	}
	return reflect.DeepEqual(inner.Interface(), byDefault.Interface())
}

func defaults(t reflect.Type) reflect.Value {
	p := reflect.New(t)
	if d, ok := p.Interface().(interface{ SetDefaults() }); ok {
		d.SetDefaults()
	}
	return p.Elem()
}

// A selection is a kframe.Selection for any type of field.
type selection interface {
	read(kframe.Frame) ([]any, error)
	replace(f kframe.Frame, change func(any) any) ([]byte, error)
	filter(f kframe.Frame, keep func(i int) bool) ([]byte, error)
	copy(f kframe.Frame, size int, change func(any) any) ([]byte, error)
	stream(f kframe.Frame, size int) ([]any, error)
}

type selectionOf[T any] struct{ *kframe.Selection[T] }

func (s selectionOf[T]) read(f kframe.Frame) (list []any, err error) {
	for v, err := range s.All(f) {
		if err != nil {
			return list, err
		}
		list = append(list, v)
	}
	return list, nil
}

// selectors create a selection of one field.
var selectors = [...]func(m kwire.Message, path string) (selection, error){
	kreflect.Bool:    selector[bool],
	kreflect.Int8:    selector[int8],
	kreflect.Int16:   selector[int16],
	kreflect.Uint16:  selector[uint16],
	kreflect.Int32:   selector[int32],
	kreflect.Uint32:  selector[uint32],
	kreflect.Int64:   selector[int64],
	kreflect.Float64: selector[float64],
	kreflect.UUID:    selector[kwire.UUID],
	kreflect.String:  selector[kwire.NullString],
	kreflect.Bytes:   selector[[]byte],
	kreflect.Records: selector[[]byte],
}

func selector[T any](m kwire.Message, path string) (selection, error) {
	s, err := kframe.Fields[T](m, path)
	return selectionOf[T]{s}, err
}

// plain converts the value of a Go field to the type in selectors.
func plain(v reflect.Value) any {
	switch v.Kind() {
	case reflect.String:
		return kwire.StringOf(v.String())
	case reflect.Int16:
		return int16(v.Int())
	}
	return v.Interface()
}

func equal(a, b []any) bool {
	if len(a) != len(b) {
		return false
	}
	for i := range a {
		if x, isBytes := a[i].([]byte); isBytes {
			if y := b[i].([]byte); !bytes.Equal(x, y) || (x == nil) != (y == nil) {
				return false
			}
			continue
		}
		if a[i] != b[i] && (a[i] == a[i] || b[i] == b[i]) { // NaN does not equal itself
			return false
		}
	}
	return true
}
