package byname

import (
	"fmt"
	"reflect"
	"slices"

	"github.com/kgen-go/kgen/internal/byaddress"
)

// A Table locates the partitions of all topics in a message. The zero value has no topics.
type Table struct {
	body       reflect.Type
	Topics     List
	Partitions *byaddress.List
	found      []string // the names of the lists and fields that were asked for, and fit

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
		return Table{body: body, found: []string{topics}}
	}
	return Table{body: body, Topics: outer, Partitions: inner, found: []string{topics, partitions}}
}

// Require returns Misfit, or an error for the first of the named lists and fields that the table has not found.
func (t *Table) Require(names ...string) error {
	if t.Misfit != nil {
		return t.Misfit
	}
	for _, name := range names {
		if !slices.Contains(t.found, name) {
			return fmt.Errorf("%v lacks Kafka's field %s", t.body, name)
		}
	}
	return nil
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
	var field byaddress.Field[T]
	t.find(owner.Reflect(), name, reflect.TypeFor[T](), func(path Path) (fits bool) {
		field, fits = byaddress.FindField[T](owner, path...)
		return fits
	})
	return field
}

// find calls take with the path of the named field, if that exists. It is apart from findField so that a
// program has one copy of it, and not one for each type.
func (t *Table) find(owner reflect.Type, name string, want reflect.Type, take func(Path) (fits bool)) {
	f, exists := owner.FieldByName(name)
	if !exists {
		return
	}

	if f.Type == nullStringType && want.Kind() == reflect.String {
		f.Index = slices.Concat(f.Index, PathOf(nullStringType, "Value"))
	}
	if take(f.Index) {
		t.found = append(t.found, name)
	} else if t.Misfit == nil {
		t.Misfit = fmt.Errorf("%v.%s has type %v, but Kafka's has %v", owner, name, f.Type, want)
	}
}
