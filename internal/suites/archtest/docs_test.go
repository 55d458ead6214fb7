package archtest

import (
	"go/ast"
	"go/doc"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// In public packages, other than the runtime and generated code:
//
//   - Every exported name must have a doc comment, or its group must have one.
//   - The comment of a function that returns an error must describe the error.
//   - The package overview or an example must mention each type, and each function
//     that go doc does not list under a type. Readers find them there without
//     knowing their names.
func TestNamesAreDocumented(t *testing.T) {
	for _, dir := range []string{"kreflect", "kframe", "kapi", "kenum", "kerror"} {
		fset := token.NewFileSet()
		paths, err := filepath.Glob(filepath.Join("../../..", dir, "*.go"))
		if err != nil || len(paths) == 0 {
			t.Fatalf("%s: no files, %v", dir, err)
		}

		var files []*ast.File
		examples := map[string]bool{}
		for _, path := range paths {
			source, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			f, err := parser.ParseFile(fset, path, source, parser.ParseComments)
			if err != nil {
				t.Fatal(err)
			}

			if strings.HasSuffix(path, "_test.go") {
				addUsed(examples, f, dir)
				continue
			}
			files = append(files, f)
		}

		p, err := doc.NewFromFiles(fset, files, module+"/"+dir)
		if err != nil {
			t.Fatal(err)
		}

		d := documented{t, p, examples}
		for _, f := range p.Funcs {
			d.mentioned(f.Name) // functions that return a type of the package are in typ.Funcs
		}
		d.functions("", p.Funcs)
		d.values(p.Consts)
		d.values(p.Vars)

		for _, typ := range p.Types {
			d.name(typ.Name, typ.Doc)
			d.mentioned(typ.Name)
			d.functions("", typ.Funcs)
			d.functions(typ.Name+".", typ.Methods)
			d.values(typ.Consts)
			d.values(typ.Vars)
		}
	}
}

// addUsed adds the names in the package pkg that the examples in f use.
func addUsed(used map[string]bool, f *ast.File, pkg string) {
	for _, decl := range f.Decls {
		example, isFunc := decl.(*ast.FuncDecl)
		if !isFunc || !strings.HasPrefix(example.Name.Name, "Example") {
			continue
		}

		ast.Inspect(example, func(n ast.Node) bool {
			if s, ok := n.(*ast.SelectorExpr); ok {
				if x, ok := s.X.(*ast.Ident); ok && x.Name == pkg {
					used[s.Sel.Name] = true
				}
			}
			return true
		})
	}
}

// documented checks the documentation of a package.
type documented struct {
	t        *testing.T
	pkg      *doc.Package
	examples map[string]bool
}

// name checks that the name has a doc comment.
func (d documented) name(name, text string) {
	d.t.Helper()
	if len(strings.Fields(text)) < 4 {
		d.t.Errorf("%s.%s: no doc comment", d.pkg.Name, name)
	}
}

// mentioned checks that the package overview or an example mentions the name.
func (d documented) mentioned(name string) {
	d.t.Helper()
	word := regexp.MustCompile(`\b` + name + `\b`)
	if !word.MatchString(d.pkg.Doc) && !d.examples[name] {
		d.t.Errorf("%s.%s is mentioned in neither the package comment nor an example; add it to one", d.pkg.Name, name)
	}
}

// aboutErrors matches doc comments that describe an error.
var aboutErrors = regexp.MustCompile(`(?i)error|fail|never`)

// standard lists methods whose errors are documented by a well-known interface.
var standard = map[string]bool{"Close": true, "MarshalText": true, "UnmarshalText": true, "Unwrap": true}

func (d documented) functions(receiver string, list []*doc.Func) {
	d.t.Helper()
	for _, f := range list {
		d.name(receiver+f.Name, f.Doc)

		results := f.Decl.Type.Results
		if results == nil || standard[f.Name] {
			continue
		}
		for _, r := range results.List {
			if id, ok := r.Type.(*ast.Ident); ok && id.Name == "error" && !aboutErrors.MatchString(f.Doc) {
				d.t.Errorf("%s.%s%s: the doc comment does not describe the error", d.pkg.Name, receiver, f.Name)
			}
		}
	}
}

// values checks the groups of constants and variables.
func (d documented) values(list []*doc.Value) {
	d.t.Helper()
	for _, v := range list {
		for _, spec := range v.Decl.Specs {
			s := spec.(*ast.ValueSpec)
			if v.Doc == "" && s.Doc.Text() == "" && s.Comment.Text() == "" {
				d.t.Errorf("%s.%s: no doc comment", d.pkg.Name, s.Names[0])
			}
		}
	}
}
