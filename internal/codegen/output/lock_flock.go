//go:build darwin || dragonfly || freebsd || linux || netbsd || openbsd

package output

import (
	"errors"
	"os"
	"syscall"
)

// lock locks the folder dir, which must exist, until unlock is called or the
// process ends. If another run has locked the folder, it waits. It locks the
// folder itself, so it does not need a lock file. If the file system does not
// support locks, it does nothing.
func lock(dir string) (unlock func(), err error) {
	folder, err := os.Open(dir)
	if err != nil {
		return nil, err
	}
	for errors.Is(syscall.Flock(int(folder.Fd()), syscall.LOCK_EX), syscall.EINTR) {
	}
	return func() { folder.Close() }, nil
}
