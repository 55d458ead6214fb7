package gogen_test

// This file plants faults in the templates, and checks that the tests of -tests find each of them.

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/codegen"
	"github.com/kgen-go/kgen/internal/codegen/gogen"
	"github.com/kgen-go/kgen/internal/codegen/testgen"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/schemacheck"
	"github.com/kgen-go/kgen/internal/schema"
	"github.com/kgen-go/kgen/internal/schema/schemaio"
	"github.com/kgen-go/kgen/internal/testing/program"
	"github.com/kgen-go/kgen/schemas"
	"github.com/kgen-go/kgen/templates"
)

// A fault replaces a text wherever it occurs in the templates. The result must compile.
type fault struct{ name, old, new string }

var faults = []fault{
	// Constructors.
	{"NewSetsNoDefaults", "\tm := new({{.Go}})\n\tm.SetDefaults()\n", "\tm := new({{.Go}})\n"},
	{"SetDefaultsKeepsFields", "SetDefaults() { *m = {{.Go}}{} }", "SetDefaults() {}"},
	{"NestedDefaultsAreZero", "\tm.{{.Go}}.SetDefaults()\n", ""},
	{"EmptyDefaultIsNull", `}}kwire.StringOf({{quote .Text}})`, `}}kwire.NullString{}`},
	{"ResponseHasNoDefaults", "{ return New{{.Response}}() }", "{ return new({{.Response}}) }"},

	// Both directions, so that round trips succeed.
	{"FieldsStartLate", "{{- else if .HasLow}}version >= {{.Low}}", "{{- else if .HasLow}}version > {{.Low}}"},
	{"LayoutsAreSwapped", "{{if .Compact}}Compact{{else}}Classic{{end}}", "{{if .Compact}}Classic{{else}}Compact{{end}}"},
	{"AcceptsLaterVersion", "version > {{.Highest}}", "version > {{.Highest}}+1"},

	// Encoding.
	{"NullArrayIsEmpty", `{{template "len" .Form}}codec.NullableLen({{.X}}))`, `{{template "len" .Form}}len({{.X}}))`},
	{"WrongNullMarker", "{{else}}0xff{{end}}", "{{else}}0xfe{{end}}"},
	{"EncodesStrayNull", `e.Null({{template "guard" .RefuseNilIf}} &&`, `e.Null(false &&`},
	{"DropsAbsentField", "\treturn {{template \"not in version\" .}}\n", ""},
	{"TagsAreShifted", "e.BeginTag(b, {{.Number}})", "e.BeginTag(b, {{.Number}}+1)"},
	{"DropsUnknownTags", "return e.RestOfTags(b, m.UnknownTags,", "return e.RestOfTags(b, kwire.Tags{},"},
	{"OmitsZeroTag", `{{- else}}{{.X}} != {{template "value" .Default}}`, `{{- else}}{{.X}} != {{template "value" .Default}} && any({{.X}}) != int32(0)`},
	{"OverwritesBuffer", "e.Begin(dst)", "e.Begin(dst[:0])"},

	// Decoding.
	{"AbsentFieldKeepsValue", "{{- with .Reset}}{{template \"default\" .}}\n{{end}}", ""},
	{"ValidStringIsNull", "{{.X}}.Valid = true\n", ""},
	{"ForgetsUnknownTags", "t.Keep(d, &m.UnknownTags)", "t.Keep(d, new(kwire.Tags))"},
	{"IgnoresTrailingBytes", "return d.End(src, i,", "return d.End(src, max(i, len(src)*min(i, 1)),"},

	// Frames.
	{"FrameHasOldestBody", ", body, version)\n}", ", body, body.Info().Lowest)\n}"},
	{"WrongHeaderVersion", "nfo.HeaderVersion(version)", "nfo.HeaderVersion(0)"},
}

// faultFields are the fields of both the request and the response, so that each side encodes and decodes them.
const faultFields = `"validVersions": "0-2", "flexibleVersions": "2+", "fields": [
	{"name": "Label", "type": "string", "versions": "0+", "nullableVersions": "1+"},
	{"name": "Limit", "type": "int32", "versions": "1+", "default": "-1"},
	{"name": "Items", "type": "[]Item", "versions": "0+", "nullableVersions": "1+", "fields": [
		{"name": "Note", "type": "string", "versions": "0+", "nullableVersions": "1+"},
		{"name": "Epoch", "type": "int64", "versions": "0+", "default": "-1"}]},
	{"name": "Origin", "type": "Place", "versions": "0+", "fields": [
		{"name": "Port", "type": "int32", "versions": "0+", "default": "9092"}]},
	{"name": "Cursor", "type": "Position", "versions": "2+", "nullableVersions": "2+", "default": "null", "fields": [
		{"name": "Index", "type": "int16", "versions": "2+"}]},
	{"name": "Weight", "type": "int32", "versions": "2+", "taggedVersions": "2+", "tag": 0, "default": "5"}]}`

