package gofile

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
)

// A listed is what go list says about a package.
type listed struct {
	GoFiles, TestGoFiles, IgnoredGoFiles []string
	Error                                *struct{ Err string }
}

// goList writes a package for each list of files, and loads them for a platform that no name here has.
func goList(t *testing.T, packages []map[string]string) []listed {
	if testing.Short() || runtime.GOOS != "linux" {
		t.Skip("starts the go command, with file names that only Linux accepts")
	}

	root := t.TempDir()
	write := func(name, content string) {
		path := filepath.Join(root, name)
		err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, []byte(content), 0o644))
		if err != nil {
			t.Fatal(err)
		}
	}

	write("go.mod", "module example.com/m\n")
	args := []string{"list", "-e", "-json"}
	for i, files := range packages {
		args = append(args, fmt.Sprint("./p", i))
		for name, content := range files {
			write(fmt.Sprint("p", i, "/", name), content)
		}
	}

	cmd := exec.Command("go", args...)
	cmd.Dir = root
	cmd.Env = append(cmd.Environ(), "GOOS=aix", "GOARCH=ppc64", "GOFLAGS=", "GOWORK=off")
	out, err := cmd.Output()
	if err != nil {
		t.Fatal(err)
	}

	results := make([]listed, len(packages))
	decoder := json.NewDecoder(strings.NewReader(string(out)))
	for i := range results {
		if err := decoder.Decode(&results[i]); err != nil {
			t.Fatal(err)
		}
	}
	return results
}

const clause = "package p\n"

func TestNamesAgreeWithGoList(t *testing.T) {
	names := strings.Fields(`é.go €.go a.GO a.txt js.go a_js.go a_JS.go a_js_x.go a_arm.go a_linux_amd64.go
		a_js.gen.go a.gen_js.go a_unix.go a_test.go a_js_test.go a_test.gen.go test.go`)
	for c := ' '; c <= '~'; c++ {
		if c != '/' {
			names = append(names, string(c)+"a.go")
		}
	}

	var packages []map[string]string
	for _, name := range names {
		packages = append(packages, map[string]string{name: clause, "doc.go": clause})
	}

	for i, p := range goList(t, packages) {
		name := names[i]
		if got, want := IsSource(name), len(p.GoFiles)+len(p.TestGoFiles)+len(p.IgnoredGoFiles) == 2; got != want {
			t.Errorf("IsSource(%q) = %t, want %t", name, got, want)
		}
		if !IsSource(name) {
			continue
		}

		if err := Check(name, []byte(clause)); (err != nil) != (p.Error != nil) {
			t.Errorf("Check(%q) = %v, but go list reports %v", name, err, p.Error)
		}
		if got, want := HasPlatformSuffix(name), len(p.IgnoredGoFiles) > 0; got != want {
			t.Errorf("HasPlatformSuffix(%q) = %t, want %t", name, got, want)
		}
		if got, want := IsTest(name), len(p.TestGoFiles) > 0; got != want && !HasPlatformSuffix(name) {
			t.Errorf("IsTest(%q) = %t, want %t", name, got, want)
		}
	}
}

func TestCollideAgreesWithGoList(t *testing.T) {
	pairs := [][2]string{
		{"a.go", "a.go"},
		{"a.go", "A.go"},
		{"a.go", "a.GO"},
		{"a.go", "b.go"},
		{"_a.go", "_A.go"},
		{"a_test.go", "a_Test.go"},
		{"a_js.go", "a_JS.go"},
		{"é.go", "É.go"},
		{"s.go", "ſ.go"},
		{"k.go", "\u212a.go"},
		{"i.go", "İ.go"},
	}
	var packages []map[string]string
	for _, pair := range pairs {
		packages = append(packages, map[string]string{pair[0]: clause, pair[1]: clause, "doc.go": clause})
	}

	for i, p := range goList(t, packages) {
		if got := Collide(pairs[i][0], pairs[i][1]); got != (p.Error != nil) {
			t.Errorf("Collide(%q) = %t, but go list reports %v", pairs[i], got, p.Error)
		}
	}
}

func TestHeadersAgreeWithGoList(t *testing.T) {
	headers := []string{
		"//go:build a", "//go:build a b", "//go:build", "//go:build a\n//go:build b", "// +build !!a",
		"/*\n//go:build a b\n*/",
	}
	var packages []map[string]string
	for _, header := range headers {
		packages = append(packages, map[string]string{"a_aix.go": header + "\n\n" + clause, "doc.go": clause})
	}

	for i, p := range goList(t, packages) {
		if err := Check("a_aix.go", []byte(packages[i]["a_aix.go"])); (err != nil) != (p.Error != nil) {
			t.Errorf("Check(%q) = %v, but go list reports %v", headers[i], err, p.Error)
		}
	}
}
