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

	"github.com/kgen-go/kgen/internal/codegen/output"
)

const kgenPrefix = "github.com/kgen-go/kgen/"

// RedirectImports makes the Go files import the copy of the runtime in the given module.
// It returns an error if a file imports a package of kgen that is not copied.
func RedirectImports(files []output.File, module string) error {
	for i, f := range files {
		if path.Ext(f.Name) != ".go" {
			continue
		}
		content, err := redirect(f.Content, module)
		if err != nil {
			return fmt.Errorf("%s: %w", f.Name, err)
		}
		files[i].Content = content
	}
	return nil
}

func redirect(source []byte, module string) ([]byte, error) {
	file, err := parser.ParseFile(token.NewFileSet(), "", source, parser.ImportsOnly)
	if err != nil {
		return nil, err
	}
	for _, spec := range slices.Backward(file.Imports) {
		imported, _ := strconv.Unquote(spec.Path.Value) // the parser has checked it
		dir, isKgen := strings.CutPrefix(imported, kgenPrefix)
		if !isKgen {
			continue
		}
		if !isCopied(dir) {
			return nil, fmt.Errorf("a standalone package cannot import %s", imported)
		}
		start, end := spec.Path.Pos()-file.FileStart, spec.Path.End()-file.FileStart
		copied := strconv.Quote(path.Join(module, Dir, dir))
		source = slices.Concat(source[:start], []byte(copied), source[end:])
	}
	return format.Source(source) // sorts the imports again
}
