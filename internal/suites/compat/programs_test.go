package compat

import (
	"path"
	"path/filepath"
	"regexp"
	"testing"
)

// Programs work with the current runtime, both with the code that the release generated
// and after regenerating it.
func TestPrograms(t *testing.T) {
	forEachCommit(t, releases, func(t *testing.T, r release, released *source) {
		dir := r.generatedModule(t, released)
		require(t, dir, workingTree)

		t.Logf("Users have written these programs and generated this code with %s. Restore what they rely on.", r)
		goCommand(t, dir, "test", "-vet=off", "./...")

		goCommand(t, dir, "tool", "kgen", "-update", "./...")
		goCommand(t, dir, "test", "-vet=off", "./...")
	})
}

// A module that the release set up with init -standalone keeps its commands when its
// nested module moves to the current kgen.
func TestStandaloneModule(t *testing.T) {
	forEachCommit(t, since("9d88633"), func(t *testing.T, r release, released *source) {
		dir := t.TempDir()
		const goMod = "module " + appPath + "\n\ngo 1.23\n"
		writeFile(t, filepath.Join(dir, "go.mod"), goMod)
		_, err := output(dir, string(released.kgen(t)),
			"init", "legacy", "-standalone", "-only", "ListOffsets", "-history", "-omit-absent")
		check(t, err)

		const test = "legacy/legacy_test.go"
		writeFile(t, filepath.Join(dir, test), readFile(t, filepath.Join(r.newModule(t, released), test)))

		toolModule := filepath.Join(dir, "internal", "kgen", "tool")
		goCommand(t, toolModule, "mod", "edit", "-replace", kgenPath+"="+workingTree.dir)
		goCommand(t, toolModule, "mod", "tidy")

		goCommand(t, dir, "generate", "./...")
		goCommand(t, dir, "run", launcher(t, dir), "-check", "./...")
		goCommand(t, dir, "test", "./...")

		if got := readFile(t, filepath.Join(dir, "go.mod")); got != goMod {
			t.Errorf("go.mod changed:\n%s", got)
		}
	})
}

// launcher returns the package that runs kgen in the directive of package legacy.
func launcher(t *testing.T, module string) string {
	t.Helper()
	match := launcherDirective.FindStringSubmatch(readFile(t, filepath.Join(module, "legacy", "doc.go")))
	if match == nil {
		t.Fatal("legacy/doc.go has no directive that runs the launcher")
	}
	return "./" + path.Join("legacy", match[1])
}

var launcherDirective = regexp.MustCompile(`//go:generate go run (\S+)`)
