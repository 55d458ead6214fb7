package load

import (
	"cmp"
	"errors"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"runtime"
	"slices"

	"github.com/kgen-go/kgen/internal/codegen/output"
)

// This file runs the parser and the type checker on the packages that load.go selects,
// and on their imports as the type checker asks for them.

// A loader builds a Program, one package at a time.
type loader struct {
	Program
	listed  map[string]*listedPackage // by import path
	checked map[*listedPackage]*types.Package
}

func newLoader(packages []*listedPackage) *loader {
	listed := map[string]*listedPackage{}
	for _, p := range packages {
		listed[p.ImportPath] = p
	}

	return &loader{
		Program: Program{
			Fset:     token.NewFileSet(),
			Standard: map[*types.Package]bool{},
			Info: &types.Info{
				Types:     map[ast.Expr]types.TypeAndValue{},
				Defs:      map[*ast.Ident]types.Object{},
				Uses:      map[*ast.Ident]types.Object{},
				Implicits: map[ast.Node]types.Object{},
			},
		},
		listed:  listed,
		checked: map[*listedPackage]*types.Package{},
	}
}

// A depth says how much of a package to type-check.
type depth int

const (
	declarationsOnly depth = iota
	withBodies             // also function bodies, if the package has hand-written code
)

// check type-checks p and records the result with add, even if p has errors. It returns the
// errors from reading and parsing the files, or else the type errors.
func (l *loader) check(p *listedPackage, d depth) []error {
	files, syntaxErrors := l.parse(p)
	var syntax []*ast.File
	for _, f := range files {
		syntax = append(syntax, f.Syntax)
	}

	var info *types.Info
	if d == withBodies && slices.ContainsFunc(files, hasHandWrittenCode) {
		info = l.Info
	}

	var typeErrors []error
	config := types.Config{
		IgnoreFuncBodies: info == nil,
		FakeImportC:      true,
		Importer:         importer{loader: l, from: p},
		Sizes:            types.SizesFor("gc", cmp.Or(os.Getenv("GOARCH"), runtime.GOARCH)),
		Error:            func(err error) { typeErrors = append(typeErrors, err) },
	}
	checked, _ := config.Check(trimVariant(p.ImportPath), l.Fset, syntax, info) // typeErrors has the error
	l.add(p, checked, files)

	if len(syntaxErrors) > 0 {
		return syntaxErrors
	}
	return typeErrors
}

func hasHandWrittenCode(f *File) bool { return !f.ByKgen && len(f.Syntax.Decls) > 0 }

// add records the result of checking p, and lists it in the program if vet has rules for it.
func (l *loader) add(p *listedPackage, checked *types.Package, files []*File) {
	l.checked[p] = checked
	if p.Standard {
		l.Standard[checked] = true
	}

	pkg := &Package{
		Types:    checked,
		Files:    files,
		Matched:  !p.DepOnly,
		ForTest:  p.ForTest != "",
		Editable: p.Module == nil || p.Module.Main,
	}
	switch {
	case p.canSeeMessages():
		l.Packages = append(l.Packages, pkg)
	case p.seesOnlyErrors():
		l.ErrorsOnly = append(l.ErrorsOnly, pkg)
	}
}

// parse parses the files of p. A file with syntax errors is included as far as it could be parsed.
func (l *loader) parse(p *listedPackage) (files []*File, errs []error) {
	mode := parser.SkipObjectResolution
	if !p.DepOnly {
		mode |= parser.ParseComments // for kgen:allow
	}

	for _, name := range slices.Concat(p.GoFiles, p.CgoFiles) {
		path := filepath.Join(p.Dir, name)
		source, err := os.ReadFile(path)
		if err != nil {
			errs = append(errs, err)
			continue
		}

		syntax, err := parser.ParseFile(l.Fset, path, source, mode)
		if err != nil {
			errs = append(errs, err)
		}
		files = append(files, &File{Path: path, Source: source, Syntax: syntax, ByKgen: output.IsOwn(name, source)})
	}
	return files, errs
}

// usesCgo reports whether p or a dependency outside the standard library imports "C".
func (l *loader) usesCgo(p *listedPackage) bool {
	return len(p.CgoFiles) > 0 || slices.ContainsFunc(p.Deps, func(path string) bool {
		dep := l.listed[path]
		return dep != nil && !dep.Standard && len(dep.CgoFiles) > 0
	})
}

// An importer resolves the imports of one package.
type importer struct {
	*loader
	from *listedPackage
}

func (i importer) Import(path string) (*types.Package, error) {
	if path == "unsafe" {
		return types.Unsafe, nil
	}

	p := i.listed[cmp.Or(i.from.ImportMap[path], path)]
	if p == nil {
		return nil, errors.New("not reported by go list")
	}

	if i.checked[p] == nil {
		// Errors are ignored: p has nothing to do with messages, and it may use language
		// features that are newer than this type checker.
		i.check(p, declarationsOnly)
	}
	return i.checked[p], nil
}
