package gogen

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"text/template"
	"text/template/parse"

	"github.com/kgen-go/kgen/internal/text/printable"
)

// parseOverrides returns a copy of the built-in templates with the overrides in their place.
func parseOverrides(overrides map[string]string) (*template.Template, error) {
	own := template.Must(builtIn().Clone())
	for _, name := range slices.Sorted(maps.Keys(overrides)) {
		if err := override(own, name, overrides[name]); err != nil {
			return nil, err
		}
	}

	// The two conditions must remain opposites if the user overrides only one.
	if isOverridden(own, "differs") && !isOverridden(own, "is default") {
		template.Must(own.New("is default").Parse(`!({{template "differs" .}})`))
	}
	return own, checkUsed(own)
}

// isOverridden reports whether the named built-in template has another definition in set.
func isOverridden(set *template.Template, name string) bool {
	return set.Lookup(name).Tree != builtIn().Lookup(name).Tree
}

// override adds the definitions in the named file to set.
func override(set *template.Template, name, text string) error {
	file, err := template.New(name).Funcs(TemplateFuncs).Parse(text)
	if err != nil {
		return err
	}
	for _, t := range file.Templates() {
		tree := t.Tree
		if t != file && parse.IsEmptyTree(tree.Root) && builtIn().Lookup(t.Name()) != nil {
			tree = printsNothing.Tree
		}
		if _, err := set.AddParseTree(t.Name(), tree); err != nil {
			return err
		}
	}
	return nil
}

// printsNothing stands in for an empty definition, which text/template would ignore.
var printsNothing = template.Must(template.New("empty").Parse(`{{""}}`))

// checkUsed returns an error if an override neither replaces a template nor is
// used by one. Its name is misspelled, or belongs to an older version of kgen.
func checkUsed(own *template.Template) error {
	var calls strings.Builder
	for _, t := range own.Templates() {
		calls.WriteString(t.Root.String())
	}

	byName := func(a, b *template.Template) int { return strings.Compare(a.Name(), b.Name()) }
	for _, t := range slices.SortedFunc(slices.Values(own.Templates()), byName) {
		isNew := builtIn().Lookup(t.Name()) == nil && !parse.IsEmptyTree(t.Root)
		if isNew && !strings.Contains(calls.String(), "{{template "+strconv.Quote(t.Name())) {
			return fmt.Errorf("%s: template %q does not replace a template of kgen, and no template uses it",
				printable.Line(t.ParseName), t.Name())
		}
	}
	return nil
}
