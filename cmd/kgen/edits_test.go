//go:build unix

package main

import (
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/testing/randomschema"
)

// TestRandomEdits builds repositories of random shapes, makes one edit in each, and
// compares kgen's check and update with go generate.
//
// KGEN_EDITS sets the number of cases. KGEN_EDITS_BIN names a directory with another kgen
// to test.
func TestRandomEdits(t *testing.T) {
	if testing.Short() {
		t.Skip("starts the go command")
	}
	for _, tool := range []string{"git", "make"} {
		if _, err := exec.LookPath(tool); err != nil {
			t.Skipf("needs %s", tool)
		}
	}

	cases := len(wrappers)
	if text := os.Getenv("KGEN_EDITS"); text != "" {
		var err error
		if cases, err = strconv.Atoi(text); err != nil {
			t.Fatalf("KGEN_EDITS: %v", err)
		}
	}
	if dir := os.Getenv("KGEN_EDITS_BIN"); dir != "" {
		t.Setenv("PATH", dir+":"+os.Getenv("PATH"))
	}
	seed, err := randomschema.Seed()
	if err != nil {
		t.Fatal(err)
	}

	for i := range cases {
		t.Run(strconv.Itoa(i), func(t *testing.T) {
			repo := newRandomRepo(t, rand.New(rand.NewPCG(seed, uint64(i))), wrappers[i%len(wrappers)])
			repo.must("go", "generate", "./...")
			repo.addDistractions()
			repo.edit()

			if checkPredictsGenerate(t, repo) {
				checkNothingIsLost(t, repo)
			}
		})
	}
}

// checkPredictsGenerate verifies that a check writes nothing, and that its exit code says
// what go generate then does. It reports whether kgen knows the flags and go generate succeeded.
func checkPredictsGenerate(t *testing.T, repo *randomRepo) bool {
	before := checksums(t, repo.top)
	mode := repo.pick("mode", "-check", "-check", "-diff")
	pattern := repo.pick("pattern", "./...", "./...", "example.com/app/...", repo.wd+"/...")
	got, checkOutput := repo.run("kgen", mode, pattern)
	if d := cmp.Diff(before, checksums(t, repo.top)); d != "" {
		t.Fatalf("the check wrote files (-before +after):\n%s", d)
	}

	code, generateOutput := repo.run("go", "generate", "-skip", otherTools, "./...")
	want := 0
	switch {
	case code != 0:
		want = 2
	case !maps.Equal(before, checksums(t, repo.top)):
		want = 1
	}

	// The check may refuse to predict, but only for a reason, and it must never be wrong.
	mayRefuse := repo.hidesFlags || (repo.directiveRemoved && repo.hasOtherTool)
	if mayRefuse && got == 2 {
		return false
	}
	if got != want {
		t.Fatalf("the check exited with %d, want %d\n%s\ngo generate:\n%s", got, want, checkOutput, generateOutput)
	}
	return code == 0
}

// checkNothingIsLost verifies that no form of -update undoes go generate.
func checkNothingIsLost(t *testing.T, repo *randomRepo) {
	want := repo.generated()
	expectSame := func(args ...string) {
		t.Helper()
		repo.must("kgen", args...)
		if d := cmp.Diff(want, repo.generated()); d != "" {
			t.Fatalf("kgen %q changed the package (-want +got):\n%s", args, d)
		}
	}
	expectSame("-update", "-no-scripts", repo.out)

	for name := range want {
		if !repo.directiveRemoved { // also compare with a fresh generation
			repo.check(os.Remove(filepath.Join(repo.out, name)))
		}
	}
	expectSame("-update", "./...")
}

// edit makes a random edit to the command, a schema or a generated file.
func (repo *randomRepo) edit() {
	schema := filepath.Join(repo.schemas, "Ping.json")
	generated := filepath.Join(repo.out, repo.pick("generated file", "ping.go", "registry.go"))

	edits := []struct {
		name  string
		apply func()
	}{
		{"none", func() {}},
		{"other message", func() { repo.replace(repo.commandFile, "-only Ping", "-only Note") }},
		{"new release", func() { repo.replace(repo.commandFile, "release1", "release2") }},
		{"new release, old one deleted", func() {
			repo.replace(repo.commandFile, "release1", "release2")
			repo.check(os.RemoveAll(repo.schemas))
		}},
		{"new flag", func() { repo.replace(repo.commandFile, "-only", "-side client -only") }},
		{"unknown flag", func() { repo.replace(repo.commandFile, "-only", "-onyl") }},
		{"unknown command", func() { repo.replace(repo.commandFile, "-only", "genrate -only") }},
		{"open quote", func() { repo.replace(repo.commandFile, "-only ", `-only "`) }},
		{"directive removed", func() {
			repo.replace(repo.directiveFile, "//go:generate", "// go:generate")
			repo.must("kgen", "-schemas", "private", "-out", "audit") // so that the pattern matches
			repo.directiveRemoved, repo.hidesFlags = true, false
		}},
		{"schema changed", func() { repo.replace(schema, `"string"`, `"int32"`) }},
		{"schema deleted", func() { repo.check(os.Remove(schema)) }},
		{"output edited", func() { repo.replace(generated, "\nimport", "\n// By hand.\nimport") }},
		{"output deleted", func() { repo.check(os.Remove(generated)) }},
		{"output saved on Windows", func() {
			repo.write(generated, "\ufeff"+strings.ReplaceAll(repo.read(generated), "\n", "\r\n"))
		}},
		{"stale file", func() { repo.write(filepath.Join(repo.out, "stale.go"), repo.read(generated)) }},
	}

	edit := edits[repo.rand.IntN(len(edits))]
	repo.t.Logf("edit: %s", edit.name)
	edit.apply()
}
