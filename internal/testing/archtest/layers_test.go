package archtest

import (
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

const module = "github.com/kgen-go/kgen"

// layers lists the packages that each package may import, apart from the
// standard library. A row ending in "*" is for all packages below a folder.
// Imports that only tests use are not checked.
var layers = map[string][]string{
	// Packages that users' programs link.
	"kwire":            {"kwire/internal/*"},
	"kwire/internal/*": {},
	"kwire/codec":      {"kwire", "kwire/internal/*", "kerror"},
	"kwire/records":    {"kwire", "kerror", "github.com/klauspost/compress/*", "github.com/pierrec/lz4/v4"},
	"kreflect":         {"kwire", "kerror"},
	"kframe":           {"kwire", "kreflect"},
	"kerror":           {},
	"kenum":            {},
	"kapi":             {"kwire", "kreflect", "kframe", "kerror", "kenum", "gen/kafka", "internal/kafkadata/releases", "internal/kafkadata/embedded"},
	"gen":              {}, // contains only tests
	"gen/*":            {"kwire", "kwire/codec", "kerror"},

	// From schemas to files.
	"schemas":                       {},
	"templates":                     {},
	"internal/text/charset":         {},
	"internal/schema":               {"internal/text/charset"},
	"internal/model":                {"internal/schema"},
	"internal/codegen/gogen":        {"internal/schema", "internal/model", "templates", strcase},
	"internal/model/prune":          {"internal/model", "internal/kafkadata/releases"},
	"internal/kafkadata/releases":   {},
	"internal/codegen/templatedata": {"internal/model", "internal/codegen/gogen"},
	"internal/codegen/usertemplate": {"internal/text/charset", "internal/codegen/templatedata", "internal/codegen/gogen", "internal/codegen/output", strcase},
	"internal/codegen/testgen":      {"internal/model", "internal/model/value", "internal/codegen/output"},
	"internal/gotool/gomod":         {},
	"internal/gotool/directive":     {},
	"internal/codegen/output":       {"github.com/rogpeppe/go-internal/*"},
	"internal/compare":              {"internal/schema", "internal/model"},
	"internal/model/findings":       {"internal/schema", "internal/model"},
	"internal/compare/report":       {"internal/model", "internal/codegen/gogen", "internal/compare", "internal/compare/upgrade", "internal/kafkadata/releases"},
	"internal/compare/upgrade":      {"internal/schema", "internal/model", "internal/codegen/gogen", "internal/codegen/output", "internal/compare"},

	// From bytes to trees. These packages share only kwire/records with generated
	// code, so that tests can compare the two.
	"internal/kafkadata/embedded":  {},
	"internal/text/plural":         {},
	"internal/inspect/layout":      {"internal/kafkadata/embedded", "internal/text/plural", "internal/schema", "internal/model", "kwire/records", "internal/model/value", strcase},
	"internal/model/value":         {"internal/model", "kwire/records"},
	"internal/inspect/input":       {"internal/text/charset"},
	"internal/inspect/pcap":        {"github.com/klauspost/compress/zstd", "github.com/pierrec/lz4/v4"},
	"internal/inspect/packet":      {"internal/inspect/pcap"},
	"internal/inspect/capture":     {"internal/inspect/layout", "internal/text/plural", "internal/model", "internal/inspect/packet", "internal/inspect/pcap"},
	"internal/inspect/datadir":     {"internal/inspect/layout", "internal/text/plural", "internal/inspect/pcap"},
	"internal/inspect/summary":     {"internal/inspect/layout", "internal/model/value", "internal/inspect/capture", "internal/model", "kwire/records", "kerror"},
	"internal/inspect/site/markup": {"internal/inspect/layout", "internal/inspect/input", "internal/inspect/capture", "internal/inspect/datadir", "internal/model"},
	"internal/inspect/site":        {"internal/inspect/layout", "internal/inspect/site/markup", "internal/inspect/summary", "internal/model", "internal/kafkadata/releases", "internal/schema"},
	"internal/inspect/tap":         {"internal/inspect/layout", "internal/model/value", "internal/inspect/capture", "internal/inspect/packet", "internal/inspect/pcap", "internal/model"},

	// Programs. Only test programs use the packages in internal/testing.
	"cmd/kgen": {
		"cmd/kgen/internal/base", "cmd/kgen/internal/gencmd", "cmd/kgen/internal/inspectcmd",
		"cmd/kgen/internal/schemacmd", "internal/model", "internal/kafkadata/releases",
		"internal/schema", "schemas",
	},
	"cmd/kgen/internal/base": {
		"internal/compare/report", "internal/model/findings", "internal/model",
		"internal/schema", "schemas",
	},
	"cmd/kgen/internal/gencmd": {
		"cmd/kgen/internal/base", "internal/text/charset", "internal/compare",
		"internal/compare/report", "internal/codegen/usertemplate", "internal/codegen/templatedata",
		"internal/model/findings", "internal/codegen/gogen", "internal/gotool/directive",
		"internal/gotool/gomod", "internal/model", "internal/codegen/output",
		"internal/codegen/testgen", "internal/model/prune", "internal/schema",
		"internal/compare/upgrade",
	},
	"cmd/kgen/internal/inspectcmd": {
		"cmd/kgen/internal/base", "internal/text/charset", "internal/inspect/datadir",
		"internal/model/findings", "internal/gotool/gomod", "internal/inspect/layout",
		"internal/inspect/input", "internal/model/value", "internal/model",
		"internal/schema", "internal/inspect/site", "internal/inspect/capture",
		"internal/inspect/summary", "internal/inspect/tap", "kwire/records",
		"schemas",
	},
	"cmd/kgen/internal/schemacmd": {
		"cmd/kgen/internal/base", "internal/compare", "internal/compare/report",
		"internal/model/findings", "internal/codegen/gogen", "internal/model",
		"internal/model/prune", "internal/schema", "internal/compare/upgrade",
	},
	"cmd/kgen-decoder":         {"schemas", "internal/schema", "internal/model", "internal/inspect/layout", "internal/inspect/site/markup"},
	"docs":                     {}, // contains only tests
	"examples/*":               {"gen/*", "kwire", "kwire/records", "kreflect", "kframe", "kapi", "kenum", "kerror", "examples/proxy", "examples/fakebroker"},
	"kenum/internal/generate":  {strcase},
	"kerror/internal/generate": {},

	// Tools for tests. The tests build temporary programs from the packages up to
	// samples, so these do not import the generator.
	"internal/testing/generated":     {"internal/schema", "internal/model", "kwire", "schemas"},
	"internal/testing/messages":      {"internal/schema", "internal/model", "kwire", "schemas", "gen/*", "internal/testing/generated"},
	"internal/testing/values":        {"internal/model", "internal/model/value", "kwire"},
	"internal/testing/random":        {"internal/model", "internal/model/value", "kwire", "internal/testing/values"},
	"internal/testing/alloc":         {},
	"internal/testing/vectors":       append(checkers, "internal/testing/frames", "internal/testing/alloc"),
	"internal/testing/vectors/table": {"internal/testing/vectors", "internal/testing/messages", "internal/model/value"},
	"internal/testing/cases":         append(checkers, txtar),
	"internal/testing/frames":        {"kwire", "kreflect", "kframe", "internal/testing/alloc"},
	"internal/testing/samples":       append(checkers, "kreflect", "internal/testing/random", "internal/testing/frames", "internal/inspect/layout"),
	"internal/testing/program":       {"internal/model", "internal/codegen/gogen", "internal/testing/generated"},
	"internal/testing/randomschema":  {},
	"internal/testing/workload":      {"kwire", "kwire/records", "gen/kafka"},
	"internal/testing/archtest":      {},
	"internal/testing/compat":        {"gen/kafka", "kapi", "kwire", "schemas", "internal/inspect/layout", "internal/inspect/site/markup", "internal/testing/messages", "internal/testing/vectors", txtar},
	"internal/testing/compat/record": {"internal/testing/compat"},
	"internal/testing/guards":        {},
	"internal/testing/limits":        {},
	"internal/testing/mutants":       {},
	"internal/testing/pruned/*":      {"kwire", "kwire/codec", "kerror"},
	"internal/testing/skips":         {},
	"internal/testing/wire":          {},
}

const (
	strcase = "github.com/iancoleman/strcase"
	txtar   = "golang.org/x/tools/txtar"
)

// checkers are the imports that packages need to check generated code.
var checkers = []string{"internal/model", "internal/model/value", "kwire", "internal/testing/generated", "internal/testing/values"}

func TestLayers(t *testing.T) {
	if testing.Short() {
		t.Skip("starts the go command")
	}
	rows := map[string]bool{}
	for pkg, imports := range packages(t) {
		row, allowed, found := rowOf(layers, pkg)
		if !found {
			t.Errorf("%s is missing in layers; add a row with the packages that it may import", pkg)
			continue
		}
		rows[row] = true
		for _, breach := range breaches(imports, allowed) {
			t.Errorf("%s imports %s; it may import %v", pkg, breach, allowed)
		}
	}
	for row := range layers {
		if !rows[row] {
			t.Errorf("layers has a row for %s, which matches no package", row)
		}
	}
}

// packages returns the imports of every package in the module, without those of
// the standard library. Names in the module lack its path. It includes packages
// that exist only for browsers.
func packages(t *testing.T) map[string][]string {
	t.Helper()
	list := map[string][]string{}
	for _, env := range [][]string{nil, {"GOOS=js", "GOARCH=wasm"}} {
		cmd := exec.Command("go", "list", "-f", `{{.ImportPath}} {{join .Imports " "}}`, "./...")
		cmd.Dir, cmd.Env = "../../..", append(os.Environ(), env...)
		out, err := cmd.Output()
		if err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(string(out)) {
			pkg, imports, _ := strings.Cut(strings.TrimSpace(line), " ")
			pkg = strings.TrimPrefix(pkg, module+"/")
			list[pkg] = append(list[pkg], foreign(strings.Fields(imports))...)
		}
	}
	return list
}

// foreign removes packages of the standard library. The first element of their
// paths has no dot.
func foreign(imports []string) (list []string) {
	for _, path := range imports {
		if first, _, _ := strings.Cut(path, "/"); strings.Contains(first, ".") {
			list = append(list, strings.TrimPrefix(path, module+"/"))
		}
	}
	return list
}

// rowOf returns the row for a package: the one with its name, or one for all
// packages below a folder.
func rowOf(table map[string][]string, pkg string) (row string, allowed []string, found bool) {
	if allowed, found = table[pkg]; found {
		return pkg, allowed, true
	}
	for row, allowed = range table {
		if matches(row, pkg) {
			return row, allowed, true
		}
	}
	return "", nil, false
}

// breaches returns the imports that no pattern allows.
func breaches(imports, allowed []string) []string {
	return slices.DeleteFunc(slices.Clone(imports), func(path string) bool {
		return slices.ContainsFunc(allowed, func(pattern string) bool { return matches(pattern, path) })
	})
}

func matches(pattern, pkg string) bool {
	prefix, isPrefix := strings.CutSuffix(pattern, "*")
	return pattern == pkg || isPrefix && strings.HasPrefix(pkg, prefix)
}

// Packages without a row and forbidden imports must be detected.
func TestLayersNotice(t *testing.T) {
	table := map[string][]string{"a": {"b", "c/*"}, "d/*": {}}
	for pkg, want := range map[string]string{"a": "a", "d/e": "d/*", "d": "", "ab": ""} {
		if row, _, found := rowOf(table, pkg); row != want || found != (want != "") {
			t.Errorf("%s: got row %q, want %q", pkg, row, want)
		}
	}
	imports := foreign([]string{"fmt", "golang.org/x/tools/txtar", module + "/b", module + "/c/d", module + "/c", module + "/bb"})
	if diff := cmp.Diff([]string{"golang.org/x/tools/txtar", "c", "bb"}, breaches(imports, table["a"])); diff != "" {
		t.Errorf("breaches (-want +got):\n%s", diff)
	}
}

// The runtime and generated code must need only the standard library.
func TestRuntimeIsStandardLibraryOnly(t *testing.T) {
	for _, dep := range goList(t, "-deps", module+"/kwire", module+"/gen/kafka") {
		first, _, _ := strings.Cut(dep, "/")
		if strings.Contains(first, ".") && !strings.HasPrefix(dep, module+"/") {
			t.Errorf("%s is linked into users' programs", dep)
		}
	}
}

// go.mod must not have a replace directive, because "go install" rejects a
// module that has one.
func TestNoReplaceInGoMod(t *testing.T) {
	mod, err := os.ReadFile("../../../go.mod")
	if err != nil {
		t.Fatal(err)
	}
	if strings.Contains(string(mod), "replace") {
		t.Error("go.mod has a replace directive")
	}
}

func goList(t *testing.T, args ...string) []string {
	t.Helper()
	out, err := exec.Command("go", append([]string{"list"}, args...)...).Output()
	if err != nil {
		t.Fatalf("go list %v: %v", args, err)
	}
	return strings.Fields(string(out))
}
