package testgen_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/codegen"
	"github.com/kgen-go/kgen/internal/codegen/testgen"
	"github.com/kgen-go/kgen/internal/model/prune"
	"github.com/kgen-go/kgen/internal/model/schemacheck"
	"github.com/kgen-go/kgen/internal/schema"
	"github.com/kgen-go/kgen/internal/schema/schemaio"
	"github.com/kgen-go/kgen/internal/testing/program"
	"github.com/kgen-go/kgen/schemas"
)

// A fault replaces the first occurrence of old in a generated file. In new, ACTIVE stands for a condition
// that is true only while that fault is tested, so that all faults are compiled together.
//
// Package gogen has faults in the templates. Those affect every field, and so are easier to find.
type fault struct{ name, file, old, new string }

var faults = []fault{
	{
		name: "AnyTagOmitsField",
		file: "fetch_response.go",
		old:  "|| elem.CurrentLeader != nil ||",
		new:  "|| (elem.CurrentLeader != nil && !ACTIVE) ||",
	},
	{
		name: "AnyTagOmitsUnknownTags",
		file: "fetch_response.go",
		old:  "elem.SnapshotId != nil || !elem.UnknownTags.IsEmpty()",
		new:  "elem.SnapshotId != nil || (!elem.UnknownTags.IsEmpty() && !ACTIVE)",
	},
	{
		name: "AnyTagComparesWithZero",
		file: "api_versions_response.go",
		old:  "|| m.FinalizedFeaturesEpoch != -1 ||",
		new:  "|| m.FinalizedFeaturesEpoch != choose[int64](ACTIVE, 0, -1) ||",
	},
	{
		name: "IsDefaultOmitsField",
		file: "fetch_response.go",
		old:  "m.LeaderEpoch == -1 &&",
		new:  "(m.LeaderEpoch == -1 || ACTIVE) &&",
	},
	{
		name: "AbsentFieldIsDropped",
		file: "metadata_request.go",
		old:  "if m.IncludeTopicAuthorizedOperations {",
		new:  "if m.IncludeTopicAuthorizedOperations && !ACTIVE {",
	},
	{
		name: "GuardIsOffByOne",
		file: "metadata_response.go",
		old:  "if version >= 2 {",
		new:  "if version >= choose[int16](ACTIVE, 3, 2) {",
	},
	{
		name: "BoolsAreSwapped",
		file: "metadata_request.go",
		old:  "p.PutBool(0, m.IncludeClusterAuthorizedOperations)\n\t\t\tp.PutBool(1, ",
		new:  "p.PutBool(choose(ACTIVE, 1, 0), m.IncludeClusterAuthorizedOperations)\np.PutBool(choose(ACTIVE, 0, 1), ",
	},
	{
		name: "DecodeKeepsOldFields",
		file: "metadata_request.go",
		old:  "*m = MetadataRequest{}",
		new:  "if !ACTIVE { *m = MetadataRequest{} }",
	},
	{
		name: "DecodeWithIgnoresFlags",
		file: "metadata_request.go",
		old:  "m.DecodeIn(nil, src, version, flags)",
		new:  "m.DecodeIn(nil, src, version, choose(ACTIVE, 0, flags))",
	},
	{
		name: "FrameIgnoresFlags",
		file: "registry.go",
		old:  "body.DecodeIn(arena, frame[n:], version, flags)",
		new:  "body.DecodeIn(arena, frame[n:], version, choose(ACTIVE, 0, flags))",
	},
	{
		name: "DecodeInResetsArena",
		file: "metadata_response.go",
		old:  "d.Begin(arena, src, flags)",
		new:  "d.Begin(arena, src, flags)\nif ACTIVE && arena != nil { defer arena.Reset() }",
	},
	{
		name: "FirstFlexibleIsWrong",
		file: "metadata_request.go",
		old:  "{ return metadataRequestInfo }",
		new:  "{ info := metadataRequestInfo; info.FirstFlexible += choose(ACTIVE, 1, 0); return info }",
	},
}

// faultDriver runs the generated tests once for each fault. It needs their names.
const faultDriver = `package wire

import "testing"

var activeFault string

func choose[T any](isActive bool, wrong, right T) T {
	if isActive {
		return wrong
	}
	return right
}

func TestFaults(t *testing.T) {
	for _, activeFault = range %#v {
		t.Run(activeFault, func(t *testing.T) {
			TestKgenInfo(t)
			TestKgenEncode(t)
			TestKgenDecodeOptions(t)
			TestKgenFrames(t)
			if !t.Failed() { // it is the slowest
				TestKgenDecode(t)
			}
		})
	}
}
`

func TestGeneratedTestsFindFaultInOneField(t *testing.T) {
	if testing.Short() {
		t.Skip("starts the go command")
	}
	files := generateWithTests(t, "Fetch", "Metadata", "ApiVersions")
	names := []string{"NoFault"}
	for _, f := range faults {
		if !strings.Contains(files[f.file], f.old) {
			t.Fatalf("%s: %s lacks %q; adapt the fault", f.name, f.file, f.old)
		}
		planted := strings.ReplaceAll(f.new, "ACTIVE", fmt.Sprintf("(activeFault == %q)", f.name))
		files[f.file] = strings.Replace(files[f.file], f.old, planted, 1)
		names = append(names, f.name)
	}
	files["driver_test.go"] = fmt.Sprintf(faultDriver, names)

	// The tests are meant to fail, so the error has their output.
	output := fmt.Sprint(writeModule(t, files).Go("test", "-v", "-vet=off", "-gcflags=-N -l", "-run=TestFaults", "."))

	if !strings.Contains(output, "--- PASS: TestFaults/NoFault ") {
		t.Fatalf("%.6000s", output)
	}
	for _, f := range faults {
		if !strings.Contains(output, "--- FAIL: TestFaults/"+f.name+" ") {
			t.Errorf("%s misses the fault %s", testgen.FileName, f.name)
		}
	}
}

// generateWithTests returns the files of a package with the given APIs of Kafka, by name.
func generateWithTests(t *testing.T, apis ...string) map[string]string {
	parsed, _, err := schemaio.Load([]string{"embedded:kafka"}, schemas.FS())
	if err != nil {
		t.Fatal(err)
	}
	set, diagnostics := schemacheck.Build(parsed, schemacheck.Options{})
	if schema.HasErrors(diagnostics) {
		t.Fatal(diagnostics)
	}

	generated, _, err := codegen.Generate(set, codegen.Config{Package: "wire", Selection: prune.Selection{Names: apis}, Tests: true})
	if err != nil {
		t.Fatal(err)
	}
	files := map[string]string{}
	for _, f := range generated {
		files[f.Name] = string(f.Content)
	}
	return files
}

func writeModule(t *testing.T, files map[string]string) *program.Module {
	module, err := program.New(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(module.Dir, name), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	return module
}
