package gogen

// A helper is a generated function that only the user's program calls, so the user may declare
// another with its name. Methods are named as in "FetchRequest.GetReplicaState".
//
//	a getter or a Find method
//	New of a nested struct
//	SetDefaults of a nested struct, if it only zeroes; without it, getters do not call it
//	a printer, such as Format; see [gotype.Printers]
//	SplitRequest

import (
	"github.com/kgen-go/kgen/internal/codegen/gotype"
	"github.com/kgen-go/kgen/internal/model"
)

// SplitRequest is the name of the only helper that does not belong to a message.
const SplitRequest = "SplitRequest"

// Helpers returns the names of the helpers that [Generate] writes unless they are in [Options.Omit].
func Helpers(set *model.Set, opts Options) []string {
	var names []string
	if len(splitRequestCases(set, opts)) > 0 {
		names = append(names, SplitRequest)
	}

	for _, m := range liveMessages(set) {
		types := gotype.Of(m)
		for _, s := range m.LiveStructs() {
			names = append(names, structHelpers(m, types, s)...)
		}
	}
	return names
}

func structHelpers(m *model.Message, types *gotype.Types, s *model.Struct) []string {
	typ := types.NameOf(s)

	var names []string
	if s != m.Body {
		names = append(names, "New"+typ)
		if !types.HasDefaults(s) {
			names = append(names, typ+".SetDefaults")
		}
	}
	for _, f := range s.LiveFields() {
		if gotype.IsPointer(f) {
			names = append(names, typ+"."+gotype.GetterName(s, f))
		}
	}
	for _, printer := range gotype.Printers(s) {
		names = append(names, typ+"."+printer)
	}
	for _, find := range types.Finders(s) {
		names = append(names, typ+"."+find.Name)
	}
	return names
}
