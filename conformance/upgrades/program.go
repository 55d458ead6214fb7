package main

import (
	"fmt"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"maps"
	"os"
	"os/exec"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/codegen/gogen"
	"github.com/kgen-go/kgen/internal/codegen/output"
	"github.com/kgen-go/kgen/internal/compare/upgrade"
	"github.com/kgen-go/kgen/internal/model"
)

// A checker checks the types of generated packages and of programs that use them.
type checker struct {
	fset   *token.FileSet
	others types.Importer // imports kwire and other packages that generated code uses
}

// newChecker finds the compiled packages that generated code uses.
func newChecker() (*checker, error) {
	list := exec.Command("go", "list", "-export", "-deps", "-f", "{{.ImportPath}} {{.Export}}",
		"github.com/kgen-go/kgen/kwire/codec", "github.com/kgen-go/kgen/kerror", "math")
	list.Stderr = os.Stderr
	out, err := list.Output()
	if err != nil {
		return nil, fmt.Errorf("go list: %w", err)
	}

	exports := map[string]string{}
	for line := range strings.Lines(string(out)) {
		path, file, _ := strings.Cut(strings.TrimSpace(line), " ")
		exports[path] = file
	}

	fset := token.NewFileSet()
	return &checker{fset, importer.ForCompiler(fset, "gc", func(path string) (io.ReadCloser, error) {
		if exports[path] == "" {
			return nil, fmt.Errorf("package %s is unknown to generated code", path)
		}
		return os.Open(exports[path])
	})}, nil
}

// packagePath is the import path of generated packages.
const packagePath = "example.org/p"

// A generated package, as the compiler and kgen see it.
type generated struct {
	set   *model.Set
	types *types.Package
	read  *upgrade.Package
}

// generate generates the Go for set and checks the types of its declarations.
func (c *checker) generate(set *model.Set) (*generated, error) {
	files, diffs, err := gogen.Generate(set, gogen.Options{Package: "p"})
	if err != nil || len(diffs) > 0 {
		return nil, fmt.Errorf("cannot generate Go: %v %v", err, diffs)
	}

	var parsed []*ast.File
	var written []output.File
	for _, f := range files {
		written = append(written, output.File(f))
		file, err := parser.ParseFile(c.fset, f.Name, f.Content, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		parsed = append(parsed, file)
	}

	config := types.Config{Importer: c.others, IgnoreFuncBodies: true, Error: func(error) {}}
	pkg, err := config.Check(packagePath, c.fset, parsed, nil)
	if err != nil && !strings.Contains(err.Error(), "imported and not used") { // only bodies use it
		return nil, err
	}

	read, err := upgrade.Read("p", written)
	return &generated{set, pkg, read}, err
}

// A program uses every exported name of a package. Each use has a line of its own.
type program struct {
	text string
	uses []string // the name for each line, such as "FetchRequest.Topics", or an empty string
}

// programFor writes the program for pkg.
func programFor(pkg *types.Package) program {
	imports := map[string]bool{packagePath: true}
	name := func(t types.Type) string {
		return types.TypeString(t, func(p *types.Package) string {
			imports[p.Path()] = true
			return p.Name()
		})
	}

	var lines, uses []string
	use := func(thing, format string, args ...any) {
		lines = append(lines, fmt.Sprintf(format, args...))
		uses = append(uses, thing)
	}

	for _, n := range pkg.Scope().Names() {
		object := pkg.Scope().Lookup(n)
		if !object.Exported() {
			continue
		}
		switch object := object.(type) {
		case *types.Const, *types.Var:
			use(n, "var _ %s = p.%s", name(object.Type()), n)
		case *types.Func:
			if object.Signature().TypeParams() == nil {
				use(n, "var _ %s = p.%s", name(object.Type()), n)
			} else {
				use(n, "var _ = p.%s[*p.%s]", n, firstMessage(pkg))
			}
		case *types.TypeName:
			use(n, "var _ p.%s", n)
			if types.Comparable(object.Type()) {
				use(n+equality, "func _(a, b p.%s) bool { return a == b }", n)
			}

			if s, isStruct := object.Type().Underlying().(*types.Struct); isStruct {
				for f := range s.Fields() {
					if f.Exported() {
						use(n+"."+f.Name(), "func _(m *p.%s) { var v %s = m.%s; m.%s = v }",
							n, name(f.Type()), f.Name(), f.Name())
					}
				}
			}

			methods := types.NewMethodSet(types.NewPointer(object.Type()))
			for m := range methods.Methods() {
				if m.Obj().Exported() {
					use(n+"."+m.Obj().Name(), "func _(m *p.%s) { var _ %s = m.%s }", n, name(m.Type()), m.Obj().Name())
				}
			}
		}
	}

	head := []string{"package main", "", "import ("}
	for _, path := range slices.Sorted(maps.Keys(imports)) {
		head = append(head, fmt.Sprintf("%q", path))
	}
	head = append(head, ")", "")
	return program{strings.Join(append(head, lines...), "\n"), append(make([]string, len(head)), uses...)}
}

// equality marks the use of a struct with ==.
const equality = " =="

// firstMessage returns the name of a message, to use as a type argument.
func firstMessage(pkg *types.Package) string {
	for _, n := range pkg.Scope().Names() {
		if strings.HasSuffix(n, "Request") && pkg.Scope().Lookup(n).Exported() {
			if _, isType := pkg.Scope().Lookup(n).(*types.TypeName); isType {
				return n
			}
		}
	}
	return ""
}

// errors returns the names that no longer compile with another version of the
// package. Members and constructors of a type that is gone are omitted.
func (c *checker) errors(p program, pkg *types.Package) ([]string, error) {
	file, err := parser.ParseFile(c.fset, "main.go", p.text, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}

	failed := map[string]bool{}
	config := types.Config{Importer: withPackage{c.others, pkg}, Error: func(err error) {
		if e, isTypeError := err.(types.Error); isTypeError && !e.Soft {
			failed[p.uses[c.fset.Position(e.Pos).Line-1]] = true
		}
	}}
	config.Check("main", c.fset, []*ast.File{file}, nil) // the errors are in failed

	var names []string
	for _, name := range slices.Sorted(maps.Keys(failed)) {
		typ, _, _ := strings.Cut(strings.TrimPrefix(strings.TrimSuffix(name, equality), "New"), ".")
		if name == typ || !failed[typ] {
			names = append(names, name)
		}
	}
	return names, nil
}

// withPackage imports pkg as the generated package.
type withPackage struct {
	others types.Importer
	pkg    *types.Package
}

func (w withPackage) Import(path string) (*types.Package, error) {
	if path == packagePath {
		return w.pkg, nil
	}
	return w.others.Import(path)
}
