package codegen

// An override is a user's replacement for one of kgen's templates. It can print anything, so this
// file checks the codec for the parts that later stages rely on. The built-in templates always pass.

import (
	"bytes"
	"fmt"
	"go/parser"
	"go/token"

	"github.com/kgen-go/kgen/internal/codegen/gogen"
	"github.com/kgen-go/kgen/internal/codegen/output"
	"github.com/kgen-go/kgen/internal/text/printable"
)

// withoutSuppressed returns the rendered files, except for those that an empty override has
// suppressed. It returns an error if another file, or the registry, has no package clause.
func withoutSuppressed(rendered []gogen.File) ([]output.File, error) {
	var files []output.File
	for _, f := range rendered {
		isBlank := len(bytes.TrimSpace(f.Content)) == 0
		if isBlank && f.Name != RegistryFile {
			continue
		}

		if _, err := parser.ParseFile(token.NewFileSet(), "", f.Content, parser.PackageClauseOnly); err != nil {
			return nil, fmt.Errorf("an override has removed the package clause of %s", printable.Line(f.Name))
		}
		files = append(files, output.File(f))
	}
	return files, nil
}

// checkHeaders returns an error if an override has left a file without kgen's header. With -file,
// it must get the merged file, which needs only the header of the registry.
func checkHeaders(files []output.File) error {
	for _, f := range files {
		if !output.IsOwn(f.Name, f.Content) {
			return fmt.Errorf(`an override has removed the "Code generated" header of %s`, printable.Line(f.Name))
		}
	}
	return nil
}
