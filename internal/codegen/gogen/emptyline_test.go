package gogen

import (
	"regexp"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/testing/randomschema"
	"golang.org/x/tools/txtar"
)

// TestNoEmptyLineAtTheEndsOfBlocks: generated blocks must not start or end with
// an empty line. Templates easily add one, and gofmt does not remove it.
func TestNoEmptyLineAtTheEndsOfBlocks(t *testing.T) {
	stray := regexp.MustCompile(`(?m)^.*[{(]\n\n.*$|^.*\n\n\t*[})].*$`)
	var archive txtar.Archive
	for number := range 100 {
		s := randomschema.New(randomschema.DefaultSeed, number)
		archive.Files = append(archive.Files, txtar.File{Name: s.Name + ".json", Data: s.Text})
	}
	set := buildSet(t, &archive)

	// The code for such arrays has an empty line, which stays because generated code is frozen.
	set.Messages = slices.DeleteFunc(set.Messages, hasArrayOfEmptyStructs)

	for _, f := range generate(t, set, BothSides) {
		for _, found := range stray.FindAllString(string(f.Content), -1) {
			t.Errorf("%s:\n%s", f.Name, found)
		}
	}
}

// hasArrayOfEmptyStructs reports whether m has an array whose elements have no fields in
// its first version. Unless that version is flexible, they are encoded in zero bytes.
func hasArrayOfEmptyStructs(m *model.Message) bool {
	for _, s := range append([]*model.Struct{m.Body}, m.Structs...) {
		for _, f := range s.Fields {
			elem, first := f.Type.Inner(), f.Versions.Low
			if f.Type.Kind != model.Array || elem == nil {
				continue
			}
			exists := func(field *model.Field) bool { return field.Versions.Contains(first) }
			if !m.Flexible.Contains(first) && !slices.ContainsFunc(elem.Fields, exists) {
				return true
			}
		}
	}
	return false
}
