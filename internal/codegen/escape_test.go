package codegen

import (
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/codegen/gogen"
	"github.com/kgen-go/kgen/internal/codegen/output"
)

func TestErrorsEscapeFileName(t *testing.T) {
	file := output.File{Name: "a\nb.go", Content: []byte("no Go")}
	_, errSuppressed := withoutSuppressed([]gogen.File{gogen.File(file)})

	for name, err := range map[string]error{
		"codec in the way":  CheckNoCodec("wire", []output.File{file}),
		"no header":         checkHeaders([]output.File{file}),
		"no package clause": errSuppressed,
	} {
		if want := `a\nb.go`; err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %q, want an error with %s", name, err, want)
		}
	}
}
