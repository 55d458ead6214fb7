// Package standalone makes generated code independent of kgen's module. It copies the
// runtime into the user's module and redirects imports to the copy.
package standalone

import (
	"bytes"
	_ "embed"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"strings"

	"github.com/kgen-go/kgen"
	"github.com/kgen-go/kgen/internal/codegen/output"
	"github.com/kgen-go/kgen/internal/gotool/directive"
)

// These directories are relative to the root of the user's module.
const (
	Dir     = directive.LauncherDir // the launcher and, below it, the runtime
	ToolDir = directive.ToolDir     // the nested module that pins kgen
)

// MinGo is the oldest version of Go that builds the copy and generated code.
const MinGo = "1.23"

const (
	licenseFile = "LICENSE.md"
	notice      = "Copyright the kgen authors. Licensed under the Apache License, Version 2.0;\n" +
		"see " + Dir + "/" + licenseFile + "."
)

//go:embed launcher/main.go
var launcher []byte

// Runtime returns the files of the copy for the module with the given path. The keys are
// slash-separated directories, relative to the module root.
func Runtime(module string) (map[string][]output.File, error) {
	license, err := license()
	if err != nil {
		return nil, err
	}
	dirs := map[string][]output.File{Dir: {license, goFile("main.go", launcher)}}
	err = fs.WalkDir(kgen.RuntimeSource, ".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || path.Ext(name) != ".go" || strings.HasSuffix(name, "_test.go") {
			return err
		}
		source, err := kgen.RuntimeSource.ReadFile(name)
		if err != nil {
			return err
		}
		dir := path.Join(Dir, path.Dir(name))
		dirs[dir] = append(dirs[dir], goFile(path.Base(name), source))
		return nil
	})
	if err != nil {
		return nil, err
	}
	for _, files := range dirs {
		if err := RedirectImports(files, module); err != nil {
			return nil, err
		}
	}
	return dirs, nil
}

// IsCopy reports whether content is that of a Go file from [Runtime].
func IsCopy(content []byte) bool {
	top, _, _ := bytes.Cut(content, []byte("\npackage "))
	return bytes.Contains(top, []byte("// see "+Dir+"/"+licenseFile))
}

// generatorLine matches the lines about generators that only work in kgen's repository.
var generatorLine = regexp.MustCompile(`(?m)^(//go:generate |// Code generated ).*\n`)

func goFile(name string, source []byte) output.File {
	file := withHeader(name, generatorLine.ReplaceAll(source, nil))
	file.Content = output.Below(notice, name, file.Content)
	return file
}

func license() (output.File, error) {
	var texts [][]byte
	for _, name := range []string{"NOTICE", "LICENSE"} {
		text, err := kgen.RuntimeSource.ReadFile(name)
		if err != nil {
			return output.File{}, err
		}
		texts = append(texts, text)
	}
	return withHeader(licenseFile, fmt.Appendf(nil, "```\n%s```\n", bytes.Join(texts, nil))), nil
}

// withHeader marks content as generated. It also normalizes line endings, because git
// may have converted those of a vendored kgen.
func withHeader(name string, content []byte) output.File {
	header, _ := output.Header(name)
	content = bytes.ReplaceAll(content, []byte("\r\n"), []byte("\n"))
	return output.File{Name: name, Content: fmt.Appendf(nil, "%s\n\n%s", header, content)}
}
