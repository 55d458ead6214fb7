package policy

import (
	"reflect"
	"slices"

	"github.com/kgen-go/kgen/internal/byaddress"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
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
		body := reflect.TypeOf(m).Elem()
		l = &tagLayout{owner: byaddress.TypeOf(body)}
		l.add(nil, body, schema.Body)
		tagLayouts.Add(m, l)
	}
	l.visit(l.owner.Target(m), f)
}

// A tagLayout locates the unknown tagged fields in one type, at any depth. That of a Fetch request has
//
//	tags:  UnknownTags
//	inner: ReplicaState, Topics, ForgottenTopicsData
type tagLayout struct {
	owner *byaddress.Type
	tags  []byaddress.Field[kwire.Tags]
	inner []innerTags
}

// innerTags are those behind a list or a pointer.
type innerTags struct {
	via    *byaddress.Reference
	layout *tagLayout
}

// add adds the value of type t at a path, which is a struct s or refers to some.
func (l *tagLayout) add(path byname.Path, t reflect.Type, s *kreflect.Struct) {
	if inner := l.follow(path); inner != nil {
		inner.add(nil, t.Elem(), s)
		return
	}
	if t.Kind() != reflect.Struct { // a struct that embeds a message has shadowed its field
		return
	}

	if goField, exists := t.FieldByName("UnknownTags"); exists {
		holder, rest := l.holderOf(slices.Concat(path, goField.Index))
		if tags, fits := byaddress.FindField[kwire.Tags](holder.owner, rest...); fits {
			holder.tags = append(holder.tags, tags)
		}
	}
	for _, f := range s.Fields {
		if goField, exists := t.FieldByName(f.GoName); exists && f.Struct != nil {
			holder, rest := l.holderOf(slices.Concat(path, goField.Index))
			holder.add(rest, goField.Type, f.Struct)
		}
	}
}

// holderOf returns the layout that must get the field at a path, and the path from there. That is l, unless
// the path leads through a pointer, as in struct{ *FetchRequest }. Then it adds a layout for the target.
func (l *tagLayout) holderOf(path byname.Path) (holder *tagLayout, rest byname.Path) {
	for end := 1; end < len(path); end++ {
		if inner := l.follow(path[:end]); inner != nil {
			return inner.holderOf(path[end:])
		}
	}
	return l, path
}

// follow adds and returns an empty layout for the targets of the list or pointer at a path. It returns nil for any other field.
func (l *tagLayout) follow(path byname.Path) *tagLayout {
	via, fits := byaddress.FindReference(l.owner, path...)
	if !fits {
		return nil
	}
	inner := &tagLayout{owner: via.Elem()}
	l.inner = append(l.inner, innerTags{via, inner})
	return inner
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
	for _, inner := range l.inner {
		inner.via.ForEach(rows, func(targets byaddress.Rows) { inner.layout.visit(targets, f) })
	}
}
