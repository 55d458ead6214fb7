package gencmd

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/codegen/output"
	"github.com/kgen-go/kgen/internal/gotool/directive"
)

// registryFile is a generated file in every package. It records the arguments that the
// package was generated with.
const registryFile = "registry.go"

// ArgumentsPrefix is the start of the line with the arguments.
const ArgumentsPrefix = "//kgen:generate"

// stamp adds the arguments to the registry.
func stamp(files []output.File, arguments []string) {
	for i, f := range files {
		if f.Name == registryFile {
			files[i].Content = belowFirst(f.Content, strings.TrimSuffix(string(argumentsLine(arguments)), "\n"))
		}
	}
}

// belowFirst inserts an empty line and the given line after the first line.
func belowFirst(source []byte, line string) []byte {
	first := bytes.IndexByte(source, '\n') + 1
	return slices.Concat(source[:first], []byte("\n"+line+"\n"), source[first:])
}

// stampedArguments returns the arguments in the text of a registry.
func stampedArguments(registry []byte) (arguments []string, found bool, err error) {
	if !output.IsOwn(registryFile, registry) {
		return nil, false, nil
	}
	for line := range bytes.Lines(registry) {
		line := string(bytes.TrimRight(line, "\r\n"))
		if strings.HasPrefix(line, "package ") {
			break
		}
		if rest, ok := strings.CutPrefix(line, ArgumentsPrefix); ok && (rest == "" || rest[0] == ' ') {
			arguments, err := directive.SplitWords(rest)
			return arguments, true, err
		}
	}
	return nil, false, nil
}

// keepPaths keeps the arguments of the old registry in dir if the new ones differ only
// in paths. So a package is the same on every machine, wherever its schemas are.
func keepPaths(dir string, files []output.File, arguments []string) {
	former, err := os.ReadFile(filepath.Join(dir, registryFile))
	if err != nil {
		return
	}
	recorded, found, err := stampedArguments(former)
	if err != nil || !found || !slices.Equal(withoutPaths(recorded), withoutPaths(arguments)) {
		return
	}
	for i, f := range files {
		if f.Name == registryFile {
			files[i].Content = bytes.Replace(f.Content, argumentsLine(arguments), argumentsLine(recorded), 1)
		}
	}
}

// argumentsLine returns the line of the registry that holds the arguments.
func argumentsLine(arguments []string) []byte {
	return []byte(strings.TrimSpace(ArgumentsPrefix+" "+directive.JoinWords(arguments)) + "\n")
}
