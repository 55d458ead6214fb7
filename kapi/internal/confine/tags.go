package confine

import (
	"reflect"
	"slices"

	"github.com/kgen-go/kgen/internal/byaddress"
	"github.com/kgen-go/kgen/kapi/internal/byname"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// withoutUnknownTags is like dropUnknownTags, but does not modify m.
func withoutUnknownTags(m kwire.Message) kwire.Message {
	hasTags := false
	eachUnknownTags(m, func(*kwire.Tags) { hasTags = true })
	if hasTags {
		m = kreflect.Clone(m)
		dropUnknownTags(m)
	}
	return m
}

// dropUnknownTags removes the tagged fields that a newer broker may know, and that could hold names.
func dropUnknownTags(m kwire.Message) {
	eachUnknownTags(m, func(tags *kwire.Tags) { *tags = kwire.Tags{} })
}

var tagLayouts byaddress.Cache[*tagLayout]

// eachUnknownTags calls f for each struct in m that has unknown tagged fields.
func eachUnknownTags(m kwire.Message, f func(*kwire.Tags)) {
	l, found := tagLayouts.Load(m)
	if !found {
		schema, err := kreflect.Of(m)
		if err != nil { // names.Rename refuses such a message
			return
		}
		l = tagLayouts.Add(m, findTags(byaddress.TypeOf(reflect.TypeOf(m).Elem()), schema.Body))
	}
	l.visit(l.owner.Target(m), f)
}

// A tagLayout locates the unknown tagged fields in one type, at any depth. A partition of a Fetch response has
//
//	tags:  UnknownTags, DivergingEpoch.UnknownTags, CurrentLeader.UnknownTags, SnapshotId.UnknownTags
//	lists: AbortedTransactions
type tagLayout struct {
	owner    *byaddress.Type
	tags     []byaddress.Field[kwire.Tags]
	lists    []tagList
	pointers []tagPointer
}

type tagList struct {
	*byaddress.List
	elem *tagLayout
}

type tagPointer struct {
	*byaddress.Pointer
	target *tagLayout
}

// findTags returns the layout of a type that is or holds structs s.
func findTags(t *byaddress.Type, s *kreflect.Struct) *tagLayout {
	l := &tagLayout{owner: t}
	l.addStructs(nil, t.Reflect(), s)
	return l
}

// addStructs adds the value at a path without pointers, which has type t, and is or holds structs s.
func (l *tagLayout) addStructs(path byname.Path, t reflect.Type, s *kreflect.Struct) {
	switch t.Kind() {
	case reflect.Slice:
		list, _ := byaddress.FindList(l.owner, path...)
		l.lists = append(l.lists, tagList{list, findTags(list.Elem(), s)})
	case reflect.Pointer:
		target, _ := l.addPointer(path)
		target.addStructs(nil, t.Elem(), s)
	case reflect.Struct:
		l.addFields(path, t, s)
	}
}

func (l *tagLayout) addFields(path byname.Path, t reflect.Type, s *kreflect.Struct) {
	if field, exists := t.FieldByName("UnknownTags"); exists {
		holder, rest := l.holderOf(slices.Concat(path, field.Index))
		if tags, fits := byaddress.FindField[kwire.Tags](holder.owner, rest...); fits {
			holder.tags = append(holder.tags, tags)
		}
	}
	for _, f := range s.Fields {
		if field, exists := t.FieldByName(f.GoName); exists && f.Struct != nil {
			holder, rest := l.holderOf(slices.Concat(path, field.Index))
			holder.addStructs(rest, field.Type, f.Struct)
		}
	}
}

// holderOf returns the layout of the struct that has the field at a path, and the path from there. That is l itself,
// unless the path leads through a pointer, as in struct{ *FetchRequest }.
func (l *tagLayout) holderOf(path byname.Path) (holder *tagLayout, rest byname.Path) {
	for end := 1; end < len(path); end++ {
		if target, isPointer := l.addPointer(path[:end]); isPointer {
			return target.holderOf(path[end:])
		}
	}
	return l, path
}

// addPointer adds the pointer at a path, if there is one, and returns the layout of its target, which is still empty.
func (l *tagLayout) addPointer(path byname.Path) (target *tagLayout, isPointer bool) {
	pointer, isPointer := byaddress.FindPointer(l.owner, path...)
	if isPointer {
		target = &tagLayout{owner: pointer.Elem()}
		l.pointers = append(l.pointers, tagPointer{pointer, target})
	}
	return target, isPointer
}

// visit calls f for the tags in rows that are not empty.
func (l *tagLayout) visit(rows byaddress.Rows, f func(*kwire.Tags)) {
	for _, field := range l.tags {
		column := field.Of(rows)
		for i := range column.Len() {
			if tags := column.At(i); !tags.IsEmpty() {
				f(tags)
			}
		}
	}
	for _, list := range l.lists {
		for i := range rows.Len() {
			if elems := list.In(rows.At(i)); elems.Len() > 0 {
				list.elem.visit(elems, f)
			}
		}
	}
	for _, pointer := range l.pointers {
		for i := range rows.Len() {
			pointer.target.visit(pointer.In(rows.At(i)), f)
		}
	}
}
