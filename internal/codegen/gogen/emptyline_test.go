package gogen

import (
	"regexp"
	"testing"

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
	for _, f := range generate(t, buildSet(t, &archive), BothSides) {
		for _, found := range stray.FindAllString(string(f.Content), -1) {
			t.Errorf("%s:\n%s", f.Name, found)
		}
	}
}
