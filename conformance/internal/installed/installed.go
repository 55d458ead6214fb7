// Package installed keeps the packages of other languages in the user's cache, so that only the first run needs the network.
package installed

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/rogpeppe/go-internal/lockedfile"
)

// Dir returns the directory for a list of a language's packages. It calls install unless an earlier call has completed.
func Dir(t testing.TB, language string, list []byte, install func(dir string)) string {
	t.Helper()
	cache, err := os.UserCacheDir()
	if err != nil {
		t.Fatal(err)
	}
	dir := filepath.Join(cache, "kgen", fmt.Sprintf("%s-%.8x", language, sha256.Sum256(list)))
	if err := os.MkdirAll(dir, 0o755); err != nil {
		t.Fatal(err)
	}

	unlock, err := lockedfile.MutexAt(dir + ".lock").Lock() // other tests may install the same packages
	if err != nil {
		t.Fatal(err)
	}
	defer unlock()

	marker := filepath.Join(dir, "installed")
	if _, err := os.Stat(marker); err != nil {
		install(dir)
		if err := os.WriteFile(marker, nil, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}
