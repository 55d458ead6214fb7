//go:build unix

package main

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/randomschema"
)

// The choices of TestRandomPackages. An empty one omits the flag.
var (
	randomFileNames = []string{
		"", "", "", "", "", "wire.go", "wire.go", "Wire.go", "wire.gen.go", "registry.go", "Registry.go", "facts.go", "Doc.go",
		"é 1.go", "js.go", "wire_js.go", "wire_mips.gen.go", "+wire.go", "~wire.go", "_wire.go", "wire_test.go",
	}
	randomLicenses = []string{
		"",
		"",
		"",
		"Ours",
		"Ours\n+build ignore\nor +build",
		"/* Ours */",
		"//go:build kafka",
		"/* Ours */\n// +build kafka",
		"//go:build a &&",
		"//go:build a\n//go:build b",
		"/*\n//go:build ignore\n//go:generate false\n*/",
		"Ours \ufeff",
		"//go:generate false",
		"//line nowhere.go:1",
		"//go:debug panicnil=1\n//go:embed x\n//go:noinline",
		"//kgen:generate -no",
	}
	randomNeighbors = []string{
		"doc.go",
		"mine.go",
		"mine_test.go",
		"mine_js.go",
		"_mine.go",
		"Registry.go",
		"Note.go",
		"wire.go",
		"KGEN_test.go",
	}
	randomHeaders = []string{"", "", "", "//go:build kafka", "//go:build integration", "//go:build ignore"}
	randomBodies  = []string{
		"",
		"",
		"func NewNotePart() *NotePart { return nil }",
		"func SplitRequest() {}",
		"type Note int",
	}
)

// TestRandomPackages regenerates packages with random file names, layouts, licenses and files of
// the user. A run that fails must change nothing. After one that succeeds without a warning, go vet
// must accept the package and an importer that uses its whole API.
//
// KGEN_PACKAGES sets the number of cases.
func TestRandomPackages(t *testing.T) {
	if testing.Short() {
		t.Skip("starts the go command")
	}

	cases, err := strconv.Atoi(cmp.Or(os.Getenv("KGEN_PACKAGES"), "60"))
	if err != nil {
		t.Fatalf("KGEN_PACKAGES: %v", err)
	}
	seed, err := randomschema.Seed()
	if err != nil {
		t.Fatal(err)
	}

	m := sourceModule{t, t.TempDir()}
	if err := writeKgenModule(m.root); err != nil {
		t.Fatal(err)
	}
	m.write("schemas/Note.json", `{"type": "data", "name": "Note", "validVersions": "0", "flexibleVersions": "0+", "fields": [
		{"name": "Parts", "type": "[]Part", "versions": "0+", "fields": [{"name": "A", "type": "int8", "versions": "0+"}]}]}`)
	m.write("schemas/Old.json", strings.Replace(noteSchema("A"), "Note", "Old", 1))
	for _, kind := range []string{"Request", "Response"} {
		m.write("schemas/Ping"+kind+".json", fmt.Sprintf(`{"apiKey": 901, "type": %q, "name": "Ping%s",
			"validVersions": "0", "flexibleVersions": "0+", "fields": []}`, strings.ToLower(kind), kind))
	}

	m.must(".", "kgen", "-schemas=schemas,embedded:headers", "-only=Note,Ping", "-out=plain")
	uses := usesOfAPI(t, filepath.Join(m.root, "plain"))

	patterns := map[string][]string{} // by build tag
	histories := map[string]string{}
	for i := range cases {
		p := &randomPackage{
			sourceModule: m,
			rand:         rand.New(rand.NewPCG(seed, uint64(i))),
			dir:          fmt.Sprint("case", i),
		}
		clean := false
		for range 1 + p.rand.IntN(3) {
			p.addNeighbor()
			clean = p.generate()
		}

		if clean {
			m.write(p.dir+"/importer.go", fmt.Sprintf("package importer\n\nimport \"example.com/downstream/%s/wire\"\n\n%s",
				p.dir, uses))
			patterns[p.tag] = append(patterns[p.tag], "./"+p.dir+"/...")
			histories[p.dir] = p.history
		}
	}

	t.Logf("%d of %d cases end without an error or a warning", len(histories), cases)
	if len(histories) == 0 {
		t.Fatal("no package to vet")
	}

	for tag, list := range patterns {
		for _, command := range [][]string{{"vet"}, {"generate", "-skip=^//go:generate kgen"}} {
			out, err := m.run(".", "go", append(append(command, "-tags="+tag), list...)...)
			if err == nil {
				continue
			}

			t.Errorf("go %s: %v\n%s", command[0], err, out)
			for dir, history := range histories {
				if strings.Contains(out, dir+"/") {
					t.Logf("%s:\n%s", dir, history)
				}
			}
		}
	}
}

