package report

import (
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/codegen/gotype"
	"github.com/kgen-go/kgen/internal/compare"
	"github.com/kgen-go/kgen/internal/compare/upgrade"
	"github.com/kgen-go/kgen/internal/model"
)

// This file has the entries for Find methods, whose parameters are the map keys of an array's elements.

const (
	partialKeys = "Find methods with other parameters; pass them all. An element can match even if its version lacks one"
	otherKeys   = "Find methods that compare other fields; check their arguments"
)

// A finder is a Find method, with a Go name such as "MetadataResponse.FindBroker".
type finder struct {
	gotype.Finder
	goName string
}

// findersOf returns the Find methods of the structs of m.
func findersOf(m *model.Message) []finder {
	var all []finder
	types := gotype.Of(m)
	for _, s := range m.LiveStructs() {
		for _, f := range types.Finders(s) {
			all = append(all, finder{f, types.NameOf(s) + "." + f.Name})
		}
	}
	return all
}

// findersFor returns the Find methods of m that return the named struct.
func (c *comparison) findersFor(m *model.Message, elem string) []finder {
	return slices.DeleteFunc(slices.Clone(c.finders[m]), func(f finder) bool { return f.Array.Type.Inner().Name != elem })
}

// params returns the types of the parameters, as in "(string, int32)".
func (f finder) params() code {
	var types []string
	for _, p := range f.Params {
		types = append(types, p.Type)
	}
	return code("(" + strings.Join(types, ", ") + ")")
}

// cause returns the cause for a method whose parameters have become those of f.
func (f finder) cause() string {
	isOptional := func(p gotype.Param) bool { return !p.Key.Versions.ContainsAll(f.Array.Versions) }
	if len(f.Params) > 1 && slices.ContainsFunc(f.Params, isOptional) {
		return partialKeys
	}
	return retyped
}

// signatureCause returns the cause for a declaration whose type changes.
func (c *comparison) signatureCause(d compare.Difference) string {
	oldParams, _, _ := strings.Cut(d.Old.Value, ")")
	keepsParams := strings.HasPrefix(d.New.Value, oldParams+")")
	for _, f := range c.finders[message(c.to, d.Message)] {
		if f.goName == goName(d) && !keepsParams {
			return f.cause()
		}
	}
	return retyped
}

// rekeyedFinders returns the old Find methods for whose elements d adds, removes or changes a map key.
// It omits those whose elements become another struct, because they may share the old one with other arrays.
func (c *comparison) rekeyedFinders(d compare.Difference) []finder {
	isAdded := d.NewField != nil && d.NewField.MapKey
	mayChangeKey := d.Kind == compare.MapKey || d.Kind == compare.FieldRemoved || isAdded
	if !mayChangeKey || d.OldStruct != d.Struct {
		return nil
	}

	finders := c.findersFor(message(c.from, d.OldMessage), d.OldStruct)
	isField := func(p gotype.Param) bool { return p.Key.Name == lastName(d.Field) }
	if d.Kind == compare.FieldRemoved && len(finders) > 0 && !slices.ContainsFunc(finders[0].Params, isField) {
		return nil
	}
	return finders
}

// keyChangeEntries returns an entry for each Find method whose keys d changes. The method has a
// difference of its own only if its signature changes and its receiver keeps its name.
func (c *comparison) keyChangeEntries(d compare.Difference, v compare.Verdict) []entry {
	old := c.rekeyedFinders(d)
	if len(old) == 0 {
		return nil
	}
	current := c.findersFor(message(c.to, d.Message), d.Struct)

	var entries []entry
	if len(current) > 0 && current[0].params() == old[0].params() {
		for _, f := range current {
			entries = append(entries, newMeanings.entries(otherKeys, code(f.goName))...)
		}
		return entries
	}

	for _, was := range old {
		own := slices.IndexFunc(v.Differences, func(other compare.Difference) bool {
			isChanged := other.Kind == upgrade.GoType || other.Kind == upgrade.GoRemoved
			return isChanged && lastName(other.Field) == was.Name && goName(other) == was.goName
		})

		kept := slices.IndexFunc(current, func(f finder) bool { return f.Name == was.Name })

		name := code(was.goName)
		switch {
		case own >= 0:
			entries = append(entries, c.compileEntries(v.Differences[own], v)...)
		case kept >= 0:
			is := current[kept]
			entries = append(entries, brokenCode.entries(is.cause(), name, " takes ", is.params(), ", was ", was.params())...)
		default:
			entries = append(entries, brokenCode.entries("Removed"+replaceOrDelete, name)...)
		}
	}
	return entries
}
