package usertemplate

import (
	"bytes"
	"fmt"
	"go/format"
	"go/parser"
	"go/token"
	"path"
	"slices"
	"strings"
	"text/template"

	"github.com/kgen-go/kgen/internal/codegen/gogen"
	"github.com/kgen-go/kgen/internal/codegen/output"
	"github.com/kgen-go/kgen/internal/codegen/templatedata"
	"github.com/kgen-go/kgen/internal/model"
)

// Page is the data for templates in message/.
type Page struct {
	*templatedata.Message
	Package string
	Set     *templatedata.Set
}

// Render generates the files for a set, sorted by name. It formats Go files.
//
// If a template prints only white space, Render skips a Go file, which would not
// compile, or any file if t.Only is set. It returns the names of the skipped files.
func (t *Templates) Render(messages *model.Set, goPackage string) (files []output.File, skipped []string, err error) {
	if len(t.set)+len(t.message) == 0 {
		return nil, nil, nil // describing every version of every message is expensive
	}

	for _, target := range t.targets(templatedata.Describe(messages, goPackage)) {
		var body bytes.Buffer
		if err := target.template.Execute(&body, target.data); err != nil {
			return nil, nil, err
		}

		isBlank := len(bytes.TrimSpace(body.Bytes())) == 0
		if isBlank && (t.Only || path.Ext(target.name) == ".go") {
			skipped = append(skipped, target.name)
			continue
		}

		content, err := t.finish(target.name, body.Bytes())
		if err != nil {
			return nil, nil, err
		}
		files = append(files, output.File{Name: target.name, Content: content})
	}

	slices.SortFunc(files, func(a, b output.File) int { return strings.Compare(a.Name, b.Name) })
	return files, skipped, nil
}

// A target is a file to generate.
type target struct {
	name     string
	template *template.Template
	data     any
}

// targets returns one target for each template in set/, and one per message for each in message/.
func (t *Templates) targets(set *templatedata.Set) []target {
	var list []target
	for _, tmpl := range t.set {
		list = append(list, target{tmpl.name, tmpl.Template, set})
	}
	for _, tmpl := range t.message {
		for _, m := range set.Messages {
			page := Page{Message: m, Package: set.Package, Set: set}
			list = append(list, target{tmpl.fileName(m), tmpl.Template, page})
		}
	}
	return list
}

// fileName returns the name of the file that t generates for m.
func (t namedTemplate) fileName(m *templatedata.Message) string {
	if strings.Contains(t.name, filePlaceholder) {
		return strings.ReplaceAll(t.name, filePlaceholder, m.File)
	}
	return strings.ReplaceAll(t.name, typePlaceholder, m.Name)
}

// finish puts kgen's header before the body of the named file, normalizes the
// line endings, and formats the result if it is Go.
//
// Unused imports stay. Removing them would change the files of users who run goimports
// after kgen, because the comments and blank lines that it leaves depend on what it removes.
func (t *Templates) finish(name string, body []byte) ([]byte, error) {
	header, _ := output.Header(name)
	if t.Only {
		header = output.TemplatesOnlyHeader(name)
	}

	content := append([]byte(header+"\n\n"), body...)
	content = bytes.ReplaceAll(content, []byte("\r\n"), []byte("\n"))
	content = append(bytes.TrimRight(content, "\n"), '\n')
	if path.Ext(name) != ".go" {
		return content, nil
	}

	// format.Source would also accept a part of a Go file.
	_, err := parser.ParseFile(token.NewFileSet(), name, content, parser.SkipObjectResolution)
	if err != nil {
		return nil, fmt.Errorf("a template generated invalid Go: %w\n%s", err, gogen.SourceContext(content, err))
	}
	return format.Source(content)
}
