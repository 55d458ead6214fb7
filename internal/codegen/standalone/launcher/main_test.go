package main

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/internal/gotool/gomod"
)

func TestToolEnvIsThatOfKgen(t *testing.T) {
	plain, vendored := t.TempDir(), t.TempDir()
	if err := os.Mkdir(filepath.Join(vendored, "vendor"), 0o755); err != nil {
		t.Fatal(err)
	}
	for _, dir := range []string{plain, vendored} {
		const goflags = "-trimpath -mod=mod"
		if got, want := toolEnv(dir, goflags), gomod.ToolEnv(dir, goflags); !slices.Equal(got, want) {
			t.Errorf("toolEnv = %q, but kgen uses %q", got, want)
		}
	}
}
