package codegen

import (
	"bytes"
	"fmt"
	"go/parser"
	"go/token"
	"maps"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/codegen/output"
)

// mergeFiles joins the formatted files of a package into one with the given name. It starts
// with the header and the declarations of the registry, and the other files follow in order.
// Only the imports are parsed, because formatting a whole protocol again would be slow.
func mergeFiles(name string, files []output.File) output.File {
	var header, registry, others []byte
	imports := map[importSpec]bool{}
	for _, f := range files {
		// Parsing cannot fail, because the formatter has accepted the file.
		file, _ := parser.ParseFile(token.NewFileSet(), f.Name, f.Content, parser.ImportsOnly)

		for _, spec := range file.Imports {
			imported := importSpec{path: spec.Path.Value}
			if spec.Name != nil {
				imported.name = spec.Name.Name
			}
			imports[imported] = true
		}

		// File.End is the end of the last import, or of the package clause.
		_, body, _ := bytes.Cut(f.Content[file.End()-file.FileStart:], []byte("\n"))
		if f.Name == RegistryFile {
			header, registry = f.Content[:file.Name.End()-file.FileStart], body
		} else {
			others = append(others, body...)
		}
	}

	return output.File{Name: name, Content: slices.Concat(header, importBlock(imports), registry, others)}
}

// An importSpec holds the optional name and the quoted path of an import.
type importSpec struct{ name, path string }

// importBlock returns an import declaration with the standard packages in a group of their own.
func importBlock(imports map[importSpec]bool) []byte {
	var standard, others string
	byPath := func(a, b importSpec) int { return strings.Compare(a.path+a.name, b.path+b.name) }
	for _, spec := range slices.SortedFunc(maps.Keys(imports), byPath) {
		line := "\t" + strings.TrimSpace(spec.name+" "+spec.path) + "\n"
		if host, _, _ := strings.Cut(spec.path, "/"); strings.Contains(host, ".") {
			others += line
		} else {
			standard += line
		}
	}

	return fmt.Appendf(nil, "\n\nimport (\n%s\n)\n", strings.Trim(standard+"\n"+others, "\n"))
}
