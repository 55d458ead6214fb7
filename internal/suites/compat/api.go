package compat

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/format"
	"go/parser"
	"go/token"
	"go/types"
	"slices"
	"strings"
)

// api lists kgen's exported API, excluding internal packages and commands.
func (t *tree) api() ([]string, error) {
	paths, err := t.sources.publicPackages()
	if err != nil {
		return nil, err
	}
	return t.sources.exported(paths)
}

// exported lists the API of the given packages, one item per line.
func (s *sources) exported(paths []string) ([]string, error) {
	var all []string
	for _, path := range paths {
		p, err := s.Import(path)
		if err != nil {
			return nil, err
		}
		lines, err := exported(p)
		if err != nil {
			return nil, err
		}
		all = append(all, lines...)
	}
	slices.Sort(all)
	return all, nil
}

// exported lists the API of a package, one item per line. It omits parameter names and
// unexported fields, which programs cannot depend on.
func exported(p *types.Package) ([]string, error) {
	l := &lister{pkg: p, prefix: strings.TrimPrefix(p.Path(), modulePath+"/") + ": "}
	for _, name := range p.Scope().Names() {
		object := p.Scope().Lookup(name)
		if !object.Exported() {
			continue
		}
		switch object := object.(type) {
		case *types.Const:
			l.add("const %s %s = %s", name, types.TypeString(object.Type(), (*types.Package).Name), object.Val().ExactString())
		case *types.Var:
			l.add("var %s %s", name, l.typeText(object.Type()))
		case *types.Func:
			l.add("func %s%s", name, l.signature(object.Signature()))
		case *types.TypeName:
			l.declared(object)
		}
	}
	slices.Sort(l.lines)
	return slices.Compact(l.lines), l.err
}

// A lister collects the lines of one package.
type lister struct {
	pkg    *types.Package
	prefix string
	lines  []string
	err    error
}

func (l *lister) add(format string, args ...any) {
	line := l.prefix + fmt.Sprintf(format, args...)
	if strings.Contains(line, "invalid type") {
		l.err = fmt.Errorf("%s: a type is unknown without the go command", line)
	}
	l.lines = append(l.lines, line)
}

// declared adds the lines of a type: its kind, fields and methods.
func (l *lister) declared(object *types.TypeName) {
	name := object.Name()
	declaration := name + typeParameters(l, object.Type())
	switch under := object.Type().Underlying().(type) {
	case *types.Struct:
		l.add("type %s struct", declaration)
		l.fields(name, under)
	case *types.Interface:
		l.interfaceLines(declaration, under)
		return
	default:
		l.add("type %s %s", declaration, l.typeText(under))
	}
	// Option structs are not compared in practice, and may gain incomparable fields.
	if types.Comparable(object.Type()) && !strings.HasSuffix(name, "Options") {
		l.add("type %s is comparable", name)
	}
	values := types.NewMethodSet(object.Type())
	for method := range types.NewMethodSet(types.NewPointer(object.Type())).Methods() {
		f := method.Obj().(*types.Func)
		if !f.Exported() {
			continue
		}
		receiver := "*" + name
		if values.Lookup(l.pkg, f.Name()) != nil {
			receiver = name
		}
		l.add("method (%s) %s%s", receiver, f.Name(), l.signature(method.Type().(*types.Signature)))
	}
}

// fields adds the exported fields of a struct, with those of embedded structs.
func (l *lister) fields(name string, s *types.Struct) {
	for field := range s.Fields() {
		if field.Exported() {
			l.add("field %s.%s %s", name, field.Name(), l.typeText(field.Type()))
		}
		if !field.Embedded() {
			continue
		}
		embedded := field.Type()
		if pointer, ok := embedded.(*types.Pointer); ok {
			embedded = pointer.Elem()
		}
		if inner, ok := embedded.Underlying().(*types.Struct); ok {
			l.fields(name, inner)
		}
	}
}

// interfaceLines adds an interface. A new method breaks users' implementations, so the
// whole method set is one item, unless an unexported method seals the interface.
func (l *lister) interfaceLines(declaration string, i *types.Interface) {
	name, _, _ := strings.Cut(declaration, "[")
	methods := make([]string, 0, i.NumMethods())
	sealed := false
	for f := range i.Methods() {
		if !f.Exported() {
			sealed = true
			continue
		}
		methods = append(methods, f.Name()+l.signature(f.Signature()))
	}
	switch {
	case !i.IsMethodSet():
		l.add("type %s %s", declaration, l.typeText(i))
	case sealed:
		l.add("type %s interface, not for users to implement", declaration)
		for _, m := range methods {
			l.add("method (%s) %s", name, m)
		}
	default:
		l.add("type %s interface { %s }", declaration, strings.Join(methods, "; "))
	}
}

func (l *lister) typeText(t types.Type) string {
	return l.normalize("var _ ", types.TypeString(t, (*types.Package).Name))
}

func (l *lister) signature(s *types.Signature) string {
	return l.normalize("func _", strings.TrimPrefix(types.TypeString(s, (*types.Package).Name), "func"))
}

// typeParameters returns the type parameters of a generic type, in brackets.
func typeParameters(l *lister, t types.Type) string {
	generic, ok := t.(interface{ TypeParams() *types.TypeParamList })
	if !ok || generic.TypeParams().Len() == 0 {
		return ""
	}
	parameters := make([]string, 0, generic.TypeParams().Len())
	for p := range generic.TypeParams().TypeParams() {
		parameters = append(parameters, p.Obj().Name()+" "+l.typeText(p.Constraint()))
	}
	return "[" + strings.Join(parameters, ", ") + "]"
}

// normalize strips parameter and result names from a type. The keyword turns text into
// a declaration that can be parsed.
func (l *lister) normalize(keyword, text string) string {
	source := "package p\n" + keyword + text
	file, err := parser.ParseFile(token.NewFileSet(), "", source, parser.SkipObjectResolution)
	if err != nil {
		l.err = fmt.Errorf("%s: %w", text, err)
		return text
	}
	ast.Inspect(file, func(n ast.Node) bool {
		if f, ok := n.(*ast.FuncType); ok {
			stripNames(f.Params)
			stripNames(f.Results)
		}
		return true
	})
	var b bytes.Buffer
	if err := format.Node(&b, token.NewFileSet(), file.Decls[0]); err != nil {
		l.err = err
	}
	return strings.Join(strings.Fields(strings.TrimPrefix(b.String(), keyword)), " ")
}

// stripNames removes the names of parameters: (a, b int) becomes (int, int).
func stripNames(list *ast.FieldList) {
	if list == nil {
		return
	}
	var fields []*ast.Field
	for _, f := range list.List {
		for range max(1, len(f.Names)) {
			fields = append(fields, &ast.Field{Type: f.Type})
		}
	}
	list.List = fields
}
