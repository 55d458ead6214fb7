// Package gofile has the go command's rules for the files of a package.
//
// It asks go/build where it can. Only cmd/go has the rules for the first character and
// for letter case, so the tests compare those with go list.
package gofile

import (
	"bytes"
	"errors"
	"go/build"
	"go/parser"
	"go/token"
	"io"
	"strings"
	"unicode"
	"unicode/utf8"
)

// IsSource reports whether the go command treats a file of this name as Go source.
func IsSource(name string) bool {
	return strings.HasSuffix(name, ".go") && name[0] != '.' && name[0] != '_'
}

// IsTest reports whether only go test compiles a source file of this name.
func IsTest(name string) bool { return strings.HasSuffix(name, "_test.go") }

// HasPlatformSuffix reports whether the name of a source file limits it to some platforms, as wire_js.go does.
func HasPlatformSuffix(name string) bool {
	matches, _ := match(name, []byte("package p"))
	return !matches
}

// Collide reports whether the go command rejects a package that has both files, such as Doc.go and doc.go.
func Collide(a, b string) bool {
	return a != b && strings.EqualFold(a, b) && IsSource(a) && IsSource(b)
}

// Check returns an error if the go command rejects a source file in every build, because of
// its name or of the comments above its package clause.
func Check(name string, content []byte) error {
	if first := rune(name[0]); first < utf8.RuneSelf && !unicode.IsLetter(first) && !unicode.IsDigit(first) {
		return errors.New("the name must begin with a letter or a digit")
	}
	if _, err := parser.ParseFile(token.NewFileSet(), name, content, parser.PackageClauseOnly); err != nil {
		return err
	}
	_, err := match(name, content)
	return err
}

// match reports whether a build without a platform or tags includes the file.
func match(name string, content []byte) (bool, error) {
	open := func(string) (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(content)), nil }
	return (&build.Context{OpenFile: open}).MatchFile("", name)
}
