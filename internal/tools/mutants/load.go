package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// pkg is a package to mutate.
type pkg struct {
	path  string // import path
	name  string
	dir   string
	short string // path within the module, such as kwire/records
	fset  *token.FileSet
	files []*file
	types *types.Package
	info  *types.Info
}

// file is a source file of a package, with the edits that add its mutants.
type file struct {
	name   string // base name
	source []byte
	syntax *ast.File
	edits  []edit
}

// listed is the description of a package from "go list".
type listed struct {
	ImportPath, Name, Dir, Export, ForTest string
	GoFiles                                []string
	TestGoFiles, XTestGoFiles              []string
	Deps                                   []string
	DepOnly                                bool
	Module                                 *struct{ Path, Dir string }
}

func goList(args ...string) ([]listed, error) {
	cmd := exec.Command("go", append([]string{"list", "-json"}, args...)...)
	var stderr strings.Builder
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("go list %v: %v\n%s", args, err, stderr.String())
	}
	var all []listed
	for d := json.NewDecoder(strings.NewReader(string(out))); ; {
		var l listed
		if err := d.Decode(&l); errors.Is(err, io.EOF) {
			return all, nil
		} else if err != nil {
			return nil, err
		}
		all = append(all, l)
	}
}

// load parses and type-checks the packages that match the patterns.
func load(patterns []string) ([]*pkg, error) {
	all, err := goList(append([]string{"-export", "-deps"}, patterns...)...)
	if err != nil {
		return nil, err
	}
	exports := map[string]string{}
	for _, l := range all {
		exports[l.ImportPath] = l.Export
	}
	fset := token.NewFileSet()
	imports := importer.ForCompiler(fset, "gc", func(path string) (io.ReadCloser, error) { return os.Open(exports[path]) })
	var packages []*pkg
	for _, l := range all {
		if l.DepOnly {
			continue
		}
		p, err := loadOne(fset, imports, l)
		if err != nil {
			return nil, err
		}
		packages = append(packages, p)
	}
	return packages, nil
}

func loadOne(fset *token.FileSet, imports types.Importer, l listed) (*pkg, error) {
	p := &pkg{path: l.ImportPath, name: l.Name, dir: l.Dir, fset: fset}
	p.short = strings.TrimPrefix(strings.TrimPrefix(l.ImportPath, l.Module.Path), "/")
	var syntax []*ast.File
	for _, name := range l.GoFiles {
		source, err := os.ReadFile(filepath.Join(l.Dir, name))
		if err != nil {
			return nil, err
		}
		parsed, err := parser.ParseFile(fset, filepath.Join(l.Dir, name), source, parser.ParseComments|parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		syntax = append(syntax, parsed)
		if !ast.IsGenerated(parsed) {
			p.files = append(p.files, &file{name: name, source: source, syntax: parsed})
		}
	}
	p.info = &types.Info{Types: map[ast.Expr]types.TypeAndValue{}, Uses: map[*ast.Ident]types.Object{}, Defs: map[*ast.Ident]types.Object{}}
	var err error
	p.types, err = (&types.Config{Importer: imports}).Check(l.ImportPath, fset, syntax, p.info)
	return p, err
}