// A randomPackage is the package wire in a directory of its own.
type randomPackage struct {
	sourceModule
	rand     *rand.Rand
	dir      string
	tag      string // the build tag that the latest license names
	history  string
	declared bool // one of the user's files declares something
}

func (p *randomPackage) pick(choices ...string) string { return choices[p.rand.IntN(len(choices))] }

// addNeighbor may add a file of the user. The user's files are valid among themselves.
func (p *randomPackage) addNeighbor() {
	name, header, body := p.pick(randomNeighbors...), p.pick(randomHeaders...), p.pick(randomBodies...)
	if p.rand.IntN(2) == 0 {
		return
	}

	if p.declared {
		body = ""
	}
	p.declared = p.declared || body != ""

	p.write(p.dir+"/wire/"+name, header+"\n\npackage wire\n\n"+body+"\n")
	p.history += fmt.Sprintf("write %s: %q %q\n", name, header, body)
}

// generate runs kgen with random flags, and reports whether it succeeded without a warning.
func (p *randomPackage) generate() (clean bool) {
	args := []string{"kgen", "-schemas=../../schemas,embedded:headers", "-only=" + p.pick("Note,Ping", "Note,Ping,Old")}
	if name := p.pick(randomFileNames...); name != "" {
		args = append(args, "-file="+name)
	}

	license := p.pick(randomLicenses...)
	p.write(p.dir+"/license", license)
	if license != "" {
		args = append(args, "-license=../license")
	}
	p.tag = ""
	if strings.Contains(license, "kafka") {
		p.tag = "kafka"
	}

	for _, flag := range []string{"-tests", "-keep-stale"} {
		if p.rand.IntN(3) == 0 {
			args = append(args, flag)
		}
	}

	directive := "//go:" + "generate kgen"
	for _, arg := range args[1:] {
		directive += " " + strconv.Quote(arg)
	}
	p.write(p.dir+"/wire/directive.go", "package wire\n\n"+directive+"\n")

	switch p.rand.IntN(3) {
	case 0:
		args = []string{"kgen", "-update", "."}
	case 1:
		args = append([]string{"env", "GOFILE=directive.go"}, args...) // as under go generate
	}

	before := checksums(p.t, filepath.Join(p.root, p.dir))
	out, err := p.run(p.dir+"/wire", args[0], args[1:]...)
	p.history += fmt.Sprintf("license %q\n%s\n%v: %v\n%s", license, directive, args[:2], err, out)

	if err != nil && !maps.Equal(before, checksums(p.t, filepath.Join(p.root, p.dir))) {
		p.t.Errorf("%s: kgen failed, but changed files:\n%s", p.dir, p.history)
	}
	return err == nil && !strings.Contains(out, "warning: ")
}

// usesOfAPI returns declarations that use every exported name of the package in dir, imported as wire.
func usesOfAPI(t *testing.T, dir string) string {
	paths, _ := filepath.Glob(filepath.Join(dir, "*.go"))
	var uses strings.Builder
	for _, path := range paths {
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		ast.FileExports(file)

		ast.Inspect(file, func(node ast.Node) bool {
			switch node := node.(type) {
			case *ast.File, *ast.GenDecl:
				return true
			case *ast.TypeSpec:
				fmt.Fprintf(&uses, "var _ wire.%s\n", node.Name)
			case *ast.ValueSpec:
				for _, name := range node.Names {
					fmt.Fprintf(&uses, "var _ = wire.%s\n", name)
				}
			case *ast.FuncDecl:
				if node.Type.TypeParams != nil {
					break // it cannot be used without type arguments
				}
				if node.Recv == nil {
					fmt.Fprintf(&uses, "var _ = wire.%s\n", node.Name)
				} else if typ := strings.TrimPrefix(types.ExprString(node.Recv.List[0].Type), "*"); token.IsExported(typ) {
					fmt.Fprintf(&uses, "var _ = (*wire.%s).%s\n", typ, node.Name)
				}
			}
			return false
		})
	}
	return uses.String()
}
