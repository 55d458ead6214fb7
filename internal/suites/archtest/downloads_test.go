package archtest

import (
	"slices"
	"testing"
)

// go mod tidy downloads what an imported package needs, and what the tests of that package and of its imports need.
func TestKapiAndItsTestsReachNoCompressionLibrary(t *testing.T) {
	if testing.Short() {
		t.Skip("starts the go command")
	}

	imported := goList(t, "-deps", "-f", "{{if not .Standard}}{{.ImportPath}}{{end}}", module+"/kapi")
	needed := goList(t, append([]string{"-deps", "-test", "-f", `{{join .Imports " "}}`}, imported...)...)

	if slices.ContainsFunc(needed, func(path string) bool { return matches(compress, path) || matches(lz4, path) }) {
		t.Error("a test of kapi, or of a package that it imports, needs kwire/records; " +
			"move it to kapi/internal/tests, or use kapi/internal/tests/batches")
	}
}
