package load

import (
	"errors"
	"path/filepath"
	"strings"
	"testing"
)

func TestCompileErrorEscapesOnlyPaths(t *testing.T) {
	p := &listedPackage{Dir: "app", GoFiles: []string{"a\nb.go"}}
	const message = ":3:9: not enough arguments\n\thave ()\n\twant (int)"

	err := compileError(p, []error{errors.New(filepath.Join("app", "a\nb.go") + message)}, nil)

	if want := `a\nb.go` + message; !strings.HasSuffix(err.Error(), want) {
		t.Errorf("got %q, want it to end with %q", err, want)
	}
}
