package kreflect

import (
	"iter"
	"reflect"
	"slices"

	"github.com/kgen-go/kgen/kwire"
)

// findEmbedded yields each message that m's schema metadata may be promoted from, with its
// index sequence in m. If m has its own metadata, that is m itself.
//
// Each message is inside the previous one. There can be several, because a wrapper also
// passes isPlainStruct if it embeds the message through a struct that is not itself a message.
func findEmbedded(m messageWithFacts) iter.Seq2[messageWithFacts, []int] {
	// Promoted methods panic on nil pointers, so call them on a complete value.
	probe := reflect.New(reflect.TypeOf(m).Elem())
	var candidates [][]int
	for _, f := range reflect.VisibleFields(probe.Type().Elem()) {
		v, err := probe.Elem().FieldByIndexErr(f.Index)
		if err != nil || !f.Anonymous {
			continue
		}
		if v.Kind() == reflect.Pointer {
			settable(v).Set(reflect.New(f.Type.Elem()))
		}
		candidates = append(candidates, f.Index)
	}

	outer := probe.Interface().(messageWithFacts)
	return func(yield func(messageWithFacts, []int) bool) {
		var previous []int
		for _, at := range candidates {
			if isInside := len(at) > len(previous) && slices.Equal(at[:len(previous)], previous); !isInside {
				continue
			}
			v := structAt(probe, at)
			embedded, isMessage := v.Addr().Interface().(messageWithFacts)
			if isMessage && isPlainStruct(v.Type()) && embedded.SchemaFacts() == outer.SchemaFacts() {
				if !yield(embedded, at) {
					return
				}
				previous = at
			}
		}

		if previous == nil {
			yield(m, nil)
		}
	}
}

// isPlainStruct reports whether t is a struct that embeds no message, like a generated one.
// With a template override, a generated struct can embed other types.
func isPlainStruct(t reflect.Type) bool {
	if t.Kind() != reflect.Struct {
		return false
	}

	message := reflect.TypeFor[kwire.Message]()
	for i := range t.NumField() {
		f := t.Field(i)
		if f.Anonymous && (f.Type.Implements(message) || reflect.PointerTo(f.Type).Implements(message)) {
			return false
		}
	}
	return true
}

// structOf returns the struct in msg that m.Body describes. The result is
// invalid if msg, or a pointer through which it embeds that struct, is nil.
func (m *Message) structOf(msg kwire.Message) reflect.Value {
	return structAt(reflect.ValueOf(msg), m.embeddedAt)
}

func structAt(pointer reflect.Value, index []int) reflect.Value {
	v := pointer.Elem()
	for _, i := range index {
		if !v.IsValid() {
			break
		}
		v = reflect.Indirect(settable(v.Field(i)))
	}
	return v
}

// settable gives access to a field even if it is unexported.
func settable(field reflect.Value) reflect.Value {
	return reflect.NewAt(field.Type(), field.Addr().UnsafePointer()).Elem()
}

// addressable returns a copy of v that has an address.
func addressable(v reflect.Value) reflect.Value {
	c := reflect.New(v.Type()).Elem()
	c.Set(v)
	return c
}

// isNil reports whether m is nil. A struct that embeds a pointer is a message too.
func isNil(m kwire.Message) bool {
	v := reflect.ValueOf(m)
	return m == nil || (v.Kind() != reflect.Struct && v.IsNil())
}
