// Package standalone makes generated code independent of kgen's module. It copies the
// runtime into the user's module and redirects imports to the copy.
package standalone

import (
	"bytes"
	_ "embed"
	"fmt"
	"path"
	"regexp"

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
	dirs := map[string][]output.File{}
	license := ""
	for _, f := range sourceFiles() {
		if path.Ext(f.name) != ".go" {
			license += f.text
			continue
		}
		dir := path.Join(Dir, path.Dir(f.name))
		dirs[dir] = append(dirs[dir], goFile(path.Base(f.name), []byte(f.text)))
	}
	dirs[Dir] = []output.File{withHeader(licenseFile, []byte("```\n"+license+"```\n")), goFile("main.go", launcher)}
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

// withHeader marks content as generated. It also normalizes line endings, because git
// may have converted those of a vendored kgen.
func withHeader(name string, content []byte) output.File {
	header, _ := output.Header(name)
	content = bytes.ReplaceAll(content, []byte("\r\n"), []byte("\n"))
	return output.File{Name: name, Content: fmt.Appendf(nil, "%s\n\n%s", header, content)}
}
