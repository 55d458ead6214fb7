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
	body   *byaddress.Type
	layout L
}

// Of returns what find says about the struct that m points to. It returns the zero layout, and
// remembers nothing, unless isWanted accepts the type of m.
func (p *PerType[L]) Of(m kwire.Message, isWanted func(kwire.Message) bool, find func(body reflect.Type) L) *L {
	var known []*typeLayout[L]
	if list := p.known.Load(); list != nil {
		known = *list
	}
	for _, k := range known {
		if k.body.IsTargetOf(m) {
			return &k.layout
		}
	}

	t := reflect.TypeOf(m)
	if !isWanted(m) || t.Kind() != reflect.Pointer || t.Elem().Kind() != reflect.Struct {
		return &p.none
	}
	found := &typeLayout[L]{byaddress.TypeOf(t.Elem()), find(t.Elem())}
	grown := append(slices.Clip(known), found)
	p.known.Store(&grown) // a layout that a concurrent call drops is found again
	return &found.layout
}

// A holder is the struct that has a field of a message. That is the message itself, unless it embeds another by a pointer.
type holder struct {
	typ *byaddress.Type
	via Path // to that pointer
}

// findHolder returns the holder of the field at a path in the struct body, and the path from there.
func findHolder(body reflect.Type, path Path) (h holder, rest Path) {
	h, rest = holder{typ: byaddress.TypeOf(body)}, path
	for end := 1; end < len(path); end++ {
		if t := body.FieldByIndex(path[:end]).Type; t.Kind() == reflect.Pointer {
			h, rest = holder{byaddress.TypeOf(t.Elem()), path[:end]}, path[end:]
		}
	}
	return h, rest
}

// in returns the holder in m, or no rows if a pointer on the way is nil.
func (h *holder) in(m kwire.Message) byaddress.Rows {
	if h.via == nil {
		return h.typ.Target(m)
	}
	if body := Body(m); body.IsValid() {
		if pointer, err := body.FieldByIndexErr(h.via); err == nil && !pointer.IsNil() {
			return h.typ.Single(pointer.Elem())
		}
	}
	return byaddress.Rows{}
}

// A Member is a field of type T at the top level of a message. The zero value is a missing field.
type Member[T any] struct {
	holder holder
	field  byaddress.Field[T]
}

// In returns the field in m, which has the type for which it was found, or nil if it is missing.
func (f *Member[T]) In(m kwire.Message) *T {
	if !f.field.Exists() {
		return nil
	}
	if rows := f.holder.in(m); rows.Len() > 0 {
		return f.field.In(rows.At(0))
	}
	return nil
}

// A List is like a [Member] for a list of structs.
type List struct {
	holder holder
	list   *byaddress.List
}

// FindList returns the list at a path in the struct body. A struct that embeds a message can shadow it.
func FindList(body reflect.Type, path Path) (_ List, exists bool) {
	h, rest := findHolder(body, path)
	list := findStructs(h.typ, rest)
	return List{h, list}, list != nil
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
	if l.list == nil {
		return byaddress.Rows{}
	}
	if rows := l.holder.in(m); rows.Len() > 0 {
		return l.list.In(rows.At(0))
	}
	return byaddress.Rows{}
}

// A Table locates the partitions of all topics in a message. The zero value has no topics.
type Table struct {
	body       reflect.Type
	Topics     List
	Partitions *byaddress.List

	// Misfit describes the first field that exists, but has another type than was asked for.
	Misfit error
}

// FindTable returns the table with the named lists in the struct body, which has no topics if one is missing.
func FindTable(body reflect.Type, topics, partitions string) Table {
	outer, exists := FindList(body, PathOf(body, topics))
	if !exists {
		return Table{body: body}
	}
	inner := findStructs(outer.Elem(), PathOf(outer.Elem().Reflect(), partitions))
	if inner == nil {
		return Table{body: body}
	}
	return Table{body: body, Topics: outer, Partitions: inner}
}

// OfBody returns the named field of the table's message.
func OfBody[T any](t *Table, name string) Member[T] {
	h, _ := findHolder(t.body, PathOf(t.body, name))
	return Member[T]{h, findField[T](t, h.typ, name)}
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
