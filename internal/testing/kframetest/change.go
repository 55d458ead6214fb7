package kframetest

import (
	"bytes"
	"errors"
	"fmt"
	"reflect"
	"slices"

	"github.com/kgen-go/kgen/kframe"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// change changes all values of a field in several ways. The result must be the same as
// if the message was decoded, changed and encoded again. It returns the frame changed
// by the function other, or nil if the field cannot have these values.
func (c *Checker) change(b Body, f field, frame kframe.Frame, problem func(string, ...any)) (changed []byte) {
	if f.isAmbiguous(b.Version) {
		return nil
	}
	c.remove(b, f, frame, problem)

	toDefault := func(v any) any {
		if f.facts.Kind == kreflect.String && f.facts.Array {
			return kwire.StringOf("")
		}
		if f.facts.Array {
			return reflect.Zero(reflect.TypeOf(v)).Interface()
		}
		return plain(reflect.ValueOf(f.facts.Default()))
	}

	for i, change := range []func(any) any{other, toDefault, func(v any) any { return v }} {
		c.Changes++
		got, err := f.replace(frame, change)

		want, wantErr := b.encode(func(m kwire.Message) {
			structs(reflect.ValueOf(m).Elem(), f.path, b.Version, func(v reflect.Value) {
				value := v.FieldByName(f.facts.GoName)
				if !f.facts.Array {
					setPlain(value, change(plain(value)))
					return
				}
				for i := range value.Len() {
					setPlain(value.Index(i), change(plain(value.Index(i))))
				}
			})
		})
		if wantErr == nil && !f.facts.Versions.Contains(b.Version) {
			want = frame.Content // Encode drops the change, but may spell out a tagged struct around it
		}

		if (err == nil) != (wantErr == nil) || (err == nil && !bytes.Equal(got, want)) {
			problem("change %d: got %x, %v, want %x, %v", i, got, err, want, wantErr)
		}
		if i == 0 && err == nil {
			changed = got
		}
	}
	return changed
}

// isAmbiguous reports whether the field is in a tagged struct with records that cannot be
// null. Their default is null nevertheless, which is encoded like empty records. So the
// bytes do not show whether encoders would omit the struct.
func (f field) isAmbiguous(version int16) bool {
	isTagged := false
	for _, parent := range f.path {
		isTagged = isTagged || parent.Tagged.Contains(version)
		if isTagged && slices.ContainsFunc(parent.Struct.Fields, func(f *kreflect.Field) bool {
			return f.Kind == kreflect.Records && f.Versions.Contains(version) && !f.Nullable.Contains(version)
		}) {
			return true
		}
	}
	return false
}

// encode decodes the body, changes the message, and returns its frame.
func (b Body) encode(change func(kwire.Message)) ([]byte, error) {
	m := b.New()
	if err := m.Decode(b.Bytes, b.Version); err != nil {
		return nil, err
	}
	change(m)
	return m.Encode(append([]byte{}, header(m.Info(), b.Version)...), b.Version)
}

// remove removes every second element of the array that the field belongs to.
func (c *Checker) remove(b Body, f field, frame kframe.Frame, problem func(string, ...any)) {
	path := f.path
	if f.facts.Array {
		path = append(path[:len(path):len(path)], f.facts)
	}
	keep := func(i int) bool { return i%2 == 1 }
	got, err := f.filter(frame, keep)

	last := len(path) - 1
	if last < 0 || !path[last].Array {
		if err == nil {
			problem("a value that is not in an array was removed")
		}
		return
	}

	c.Changes++
	i := 0
	want, wantErr := b.encode(func(m kwire.Message) {
		structs(reflect.ValueOf(m).Elem(), path[:last], b.Version, func(v reflect.Value) {
			list := v.FieldByName(path[last].GoName)
			kept := reflect.MakeSlice(list.Type(), 0, list.Len())
			for k := range list.Len() {
				if keep(i) {
					kept = reflect.Append(kept, list.Index(k))
				}
				i++
			}
			if !list.IsNil() {
				list.Set(kept)
			}
		})
	})

	if err != nil || wantErr != nil || !bytes.Equal(got, want) {
		problem("removed every second element: got %x, %v, want %x, %v", got, err, want, wantErr)
	}
}

func (s selectionOf[T]) replace(f kframe.Frame, change func(any) any) ([]byte, error) {
	front, rest, err := s.Replace([]byte("before"), f, func(v *T) { *v = change(*v).(T) })
	front, keepsDst := bytes.CutPrefix(front, []byte("before"))
	if err == nil && !keepsDst {
		return nil, errors.New("the result of Replace does not start with dst")
	}
	return append(front, rest...), err
}

func (s selectionOf[T]) filter(f kframe.Frame, keep func(i int) bool) ([]byte, error) {
	i := -1
	front, rest, err := s.Filter(nil, f, func(*T) bool { i++; return keep(i) })
	return append(front, rest...), err
}

func setPlain(v reflect.Value, to any) {
	switch x := to.(type) {
	case kwire.NullString:
		if v.Kind() == reflect.String {
			v.SetString(x.Value)
			return
		}
	case int16:
		v.SetInt(int64(x))
		return
	}
	v.Set(reflect.ValueOf(to))
}

// other returns another value of the same type. Strings and bytes become longer.
func other(v any) any {
	switch x := v.(type) {
	case bool:
		return !x
	case int8:
		return x + 1
	case int16:
		return x + 1
	case uint16:
		return x + 1
	case int32:
		return x + 1
	case uint32:
		return x + 1
	case int64:
		return x + 1
	case float64:
		return x/2 + 1
	case kwire.UUID:
		x[3]++
		return x
	case kwire.NullString:
		return kwire.StringOf(x.Value + "é and more")
	case []byte:
		return append(bytes.Clone(x), make([]byte, 130)...)
	}
	panic(fmt.Sprintf("unknown type %T", v))
}
