package main

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/cmd/internal/clitest"
	"github.com/kgen-go/kgen/internal/gotool/gomod"
)

// writeSchema adds the schema of a data message with the given fields to dir.
func writeSchema(t *testing.T, dir, name, fields string) {
	t.Helper()
	text := fmt.Sprintf(`{"type": "data", "name": %q, "validVersions": "0-1", "flexibleVersions": "1+", "fields": [%s]}`,
		name, fields)
	writeFile(t, filepath.Join(dir, name+".json"), text)
}

var writeFile = clitest.WriteFile

// readFiles returns the contents of the files in dir by their names.
func readFiles(t *testing.T, dir string) map[string]string {
	t.Helper()
	state, err := readDirState(dir)
	if err != nil {
		t.Fatal(err)
	}

	files := map[string]string{}
	for name, f := range state {
		files[name] = f.Content
	}
	return files
}

// kgen runs the tool in the directory dir, or in the working directory if dir is empty.
// The test fails unless kgen succeeds and prints nothing.
func kgen(t *testing.T, dir string, args ...string) {
	t.Helper()
	runQuietly(t, dir, nil, "kgen", args...)
}

func runQuietly(t *testing.T, dir string, env []string, name string, args ...string) {
	t.Helper()
	cmd := exec.Command(name, args...)
	cmd.Dir = dir
	cmd.Env = append(os.Environ(), env...)
	if out, err := cmd.CombinedOutput(); err != nil || len(out) > 0 {
		t.Fatalf("%s %s: %v\n%s", name, strings.Join(args, " "), err, out)
	}
}

// determinismModule creates a module with schemas whose output could depend on chance:
// common structs, tags out of order, several messages.
func determinismModule(t *testing.T) (dir string, schemas []string) {
	t.Helper()
	dir = t.TempDir()
	writeFile(t, filepath.Join(dir, "go.mod"), "module example.com/downstream\n\ngo "+gomod.MinGo+"\n")
	writeFile(t, filepath.Join(dir, "out", "doc.go"),
		"// Package out is for the test.\npackage out\n\n//go:generate kgen -schemas ../schemas\n")

	schemaDir := filepath.Join(dir, "schemas")
	writeFile(t, filepath.Join(schemaDir, "ManyRequest.json"), `{
  "apiKey": 930, "type": "request", "listeners": ["broker"], "name": "ManyRequest",
  "validVersions": "0-1", "flexibleVersions": "1+",
  "commonStructs": [
    {"name": "Zeta", "versions": "0+", "fields": [{"name": "X", "type": "int8", "versions": "0+"}]},
    {"name": "Alpha", "versions": "0+", "fields": [{"name": "X", "type": "int8", "versions": "0+"}]},
    {"name": "Mid", "versions": "0+", "fields": [{"name": "X", "type": "int8", "versions": "0+"}]}
  ],
  "fields": [
    {"name": "Mid", "type": "[]Mid", "versions": "0+"},
    {"name": "Zeta", "type": "[]Zeta", "versions": "0+"},
    {"name": "Alpha", "type": "[]Alpha", "versions": "0+"},
    {"name": "Tag3", "type": "int8", "versions": "1+", "tag": 3, "taggedVersions": "1+"},
    {"name": "Tag1", "type": "int8", "versions": "1+", "tag": 1, "taggedVersions": "1+"},
    {"name": "Tag0", "type": "int8", "versions": "1+", "tag": 0, "taggedVersions": "1+"},
    {"name": "Tag2", "type": "int8", "versions": "1+", "tag": 2, "taggedVersions": "1+"}
  ]
}`)
	writeFile(t, filepath.Join(schemaDir, "ManyResponse.json"), `{
  "apiKey": 930, "type": "response", "name": "ManyResponse", "validVersions": "0-1", "flexibleVersions": "1+",
  "fields": [{"name": "ErrorCode", "type": "int16", "versions": "0+"}]
}`)
	for _, name := range []string{"Beta", "Omega", "Iota"} {
		writeSchema(t, schemaDir, name, `{"name": "S", "type": "[]Item", "versions": "0+", "fields": [
			{"name": "Key", "type": "string", "versions": "0+", "nullableVersions": "1+"}]}`)
	}

	for _, name := range []string{"ManyRequest", "ManyResponse", "Beta", "Omega", "Iota"} {
		schemas = append(schemas, filepath.Join(schemaDir, name+".json"))
	}
	return dir, schemas
}

// The output must depend only on the schemas and the package name, not on the order of
// arguments, the scheduler, the environment or the directory.
func TestDeterministic(t *testing.T) {
	t.Parallel()
	module, schemas := determinismModule(t)
	out := filepath.Join(module, "out")

	// Single files first: the registry records them, sorted.
	kgen(t, module, "-schemas", strings.Join(schemas, ","), "-out", "out")
	want := readFiles(t, out)

	check := func(how string) {
		t.Helper()
		if d := cmp.Diff(want, readFiles(t, out)); d != "" {
			t.Fatalf("%s (-want +got):\n%s", how, d)
		}
	}

	// Each run must start without output, or it would write nothing.
	clean := func() {
		t.Helper()
		for name := range want {
			if name == "doc.go" {
				continue
			}
			if err := os.Remove(filepath.Join(out, name)); err != nil {
				t.Fatal(err)
			}
		}
	}

	for i := range 8 {
		rand.Shuffle(len(schemas), func(i, j int) { schemas[i], schemas[j] = schemas[j], schemas[i] })
		env := []string{"GOMAXPROCS=1", "TZ=Pacific/Auckland", "LC_ALL=tr_TR.UTF-8", "LANG=tr_TR.UTF-8"}
		if i%2 == 0 {
			env = []string{"GOMAXPROCS=8", "TZ=America/Caracas", "LC_ALL=C", "USER=somebody"}
		}

		clean()
		runQuietly(t, module, env, "kgen", "-schemas", strings.Join(schemas, ","), "-out", out)
		check(fmt.Sprintf("run %d: absolute paths, shuffled", i+1))
	}

	clean()
	kgen(t, module, "-schemas", "schemas", "-out", "out")
	want = readFiles(t, out)

	clean()
	kgen(t, out, "-schemas", "../schemas")
	check("from the package's directory")

	if !testing.Short() { // it starts the go command
		clean()
		runQuietly(t, module, []string{"GOWORK=off", "GOFLAGS="}, "go", "generate", "./...")
		check("by go generate")
	}
}

// The output must not contain paths, times or names of the machine.
func TestNothingOfTheMachine(t *testing.T) {
	module, _ := determinismModule(t)
	env := []string{"USER=zaphod", "LOGNAME=zaphod", "USERNAME=zaphod", "HOSTNAME=magrathea", "HOME=/betelgeuse"}
	runQuietly(t, module, env, "kgen",
		"-schemas", filepath.Join(module, "schemas"), "-out", filepath.Join(module, "out"))

	forbidden := regexp.MustCompile(strings.Join([]string{
		regexp.QuoteMeta(filepath.ToSlash(module)), regexp.QuoteMeta(module), `schemas[/\\]`,
		"zaphod", "magrathea", "betelgeuse",
		`\b\d{4}-\d\d-\d\d\b`, `\b\d\d:\d\d\b`,
	}, "|"))

	for name, content := range readFiles(t, filepath.Join(module, "out")) {
		if name == "doc.go" {
			continue // hand-written, for go generate
		}
		if found := forbidden.FindString(content); found != "" {
			t.Errorf("%s contains %q", name, found)
		}
		if bytes.Contains([]byte(content), []byte("\r")) {
			t.Errorf("%s has CR line ends", name)
		}
	}
}
