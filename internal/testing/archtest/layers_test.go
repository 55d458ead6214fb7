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
	"kapi":             {"kwire", "kreflect", "kframe", "kerror", "kenum", "gen/kafka", "internal/releases", "internal/embedded"},
	"gen":              {}, // contains only tests
	"gen/*":            {"kwire", "kwire/codec", "kerror"},

	// From schemas to files.
	"schemas":                 {},
	"templates":               {},
	"internal/charset":        {},
	"internal/schema":         {"internal/charset"},
	"internal/model":          {"internal/schema"},
	"internal/gogen":          {"internal/schema", "internal/model", "templates", strcase},
	"internal/prune":          {"internal/model", "internal/releases"},
	"internal/releases":       {},
	"internal/export":         {"internal/model", "internal/gogen"},
	"internal/custom":         {"internal/charset", "internal/export", "internal/gogen", "internal/output", strcase},
	"internal/proof":          {"internal/model", "internal/layout/value", "internal/output"},
	"internal/gomod":          {},
	"internal/gogenerate":     {},
	"internal/output":         {"github.com/rogpeppe/go-internal/*"},
	"internal/compare":        {"internal/schema", "internal/model"},
	"internal/findings":       {"internal/schema", "internal/model"},
	"internal/compare/report": {"internal/model", "internal/gogen", "internal/compare", "internal/upgrade", "internal/releases"},
	"internal/upgrade":        {"internal/schema", "internal/model", "internal/gogen", "internal/output", "internal/compare"},

	// From bytes to trees. These packages share only kwire/records with generated
	// code, so that tests can compare the two.
	"internal/embedded":        {},
	"internal/plural":          {},
	"internal/layout":          {"internal/embedded", "internal/plural", "internal/schema", "internal/model", "kwire/records", "internal/layout/value", strcase},
	"internal/layout/value":    {"internal/model", "kwire/records"},
	"internal/layout/input":    {"internal/charset"},
	"internal/traffic/pcap":    {"github.com/klauspost/compress/zstd", "github.com/pierrec/lz4/v4"},
	"internal/traffic/packet":  {"internal/traffic/pcap"},
	"internal/traffic/capture": {"internal/layout", "internal/plural", "internal/model", "internal/traffic/packet", "internal/traffic/pcap"},
	"internal/datadir":         {"internal/layout", "internal/plural", "internal/traffic/pcap"},
	"internal/traffic/summary": {"internal/layout", "internal/layout/value", "internal/traffic/capture", "internal/model", "kwire/records", "kerror"},
	"internal/site/markup":     {"internal/layout", "internal/layout/input", "internal/traffic/capture", "internal/datadir", "internal/model"},
	"internal/site":            {"internal/layout", "internal/site/markup", "internal/traffic/summary", "internal/model", "internal/releases", "internal/schema"},
	"internal/traffic/tap":     {"internal/layout", "internal/layout/value", "internal/traffic/capture", "internal/traffic/packet", "internal/traffic/pcap", "internal/model"},

	// Programs. Only test programs use the packages in internal/testing.
	"cmd/kgen": {
		"cmd/kgen/internal/base", "cmd/kgen/internal/gencmd", "cmd/kgen/internal/inspectcmd",
		"cmd/kgen/internal/schemacmd", "internal/model", "internal/releases",
		"internal/schema", "schemas",
	},
	"cmd/kgen/internal/base": {
		"internal/compare/report", "internal/findings", "internal/model",
		"internal/schema", "schemas",
	},
	"cmd/kgen/internal/gencmd": {
		"cmd/kgen/internal/base", "internal/charset", "internal/compare",
		"internal/compare/report", "internal/custom", "internal/export",
		"internal/findings", "internal/gogen", "internal/gogenerate",
		"internal/gomod", "internal/model", "internal/output",
		"internal/proof", "internal/prune", "internal/schema",
		"internal/upgrade",
	},
	"cmd/kgen/internal/inspectcmd": {
		"cmd/kgen/internal/base", "internal/charset", "internal/datadir",
		"internal/findings", "internal/gomod", "internal/layout",
		"internal/layout/input", "internal/layout/value", "internal/model",
		"internal/schema", "internal/site", "internal/traffic/capture",
		"internal/traffic/summary", "internal/traffic/tap", "kwire/records",
		"schemas",
	},
	"cmd/kgen/internal/schemacmd": {
		"cmd/kgen/internal/base", "internal/compare", "internal/compare/report",
		"internal/findings", "internal/gogen", "internal/model",
		"internal/prune", "internal/schema", "internal/upgrade",
	},
	"cmd/kgen-decoder":         {"schemas", "internal/schema", "internal/model", "internal/layout", "internal/site/markup"},
	"docs":                     {}, // contains only tests
	"examples/*":               {"gen/*", "kwire", "kwire/records", "kreflect", "kframe", "kapi", "kenum", "kerror", "examples/proxy", "examples/fakebroker"},
	"kenum/internal/generate":  {strcase},
	"kerror/internal/generate": {},

	// Tools for tests. The tests build temporary programs from the packages up to
	// samples, so these do not import the generator.
	"internal/testing/generated":     {"internal/schema", "internal/model", "kwire", "schemas"},
	"internal/testing/messages":      {"internal/schema", "internal/model", "kwire", "schemas", "gen/*", "internal/testing/generated"},
	"internal/testing/values":        {"internal/model", "internal/layout/value", "kwire"},
	"internal/testing/random":        {"internal/model", "internal/layout/value", "kwire", "internal/testing/values"},
	"internal/testing/alloc":         {},
	"internal/testing/vectors":       append(checkers, "internal/testing/frames", "internal/testing/alloc"),
	"internal/testing/vectors/table": {"internal/testing/vectors", "internal/testing/messages", "internal/layout/value"},
	"internal/testing/cases":         append(checkers, txtar),
	"internal/testing/frames":        {"kwire", "kreflect", "kframe", "internal/testing/alloc"},
	"internal/testing/samples":       append(checkers, "kreflect", "internal/testing/random", "internal/testing/frames", "internal/layout"),
	"internal/testing/program":       {"internal/model", "internal/gogen", "internal/testing/generated"},
	"internal/testing/randomschema":  {},
	"internal/testing/workload":      {"kwire", "kwire/records", "gen/kafka"},
	"internal/testing/archtest":      {},
	"internal/testing/compat":        {"gen/kafka", "kapi", "kwire", "schemas", "internal/layout", "internal/site/markup", "internal/testing/messages", "internal/testing/vectors", txtar},
	"internal/testing/compat/record": {"internal/testing/compat"},
	"internal/testing/english":       {},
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
var checkers = []string{"internal/model", "internal/layout/value", "kwire", "internal/testing/generated", "internal/testing/values"}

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
