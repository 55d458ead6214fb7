//go:build !(darwin || dragonfly || freebsd || linux || netbsd || openbsd)

package output

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"

	"github.com/rogpeppe/go-internal/lockedfile"
)

// lock locks the folder dir, which must exist, until unlock is called or the
// process ends. If another run has locked the folder, it waits. Folders cannot
// be locked on this operating system, so it uses a lock file among the
// temporary files.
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
