//go:build !(darwin || dragonfly || freebsd || linux || netbsd || openbsd)

package output

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"

	"github.com/rogpeppe/go-internal/lockedfile"
)

// lock blocks until it holds an exclusive lock for dir, which must exist. This system
// cannot lock directories, so it locks a file in the temporary directory.
func lock(dir string) (unlock func(), err error) {
	path, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}
	if real, err := filepath.EvalSymlinks(path); err == nil {
		path = real
	}

	name := fmt.Sprintf("kgen-%x.lock", sha256.Sum256([]byte(path)))
	return lockedfile.MutexAt(filepath.Join(os.TempDir(), name)).Lock()
}
