package directive

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
)

// A Directive is a go:generate line.
type Directive struct {
	File    string   // path from the working directory
	Line    int      // in File
	Text    string   // the line, without trailing white space
	Package string   // in the package clause of File
	Words   []string // the command, with aliases and variables replaced
}

// Place returns the file and line of d.
func (d *Directive) Place() string { return fmt.Sprintf("%s:%d", filepath.ToSlash(d.File), d.Line) }

// maxLine is the length from which go generate refuses a directive.
const maxLine = 4096

// readFile returns the directives in a Go file. They end at the first one that
// go generate rejects, which is returned as the error. A file without a valid
// package clause has no directives.
func readFile(file string) ([]Directive, error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	return parse(file, text)
}

func parse(file string, text []byte) ([]Directive, error) {
	if !bytes.Contains(text, []byte("//go:generate")) {
		return nil, nil
	}
	parsed, err := parser.ParseFile(token.NewFileSet(), file, text, parser.PackageClauseOnly)
	if err != nil {
		return nil, nil
	}
	var directives []Directive
	aliases := map[string][]string{}
	number := 0
	for line := range bytes.Lines(text) {
		number++
		rest, found := strings.CutPrefix(string(line), "//go:generate")
		if !found || rest == "" || rest[0] != ' ' && rest[0] != '\t' {
			continue
		}
		d := Directive{File: file, Line: number, Text: strings.TrimRight(string(line), " \t\r\n"), Package: parsed.Name.Name}
		words, err := SplitWords(rest)
		if len(words) > 0 && aliases[words[0]] != nil {
			words = slices.Concat(aliases[words[0]], words[1:])
		}
		switch {
		case len(line) > maxLine:
			err = errors.New("the directive is too long")
		case line[len(line)-1] != '\n':
			err = errors.New("the file does not end with a newline")
		case err == nil && len(words) == 0:
			err = errors.New("the directive has no command")
		case err == nil && words[0] == "-command" && len(words) == 1:
			err = errors.New("-command has no name")
		}
		if err != nil {
			return directives, fmt.Errorf("%s: %w", d.Place(), err)
		}
		if words[0] == "-command" {
			aliases[words[1]] = words[2:]
			continue
		}
		for _, word := range words {
			d.Words = append(d.Words, os.Expand(word, d.variable))
		}
		directives = append(directives, d)
	}
	return directives, nil
}

// variable returns the value that an environment variable has when go generate
// runs d.
func (d *Directive) variable(name string) string {
	switch name {
	case "GOFILE":
		return filepath.Base(d.File)
	case "GOLINE":
		return strconv.Itoa(d.Line)
	case "GOPACKAGE":
		return d.Package
	case "DOLLAR":
		return "$"
	case "PWD":
		dir, err := filepath.Abs(filepath.Dir(d.File))
		if err != nil {
			return filepath.Dir(d.File)
		}
		return dir
	case "GOOS":
		return cmp.Or(os.Getenv(name), runtime.GOOS)
	case "GOARCH":
		return cmp.Or(os.Getenv(name), runtime.GOARCH)
	}
	return os.Getenv(name)
}
