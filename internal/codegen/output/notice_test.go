package output

import (
	"go/parser"
	"go/token"
	"strings"
	"testing"
)

// No license may start a command, move positions, or hide kgen's header.
func FuzzBelow(f *testing.F) {
	for _, seed := range []string{
		"Ours",
		"/*\n//go:generate x\n*/",
		"/*\n\t//go:generate x\n\t*/ //line a:1",
		"/*line a:1*/",
		"//go:build a",
	} {
		f.Add(seed)
	}

	f.Fuzz(func(t *testing.T, license string) {
		source := Below(license, "a.go", []byte("// "+headerText+"\n\npackage p\n"))
		fset := token.NewFileSet()
		file, err := parser.ParseFile(fset, "a.go", source, 0)
		if err != nil {
			return // such as a NUL byte; the generator rejects the file
		}

		hasCommand := strings.Contains("\n"+string(source), "\n//go:"+"generate")
		isMoved := fset.Position(file.Package) != fset.PositionFor(file.Package, false)
		if hasCommand || isMoved || !IsOwn("a.go", source) {
			t.Errorf("Below(%q) = %q", license, source)
		}
	})
}

// Text that only resembles a directive stays as it is.
func TestBelowKeepsHarmlessText(t *testing.T) {
	for _, license := range []string{
		"/*\n * Contact oss+build@example.com about v1.2.0+build.5.\n */",
		"/* Ours */\n// Contact oss+build@example.com.",
		"//Copyright us\n//line by line, this is ours",
		"/*line by line*/",
	} {
		if got := string(Below(license, "a.go", nil)); strings.TrimSpace(got) != license {
			t.Errorf("Below(%q) = %q, want it unchanged", license, got)
		}
	}
}
