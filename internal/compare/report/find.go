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
	unknownKeys = "Find methods for structs whose map keys change; look them up with go doc, and adapt the calls"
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

// hasOptionalKey reports whether f has several parameters, and some version lacks the field of one.
func (f finder) hasOptionalKey() bool {
	isOptional := func(p gotype.Param) bool { return !p.Key.Versions.ContainsAll(f.Array.Versions) }
	return len(f.Params) > 1 && slices.ContainsFunc(f.Params, isOptional)
}

// signatureCause returns the cause for a declaration whose type changes.
func (c *comparison) signatureCause(d compare.Difference) string {
	oldParams, _, _ := strings.Cut(d.Old.Value, ")")
	keepsParams := strings.HasPrefix(d.New.Value, oldParams+")")
	for _, f := range c.finders[message(c.to, d.Message)] {
		if f.goName == goName(d) && !keepsParams && f.hasOptionalKey() {
			return partialKeys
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
	sameType := func(a, b gotype.Param) bool { return a.Type == b.Type }

	var entries []entry
	if len(current) > 0 && slices.EqualFunc(current[0].Params, old[0].Params, sameType) {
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
		if own >= 0 {
			entries = append(entries, c.compileEntries(v.Differences[own], v)...)
		} else {
			entries = append(entries, brokenCode.entries(unknownKeys, code(was.goName))...)
		}
	}
	return entries
}
