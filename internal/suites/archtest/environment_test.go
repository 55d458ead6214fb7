package archtest

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// Tests must not read the environment during package initialization. The go test cache
// only tracks variables that are read after the tests start, so a run with a different
// seed would print the cached result.
func TestEnvironmentIsReadInTests(t *testing.T) {
	byDir := map[string][]*ast.File{}
	files := token.NewFileSet()
	err := filepath.WalkDir("../../..", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, "_test.go") || strings.Contains(path, "testdata") {
			return err
		}
		file, err := parser.ParseFile(files, path, nil, 0)
		byDir[filepath.Dir(path)] = append(byDir[filepath.Dir(path)], file)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	if len(byDir) < 30 {
		t.Errorf("found tests in only %d directories, want 30 or more", len(byDir))
	}

	for _, list := range byDir {
		for _, node := range readEarly(list) {
			t.Errorf("%s: this reads the environment before the tests start; read it in the test",
				files.Position(node.Pos()))
		}
	}
}

// readEarly returns the declarations in a package that read the environment
// before the tests start, directly or by calling a function of the package.
func readEarly(list []*ast.File) (found []ast.Node) {
	readers := map[string]bool{"os.Getenv": true, "os.LookupEnv": true, "os.Environ": true}
	reads := func(node ast.Node) (reads bool) {
		ast.Inspect(node, func(n ast.Node) bool {
			if call, isCall := n.(*ast.CallExpr); isCall && readers[nameOf(call.Fun)] {
				reads = true
			}
			return true
		})
		return reads
	}

	for changed := true; changed; { // iterate to a fixed point
		changed = false
		eachDecl(list, func(decl ast.Decl) {
			if f, isFunc := decl.(*ast.FuncDecl); isFunc && f.Recv == nil && f.Name.Name != "init" &&
				!readers[f.Name.Name] && reads(f) {
				readers[f.Name.Name] = true
				changed = true
			}
		})
	}

	eachDecl(list, func(decl ast.Decl) {
		f, isFunc := decl.(*ast.FuncDecl)
		early := !isFunc || (f.Recv == nil && f.Name.Name == "init")
		if early && reads(decl) {
			found = append(found, decl)
		}
	})
	return found
}

func eachDecl(list []*ast.File, visit func(ast.Decl)) {
	for _, file := range list {
		for _, decl := range file.Decls {
			visit(decl)
		}
	}
}

// nameOf returns the name of a called function, with its package if it has one.
func nameOf(f ast.Expr) string {
	switch f := f.(type) {
	case *ast.Ident:
		return f.Name
	case *ast.SelectorExpr:
		if pkg, isName := f.X.(*ast.Ident); isName {
			return pkg.Name + "." + f.Sel.Name
		}
	}
	return ""
}

// readEarly must find direct and indirect reads, and no others.
func TestReadEarly(t *testing.T) {
	const source = `package p
var direct = os.Getenv("A")
var called = seed()
var fine = fmt.Sprint("A")
func seed() string { return text() }
func text() string { return os.Getenv("A") }
func init() { text() }
func TestA(t *testing.T) { text() }
var inner, _ = strconv.Atoi(os.Getenv("A"))
`
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "p_test.go", source, 0)
	if err != nil {
		t.Fatal(err)
	}

	var lines []string
	for _, node := range readEarly([]*ast.File{file}) {
		lines = append(lines, fmt.Sprint(files.Position(node.Pos()).Line))
	}
	if diff := cmp.Diff([]string{"2", "3", "7", "9"}, lines); diff != "" {
		t.Errorf("lines (-want +got):\n%s", diff)
	}
}
