package standalone

import (
	"fmt"
	"go/format"
	"go/parser"
	"go/token"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/kgen-go/kgen/internal/codegen/gotype"
	"github.com/kgen-go/kgen/internal/codegen/output"
)

// RedirectImports makes the Go files import the copy of the runtime in the given module, which has
// the named optional packages. It returns an error if a file imports another package of kgen.
func RedirectImports(files []output.File, module string, names ...string) error {
	copied := copiedPackages(names)
	for i, f := range files {
		if path.Ext(f.Name) != ".go" {
			continue
		}
		content, err := redirect(f.Content, module, copied)
		if err != nil {
			return fmt.Errorf("%s: %w", f.Name, err)
		}
		files[i].Content = content
	}
	return nil
}

func redirect(source []byte, module string, copied map[string]bool) ([]byte, error) {
	imports, err := kgenImports(source)
	if err != nil {
		return nil, err
	}

	for _, imported := range slices.Backward(imports) {
		if !copied[imported.pkg] {
			return nil, notCopiedError(imported.pkg)
		}
		redirected := strconv.Quote(path.Join(module, Dir, imported.pkg))
		source = slices.Concat(source[:imported.start], []byte(redirected), source[imported.end:])
	}
	return format.Source(source) // sorts the imports again
}

func notCopiedError(pkg string) error {
	err := fmt.Errorf("a standalone package cannot import %s", gotype.ImportPrefix+pkg)
	if slices.Contains(optionalPackages, pkg) {
		return fmt.Errorf("%w without -copy %s", err, path.Base(pkg))
	}
	return err
}

// A kgenImport is an import of one of kgen's packages.
type kgenImport struct {
	pkg        string
	start, end int // offsets of the quoted path
}

func kgenImports(source []byte) ([]kgenImport, error) {
	file, err := parser.ParseFile(token.NewFileSet(), "", source, parser.ImportsOnly)
	if err != nil {
		return nil, err
	}

	var imports []kgenImport
	for _, spec := range file.Imports {
		imported, _ := strconv.Unquote(spec.Path.Value) // the parser has checked it
		if pkg, isKgen := strings.CutPrefix(imported, gotype.ImportPrefix); isKgen {
			imports = append(imports, kgenImport{
				pkg:   pkg,
				start: int(spec.Path.Pos() - file.FileStart),
				end:   int(spec.Path.End() - file.FileStart),
			})
		}
	}
	return imports, nil
}
