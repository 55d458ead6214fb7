package byname

import (
	"reflect"
	"sync"

	"github.com/kgen-go/kgen/internal/byaddress"
	"github.com/kgen-go/kgen/kwire"
)

// This file copies values between different types that have fields of the same names, such as the topics of
// OffsetFetch before and after version 8. It matches the fields once for each pair of types.

// Assign sets dst to src. Their types may be different structs with the same fields, or slices of them.
// As after an assignment in Go, dst may share the arrays of slices with src.
func Assign(dst, src reflect.Value) {
	switch {
	case dst.Type() == src.Type():
		dst.Set(src)
	case dst.Type() == nullStringType && src.Kind() == reflect.String:
		dst.Set(reflect.ValueOf(kwire.StringOf(src.String())))
	case dst.Kind() == reflect.String && src.Type() == nullStringType:
		dst.SetString(src.Interface().(kwire.NullString).Value)
	case dst.Kind() == src.Kind() && (dst.Kind() == reflect.Slice || dst.Kind() == reflect.Struct):
		if !src.CanAddr() {
			variable := reflect.New(src.Type()).Elem()
			variable.Set(src)
			src = variable
		}
		p := pairOf(dst.Type(), src.Type())
		p.copy(p.to.Single(dst), p.from.Single(src))
	case src.CanConvert(dst.Type()):
		dst.Set(src.Convert(dst.Type()))
	}
}

// A Match is an exported field of one struct, and the field of the same name in another.
type Match struct {
	Name       string
	Own, Other Path
}

// Matches returns the exported fields of the struct own that the struct other has too, perhaps by embedding.
func Matches(own, other reflect.Type) []Match { return pairOf(own, other).matches }

// A pair says how to assign one type of struct or slice to another.
type pair struct {
	to, from *byaddress.Type
	matches  []Match
	copy     copier
}

// A copier sets each row of dst, or one of its fields, from the same row of src.
type copier func(dst, src byaddress.Rows)

var pairs sync.Map // [2]reflect.Type -> *pair

func pairOf(to, from reflect.Type) *pair {
	key := [2]reflect.Type{to, from}
	if known, found := pairs.Load(key); found {
		return known.(*pair)
	}

	p := &pair{to: byaddress.TypeOf(to), from: byaddress.TypeOf(from)}
	if to.Kind() == reflect.Struct {
		p.matches = findMatches(to, from)
		p.copy = structCopier(p.to, p.from, p.matches)
	} else {
		p.copy = fieldCopier(p.to, p.from, Match{})
	}
	pairs.Store(key, p)
	return p
}

func findMatches(own, other reflect.Type) (matches []Match) {
	for f := range own.Fields() {
		if path := PathOf(other, f.Name); path != nil && f.IsExported() {
			matches = append(matches, Match{f.Name, f.Index, path})
		}
	}
	return matches
}

func structCopier(to, from *byaddress.Type, matches []Match) copier {
	var fields []copier
	for _, m := range matches {
		fields = append(fields, fieldCopier(to, from, m))
	}
	return func(dst, src byaddress.Rows) {
		for _, copyField := range fields {
			copyField(dst, src)
		}
	}
}

// fieldCopier reaches the usual fields of topics by address. Empty paths stand for the whole rows.
func fieldCopier(to, from *byaddress.Type, m Match) copier {
	toList, isToList := byaddress.FindList(to, m.Own...)
	fromList, isFromList := byaddress.FindList(from, m.Other...)
	if isToList && isFromList {
		return listCopier(toList, fromList, m)
	}
	if copyStrings := columnCopier[string](to, from, m); copyStrings != nil {
		return copyStrings
	}
	if copyTags := columnCopier[kwire.Tags](to, from, m); copyTags != nil {
		return copyTags
	}

	return func(dst, src byaddress.Rows) {
		for i := range dst.Len() {
			Assign(valueAt(dst.At(i), m.Own), valueAt(src.At(i), m.Other))
		}
	}
}

// columnCopier returns nil unless both fields have the type T.
func columnCopier[T any](to, from *byaddress.Type, m Match) copier {
	target, _ := byaddress.FindField[T](to, m.Own...)
	source, _ := byaddress.FindField[T](from, m.Other...)
	if !target.Exists() || !source.Exists() {
		return nil
	}
	return func(dst, src byaddress.Rows) { byaddress.Copy(target.Of(dst), source.Of(src)) }
}

func listCopier(to, from *byaddress.List, m Match) copier {
	if sharing, fits := byaddress.FindSharing(to, from); fits {
		return sharing.Assign
	}

	copyElements := fieldCopier(to.Elem(), from.Elem(), Match{})
	if a, b := to.Elem().Reflect(), from.Elem().Reflect(); a.Kind() == reflect.Struct && b.Kind() == reflect.Struct {
		copyElements = pairOf(a, b).copy
	}
	return func(dst, src byaddress.Rows) {
		for i := range dst.Len() {
			if valueAt(src.At(i), m.Other).IsNil() {
				valueAt(dst.At(i), m.Own).SetZero()
				continue
			}
			elements := from.In(src.At(i))
			copyElements(to.Make(dst.At(i), elements.Len()), elements)
		}
	}
}

func valueAt(r byaddress.Row, path Path) reflect.Value {
	if len(path) == 0 {
		return r.Reflect()
	}
	return r.Reflect().FieldByIndex(path)
}