func TestGeneratedTestsFindFaultsInTemplates(t *testing.T) {
	if testing.Short() {
		t.Skip("starts the go command")
	}
	set := faultSchemas(t)
	module, err := program.New(t.TempDir())
	check(t, err)

	wantFailure := map[string]bool{} // by package
	for _, f := range append([]fault{{name: "NoFault"}}, faults...) {
		gogen.UseTemplates(t, f.plant(t))
		for _, side := range []gogen.Side{"", "client", "server"} {
			name := f.name + "_" + string(side)
			writePackage(t, module.Dir, set, codegen.Config{Package: name, Side: side, Tests: true})
			wantFailure[name] = f.old != ""
		}
	}
	writeDriver(t, module.Dir, wantFailure)

	// The tests are meant to fail, so the error has their output.
	output := fmt.Sprint(module.Go("test", "-v", "-vet=off", "-gcflags="+program.Path+"/...=-N -l", "."))

	if !strings.Contains(output, "--- FAIL: TestAll") {
		t.Fatal(output)
	}
	for name, fails := range wantFailure {
		want := "--- PASS: TestAll/" + name + " "
		if fails {
			want = "--- FAIL: TestAll/" + name + " "
		}
		if !strings.Contains(output, want) {
			t.Errorf("the output lacks %q", want)
		}
	}
}

// plant returns the texts of the templates with the fault, by file name.
func (f fault) plant(t *testing.T) map[string]string {
	names, err := fs.Glob(templates.FS, "*.tmpl")
	check(t, err)

	texts, found := map[string]string{}, false
	for _, name := range names {
		text, err := fs.ReadFile(templates.FS, name)
		check(t, err)
		found = found || bytes.Contains(text, []byte(f.old))
		texts[name] = strings.ReplaceAll(string(text), f.old, f.new)
	}
	if !found {
		t.Fatalf("%s: no template has %q; adapt the fault", f.name, f.old)
	}
	return texts
}

func faultSchemas(t *testing.T) *model.Set {
	files, _, err := schemaio.Load([]string{"embedded:headers"}, schemas.FS())
	check(t, err)
	for name, keys := range map[string]string{
		"PingRequest":  `"type": "request", "listeners": ["broker"]`,
		"PingResponse": `"type": "response"`,
	} {
		text := fmt.Sprintf(`{"apiKey": 900, "name": %q, %s, %s`, name, keys, faultFields)
		file, diagnostics := schema.Parse(name+".json", name+".json", []byte(text))
		if file == nil {
			t.Fatal(diagnostics)
		}
		files = append(files, file)
	}

	set, diagnostics := schemacheck.Build(files, schemacheck.Options{})
	if schema.HasErrors(diagnostics) {
		t.Fatal(diagnostics)
	}
	return set
}

var testFunction = regexp.MustCompile(`(?m)^func (Test\w+)`)

// writePackage generates a package whose tests are ordinary code, with a function All that runs them.
// One program can then run the tests of all packages, which is much faster than linking one for each.
func writePackage(t *testing.T, root string, set *model.Set, cfg codegen.Config) {
	files, diagnostics, err := codegen.Generate(set, cfg)
	if err != nil || schema.HasErrors(diagnostics) {
		t.Fatalf("%s: %v %v", cfg.Package, diagnostics, err)
	}

	dir := filepath.Join(root, cfg.Package)
	check(t, os.Mkdir(dir, 0o777))
	for _, f := range files {
		if f.Name == testgen.FileName {
			var calls []byte
			for _, match := range testFunction.FindAllSubmatch(f.Content, -1) {
				calls = fmt.Appendf(calls, "%s(t)\n", match[1])
			}
			f.Name, f.Content = "tests.go", fmt.Appendf(f.Content, "func All(t *testing.T) {\n%s}\n", calls)
		}
		check(t, os.WriteFile(filepath.Join(dir, f.Name), f.Content, 0o666))
	}
}

// writeDriver writes a test with a subtest for each package.
func writeDriver(t *testing.T, root string, packages map[string]bool) {
	var imports, calls string
	for name := range packages {
		imports += fmt.Sprintf("import %q\n", program.Path+"/"+name)
		calls += fmt.Sprintf("t.Run(%q, %[1]s.All)\n", name)
	}

	text := "package all\nimport \"testing\"\n" + imports + "func TestAll(t *testing.T) {\n" + calls + "}\n"
	check(t, os.WriteFile(filepath.Join(root, "all_test.go"), []byte(text), 0o666))
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
