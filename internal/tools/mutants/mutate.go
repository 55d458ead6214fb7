package main

import (
	"go/ast"
	"go/token"
	"go/types"
	"strings"
)

// walker finds the mutants in a file.
type walker struct {
	pkg     *pkg
	file    *file
	next    int // the ID of the next mutant
	fn      string
	parents []ast.Node
	// plain contains conditions of statements and operands of && and ||. They
	// are not negated, because tests that detect their other mutants would also
	// detect that.
	plain   map[ast.Expr]bool
	mutants []*mutant
}

// mutate returns the mutants of the package and adds the edits for them to its
// files. IDs start at first.
func (p *pkg) mutate(first int) []*mutant {
	var all []*mutant
	for _, f := range p.files {
		w := &walker{pkg: p, file: f, next: first + len(all), plain: map[ast.Expr]bool{}}
		for _, decl := range f.syntax.Decls {
			switch d := decl.(type) {
			case *ast.FuncDecl:
				if d.Body != nil {
					w.fn = functionName(d)
					w.parents = []ast.Node{d}
					ast.Inspect(d.Body, w.visit)
				}
			case *ast.GenDecl:
				w.variables(d)
			}
		}
		all = append(all, w.mutants...)
	}
	number(all)
	return all
}

func functionName(d *ast.FuncDecl) string {
	if d.Recv == nil || len(d.Recv.List) == 0 {
		return d.Name.Name
	}
	t := d.Recv.List[0].Type
	if star, ok := t.(*ast.StarExpr); ok {
		t = star.X
	}
	switch generic := t.(type) {
	case *ast.IndexExpr:
		t = generic.X
	case *ast.IndexListExpr:
		t = generic.X
	}
	return t.(*ast.Ident).Name + "." + d.Name.Name
}

func (w *walker) variables(d *ast.GenDecl) {
	if d.Tok != token.VAR {
		return
	}
	for _, spec := range d.Specs {
		v := spec.(*ast.ValueSpec)
		w.fn = v.Names[0].Name
		w.parents = []ast.Node{d}
		for _, value := range v.Values {
			ast.Inspect(value, w.visit)
		}
	}
}

func (w *walker) visit(n ast.Node) bool {
	if n == nil {
		w.parents = w.parents[:len(w.parents)-1]
		return true
	}
	if e, ok := n.(ast.Expr); ok {
		if t := w.pkg.info.Types[e]; t.IsType() || w.isCapacity(e) {
			return false
		} else if t.Value != nil {
			w.constant(e, t)
			return false
		}
	}
	switch n := n.(type) {
	case *ast.GenDecl:
		if n.Tok != token.VAR {
			return false
		}
	case *ast.BlockStmt:
		w.statements(n.List)
	case *ast.CaseClause:
		w.caseValues(n)
		w.statements(n.Body)
	case *ast.CommClause:
		w.statements(n.Body)
	case *ast.IfStmt:
		w.condition(n.Cond, true)
	case *ast.ForStmt:
		if n.Cond != nil {
			w.condition(n.Cond, false)
		}
	case *ast.ReturnStmt:
		w.returned(n)
	case *ast.BinaryExpr:
		w.binary(n)
	case *ast.UnaryExpr:
		if n.Op == token.NOT && !w.plain[n] {
			w.negate(n)
		}
	case *ast.SliceExpr:
		w.slice(n)
	case *ast.CallExpr:
		w.call(n)
	}
	w.parents = append(w.parents, n)
	return true
}

// text returns the source of a node as a single line.
func (w *walker) text(n ast.Node) string {
	return strings.Join(strings.Fields(w.source(n.Pos(), n.End())), " ")
}

func (w *walker) source(from, to token.Pos) string {
	file := w.pkg.fset.File(from)
	return string(w.file.source[file.Offset(from):file.Offset(to)])
}

// wrap adds a mutant of n by inserting before and after around it. It replaces
// $ID in them by the mutant's ID.
func (w *walker) wrap(n ast.Node, op, before, after string) {
	w.add(n, op)
	file := w.pkg.fset.File(n.Pos())
	id := w.mutants[len(w.mutants)-1].id
	w.file.edits = append(w.file.edits, edit{
		start: file.Offset(n.Pos()), end: file.Offset(n.End()),
		before: withID(before, id), after: withID(after, id),
	})
}

func (w *walker) add(n ast.Node, op string) {
	w.mutants = append(w.mutants, &mutant{
		id: w.next, pkg: w.pkg, file: w.file.name, line: w.pkg.fset.Position(n.Pos()).Line,
		fn: w.fn, op: op, text: w.text(n),
	})
	w.next++
}

// typeText returns the name of a type in this file, or "" if the file cannot
// name it.
func (w *walker) typeText(t types.Type) string {
	known := true
	text := types.TypeString(t, func(other *types.Package) string {
		if other == w.pkg.types {
			return ""
		}
		for _, i := range w.file.syntax.Imports {
			if strings.Trim(i.Path.Value, `"`) == other.Path() {
				if i.Name != nil {
					return i.Name.Name
				}
				return other.Name()
			}
		}
		known = false
		return ""
	})
	if !known || strings.Contains(text, "untyped") {
		return ""
	}
	return text
}
