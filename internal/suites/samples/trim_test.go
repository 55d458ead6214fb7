package samples_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/generated"
	"github.com/kgen-go/kgen/internal/testing/program"
)

// No built-in struct has a default that one of its versions rejects, so testdata/trim has such
// a schema, and a test of kreflect.Trim for the generated code.
func TestTrimWithNullDefaults(t *testing.T) {
	if testing.Short() {
		t.Skip("starts the go command")
	}

	module, err := program.New(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	if err := module.AddWithFlags("wire", "testdata/trim", generated.Flags{}); err != nil {
		t.Fatal(err)
	}
	if err := os.CopyFS(filepath.Join(module.Dir, "wire"), os.DirFS("testdata/trim")); err != nil {
		t.Fatal(err)
	}

	if err := module.Go("test", "-vet=off", "./wire"); err != nil {
		t.Error(err)
	}
}
