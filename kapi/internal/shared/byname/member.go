package byname

import (
	"reflect"

	"github.com/kgen-go/kgen/internal/byaddress"
	"github.com/kgen-go/kgen/kwire"
)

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
