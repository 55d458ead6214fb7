package gencmd

import (
	"bytes"
	"errors"
	"fmt"
	"go/build/constraint"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"unicode"

	"github.com/kgen-go/kgen/cmd/kgen/internal/base"
	"github.com/kgen-go/kgen/internal/codegen/output"
)

// packageName returns the name of the package in the folder out. It comes from the
// first of these that has one:
//
//   - the hand-written files in the folder, which a given name must match,
//   - the given name, from -package,
//   - go generate, if it runs kgen for this folder,
//   - the fallback,
//   - the name of the folder.
func packageName(given, out, fallback string) (string, error) {
	if given != "" {
		if reason := notPackageName(given); reason != "" {
			return "", base.Usagef("invalid package name %q: it %s", given, reason)
		}
	}
	written, file, err := writtenPackage(out)
	if err != nil {
		return "", err
	}
	if written != "" {
		if given != "" && given != written {
			return "", base.Usagef("-package is %s, but %s belongs to package %s", given, file, written)
		}
		return written, nil
	}
	if given != "" {
		return given, nil
	}
	if name := generatePackage(); name != "" && isSameFolder(out, ".") {
		return name, nil
	}
	if fallback != "" {
		return fallback, nil
	}
	folder, err := filepath.Abs(out)
	if err != nil {
		return "", err
	}
	if real, err := filepath.EvalSymlinks(folder); err == nil {
		folder = real
	}
	dirName := filepath.Base(folder)
	name := identifier(dirName)
	reason := notPackageName(name)
	if name == "main" {
		reason = "needs a func main"
	}
	if reason != "" {
		return "", base.Usagef("cannot derive a package name from folder %q: %q %s; pass -package NAME", dirName, name, reason)
	}
	return name, nil
}

// writtenPackage returns the package name in the hand-written Go files of dir, and the
// path of one of them. Both are empty if there are none. Files for other systems
// count, so that the name is the same on every machine. Files that no build includes
// do not count.
func writtenPackage(dir string) (name, path string, err error) {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return "", "", nil
	}
	if err != nil {
		return "", "", err
	}
	for _, e := range entries {
		if filepath.Ext(e.Name()) != ".go" || e.IsDir() {
			continue
		}
		file := filepath.Join(dir, e.Name())
		text, err := os.ReadFile(file)
		if err != nil {
			return "", "", err
		}
		if output.IsOwn(e.Name(), text) || isIgnored(text) {
			continue
		}
		parsed, err := parser.ParseFile(token.NewFileSet(), file, text, parser.PackageClauseOnly)
		if err != nil || parsed.Name.Name == ignoredPackage {
			continue
		}
		clause := parsed.Name.Name
		if strings.HasSuffix(e.Name(), "_test.go") {
			clause = strings.TrimSuffix(clause, "_test")
		}
		if name != "" && clause != name {
			return "", "", fmt.Errorf("two packages in one folder: %s belongs to package %s, and %s to package %s", path, name, file, clause)
		}
		if name == "" {
			name, path = clause, file
		}
	}
	return name, path, nil
}

// isIgnored reports whether Go source has a build constraint that only the tag
// ignore satisfies. Such files are programs of their own.
func isIgnored(source []byte) bool {
	for line := range bytes.Lines(source) {
		if bytes.HasPrefix(line, []byte("package ")) {
			break
		}
		if !constraint.IsGoBuild(string(line)) {
			continue
		}
		expr, err := constraint.Parse(string(bytes.TrimSpace(line)))
		return err == nil && !expr.Eval(func(tag string) bool { return tag != "ignore" }) && !expr.Eval(func(string) bool { return false })
	}
	return false
}

// generatePackage returns the package whose go:generate line runs kgen, or an empty
// string outside of go generate. For an external test it is the package under test.
func generatePackage() string {
	name := os.Getenv("GOPACKAGE")
	if strings.HasSuffix(os.Getenv("GOFILE"), "_test.go") {
		name = strings.TrimSuffix(name, "_test")
	}
	if notPackageName(name) != "" {
		return ""
	}
	return name
}

// ignoredPackage is the name of a package whose files the go command skips.
const ignoredPackage = "documentation"

// notPackageName returns why name is not a valid package name, or an empty string.
func notPackageName(name string) string {
	switch {
	case name == ignoredPackage:
		return "is a package that the go command ignores"
	case name == "_" || !token.IsIdentifier(name):
		return "is not a Go identifier"
	}
	return ""
}

// identifier removes the characters that a Go identifier cannot have: "go-kafka.v2"
// becomes "gokafkav2", and "4.4-kafka" becomes "kafka".
func identifier(folder string) string {
	name := strings.Map(func(r rune) rune {
		if r == '_' || unicode.IsLetter(r) || unicode.IsDigit(r) {
			return r
		}
		return -1
	}, folder)
	return strings.TrimLeftFunc(name, unicode.IsDigit)
}
