// Package testgen generates tests for the generated code. They contain the
// expected bytes of every message in every version. Package layout makes these
// bytes from the schemas, without using the generated code.
package testgen

import (
	"bytes"
	_ "embed"
	"encoding/hex"
	"fmt"
	"go/format"
	"strconv"
	"text/template"

	"github.com/kgen-go/kgen/internal/codegen/output"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/value"
)

// FileName is the name of the file with the tests.
const FileName = "kgen_test.go"

//go:embed kgen_test.go.tmpl
var text string

var tests = template.Must(template.New(FileName).Funcs(template.FuncMap{"quote": strconv.Quote}).Parse(text))

// vector has two encoded values of a message in a version.
type vector struct {
	Name    string
	Version int16
	// Fresh is the encoded message with all defaults, and Example is the encoded
	// result of function example, both in hex. Fresh is "-" if the version cannot
	// encode a default, for example null.
	Fresh, Example string
}

// File generates the file with the tests of a package.
func File(set *model.Set, goPackage string) (output.File, error) {
	var vectors []vector
	for _, m := range set.Messages {
		if m.Valid.Empty() {
			continue
		}
		for v := m.Valid.Low; v <= m.Valid.High; v++ {
			example, err := value.Append(nil, m, example(m, v), v)
			if err != nil {
				return output.File{}, fmt.Errorf("example of %s v%d: %w", m.Name, v, err)
			}
			fresh := "-"
			if b, err := value.Append(nil, m, value.New(m.Body), v); err == nil {
				fresh = hex.EncodeToString(b)
			}
			vectors = append(vectors, vector{m.Name, v, fresh, hex.EncodeToString(example)})
		}
	}
	var b bytes.Buffer
	header, _ := output.Header(FileName)
	err := tests.Execute(&b, map[string]any{"Header": header, "Package": goPackage, "Vectors": vectors})
	if err != nil {
		return output.File{}, err
	}
	content, err := format.Source(b.Bytes())
	return output.File{Name: FileName, Content: content}, err
}
