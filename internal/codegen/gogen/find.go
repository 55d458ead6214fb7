package gogen

import (
	"fmt"
	"go/token"
	"go/types"
	"strings"

	"github.com/kgen-go/kgen/internal/model"
)

// findData is the data for the template "find", which writes a method that
// finds an array element by its map keys.
type findData struct {
	Receiver, Func    string // Go names of the struct with the array and of the method
	Field, Elem       string // Go names of the array and of its element type
	Params, Condition string
	Doc               string
}

// finders returns the Find methods of a message: one for each array whose
// elements have map keys.
func (g *messageGen) finders() []findData {
	var list []findData
	for _, s := range append([]*model.Struct{g.m.Body}, g.structs...) {
		taken := map[string]bool{}
		for _, f := range liveFields(s) {
			taken[fieldName(f.Name)] = true
		}
		for _, f := range liveFields(s) {
			name := "Find" + singular(fieldName(f.Name))
			if f.Type.Kind != model.Array || f.Type.Elem.Struct == nil || taken[name] {
				continue
			}
			if find, ok := g.finder(f); ok {
				find.Receiver, find.Func = g.structNames[s], name
				list = append(list, find)
				taken[name] = true
			}
		}
	}
	return list
}

// finder plans the Find method for the array f. It returns false if the
// elements have no map keys, or if Go cannot compare a key with ==.
func (g *messageGen) finder(f *model.Field) (findData, bool) {
	var params, conditions, partial []string
	for _, key := range liveFields(f.Type.Elem.Struct) {
		if !key.MapKey {
			continue
		}
		if _, fixed := scalars[key.Type.Kind]; !fixed && key.Type.Kind != model.String {
			return findData{}, false
		}
		param, field := paramName(key.Name), "e."+fieldName(key.Name)
		goType := g.goType(key)
		condition := field + " == " + param
		if isNullable(key) { // only strings can be null
			goType = "string"
			condition = field + ".Valid && " + field + ".Value == " + param
		}
		params = append(params, param+" "+goType)
		conditions = append(conditions, condition)
		if !key.Versions.ContainsAll(f.Versions) {
			partial = append(partial, param)
		}
	}
	doc := fmt.Sprintf("returns the first element of %s with the given key, or nil if there is none.", fieldName(f.Name))
	if len(params) > 1 && len(partial) > 0 {
		doc += fmt.Sprintf(" All parts of the key must match. In a decoded message, a part that the version lacks (%s) has its default.",
			strings.Join(partial, " or "))
	}
	return findData{
		Field: fieldName(f.Name), Elem: g.structNames[f.Type.Elem.Struct],
		Params: strings.Join(params, ", "), Condition: strings.Join(conditions, " && "), Doc: doc,
	}, len(params) > 0
}

// singular returns the singular of an English plural, such as "Entry" for
// "Entries".
func singular(name string) string {
	if stem, found := strings.CutSuffix(name, "ies"); found {
		return stem + "y"
	}
	if strings.HasSuffix(name, "ss") {
		return name
	}
	return strings.TrimSuffix(name, "s")
}

// paramName returns the name of the parameter for a map key. It adds an
// underscore to keywords and to names that the method uses itself.
func paramName(name string) string {
	name = lowerFirst(name)
	if len(name) == 1 || name == "kwire" || name == "kerror" || token.IsKeyword(name) || types.Universe.Lookup(name) != nil {
		name += "_"
	}
	return name
}
