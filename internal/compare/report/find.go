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
	partialKeys = "Find methods with other parameters; pass them all. Each is ignored in versions that lack its field"
	otherKeys = "Find methods that compare other fields; check their arguments"
)

// A finder is a Find method, with a Go name such as "MetadataResponse.FindBroker".
type finder struct {
	gotype.Finder
	goName string
}

// findersOf returns the Find methods of the structs of m, which may be nil.
func findersOf(m *model.Message) []finder {
	if m == nil {
		return nil
	}

	var all []finder
	types := gotype.Of(m)
	for _, s := range m.LiveStructs() {
		for _, f := range types.Finders(s) {
			all = append(all, finder{f, types.NameOf(s) + "." + f.Name})
		}
	}
	return all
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
	for _, f := range findersOf(message(c.to, d.Message)) {
		if f.goName == goName(d) && !keepsParams {
			return f.cause()
		}
	}
	return retyped
}

// keyChangeEntries returns an entry for each Find method whose keys d changes. The method has a
// difference of its own only if its signature changes and its receiver keeps its name.
func (c *comparison) keyChangeEntries(d compare.Difference, v compare.Verdict) []entry {
	if !changesFindMethod(d) {
		return nil
	}
	old, m := c.both(d.Message)
	current := findersOf(m)
	successor := slices.IndexFunc(current, func(f finder) bool { return f.Array.Type.Inner().Name == d.Struct })

	var entries []entry
	for _, was := range findersOf(old) {
		if was.Array.Type.Inner().Name != d.OldStruct {
			continue
		}
		own := slices.IndexFunc(v.Differences, func(other compare.Difference) bool {
			return (other.Kind == upgrade.GoType || other.Kind == upgrade.GoRemoved) && goName(other) == was.goName
		})

		name := code(was.goName)
		switch {
		case successor >= 0 && current[successor].params() == was.params():
			entries = append(entries, newMeanings.entries(otherKeys, name)...)
		case own >= 0:
			entries = append(entries, c.compileEntries(v.Differences[own], v)...)
		case successor >= 0:
			is := current[successor]
			entries = append(entries, brokenCode.entries(is.cause(), name, " takes ", is.params(), ", was ", was.params())...)
		default:
			entries = append(entries, brokenCode.entries("Removed"+replaceOrDelete, name)...)
		}
	}
	return entries
}
