package byname

import (
	"fmt"
	"reflect"
	"slices"
	"sync/atomic"

	"github.com/kgen-go/kgen/internal/byaddress"
	"github.com/kgen-go/kgen/kwire"
)

// Produce and Fetch are most of a broker's traffic. So that any generated package serves them about as fast
// as a plain loop, their fields are found by name once for each type, and then reached by address.

// A PerType holds what was found in each type of one message. A program has few such types.
type PerType[L any] struct {
	known atomic.Pointer[[]*typeLayout[L]]
	none  L
}

type typeLayout[L any] struct {
	message reflect.Type
	layout  L
}

// Of returns what find says about the struct that m points to. It returns the zero layout, and
// remembers nothing, unless isWanted accepts the type of m.
func (p *PerType[L]) Of(m kwire.Message, isWanted func(kwire.Message) bool, find func(body reflect.Type) L) *L {
	var known []*typeLayout[L]
	if list := p.known.Load(); list != nil {
		known = *list
	}
	t := reflect.TypeOf(m)
	for _, k := range known {
		if k.message == t {
			return &k.layout
		}
	}

	if !isWanted(m) || t.Kind() != reflect.Pointer || t.Elem().Kind() != reflect.Struct {
		return &p.none
	}
	found := &typeLayout[L]{t, find(t.Elem())}
	grown := append(slices.Clip(known), found)
	p.known.Store(&grown) // a layout that a concurrent call drops is found again
	return &found.layout
}

// At is like [Field] for a path from [PathOf].
func At(m kwire.Message, path Path) reflect.Value {
	if path == nil {
		return reflect.Value{}
	}
	v := reflect.ValueOf(m).Elem()
	if !v.IsValid() {
		return v
	}
	return v.FieldByIndex(path)
}

// A List is a list at the top level of a message, which a struct may embed. The zero value is a missing list.
type List struct {
	holder *byaddress.Type // the struct that has the list without a pointer in between
	via    Path            // to the pointer to holder; nil if that is the message itself
	list   *byaddress.List
}

// FindList returns the list at a path in the struct body. A struct that embeds a message can shadow it.
func FindList(body reflect.Type, path Path) (_ List, exists bool) {
	l, inHolder := List{holder: byaddress.TypeOf(body)}, path
	for end := 1; end < len(path); end++ {
		if t := body.FieldByIndex(path[:end]).Type; t.Kind() == reflect.Pointer {
			l.holder, l.via, inHolder = byaddress.TypeOf(t.Elem()), path[:end], path[end:]
		}
	}

	if l.list = findStructs(l.holder, inHolder); l.list == nil {
		return List{}, false
	}
	return l, true
}

// findStructs returns nil unless the path leads to a list of structs.
func findStructs(owner *byaddress.Type, path Path) *byaddress.List {
	list, isList := byaddress.FindList(owner, path...)
	if !isList || list.Elem().Reflect().Kind() != reflect.Struct {
		return nil
	}
	return list
}

// Elem returns the type of the elements of a list that exists.
func (l *List) Elem() *byaddress.Type { return l.list.Elem() }

// In returns the elements of the list in m, which has the type for which the list was found.
func (l *List) In(m kwire.Message) byaddress.Rows {
	var holder byaddress.Rows // stays empty behind a nil pointer
	if l.via != nil {
		if pointer := At(m, l.via); pointer.IsValid() && !pointer.IsNil() {
			holder = l.holder.Single(pointer.Elem())
		}
	} else if l.list != nil {
		holder = l.holder.Target(m)
	}

	if holder.Len() == 0 {
		return byaddress.Rows{}
	}
	return l.list.In(holder.At(0))
}

// A Table locates the partitions of all topics in a message. The zero value has no topics.
type Table struct {
	Topics     List
	Partitions *byaddress.List

	// Misfit describes the first field that exists, but has another type than was asked for.
	Misfit error
}

// FindTable returns the table with the named lists in the struct body, or the zero value if one is missing.
func FindTable(body reflect.Type, topics, partitions string) Table {
	outer, exists := FindList(body, PathOf(body, topics))
	if !exists {
		return Table{}
	}
	inner := findStructs(outer.Elem(), PathOf(outer.Elem().Reflect(), partitions))
	if inner == nil {
		return Table{}
	}
	return Table{Topics: outer, Partitions: inner}
}

// OfTopics returns the named field of the table's topics. A NullString counts as its Value.
func OfTopics[T any](t *Table, name string) byaddress.Field[T] {
	if t.Partitions == nil {
		return byaddress.Field[T]{}
	}
	return findField[T](t, t.Topics.Elem(), name)
}

// OfPartitions is like OfTopics for the table's partitions.
func OfPartitions[T any](t *Table, name string) byaddress.Field[T] {
	if t.Partitions == nil {
		return byaddress.Field[T]{}
	}
	return findField[T](t, t.Partitions.Elem(), name)
}

func findField[T any](t *Table, owner *byaddress.Type, name string) byaddress.Field[T] {
	f, exists := owner.Reflect().FieldByName(name)
	if !exists {
		return byaddress.Field[T]{}
	}

	want := reflect.TypeFor[T]()
	if f.Type == nullStringType && want.Kind() == reflect.String {
		f.Index = slices.Concat(f.Index, PathOf(nullStringType, "Value"))
	}
	field, fits := byaddress.FindField[T](owner, f.Index...)
	if !fits && t.Misfit == nil {
		t.Misfit = fmt.Errorf("%v.%s has type %v, but Kafka's has %v", owner.Reflect(), name, f.Type, want)
	}
	return field
}
