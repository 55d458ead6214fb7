// Package osfile helps to replace files, also on file systems that lack fsync or refuse
// chmod, as some network shares do.
package osfile

import (
	"errors"
	"io/fs"
	"os"
	"runtime"
	"syscall"
)

// IsUnsupported reports whether err, from Sync or Chmod, means that the file system lacks
// that operation. Without Sync, a delayed write can still fail in Close.
func IsUnsupported(err error) bool {
	const invalidFunction = syscall.Errno(1) // what Windows returns in place of EINVAL
	if runtime.GOOS == "windows" && errors.Is(err, invalidFunction) {
		return true
	}

	// On macOS, Sync uses fcntl, which fails with ENOTTY on some volumes.
	return errors.Is(err, errors.ErrUnsupported) || errors.Is(err, syscall.EINVAL) || errors.Is(err, syscall.ENOTTY)
}

// IsRefusal reports whether err, from Chmod or [RestorePerm], means that the file system does not
// allow the change, as opposed to an I/O error.
func IsRefusal(err error) bool { return errors.Is(err, fs.ErrPermission) || IsUnsupported(err) }

// RestorePerm gives a file that was created with perm the permissions that the umask has removed.
// A refusal is no error, unless the file system has given the file permissions beyond perm.
func RestorePerm(path string, perm fs.FileMode) error {
	err := os.Chmod(path, perm)
	if !IsRefusal(err) {
		return err
	}

	info, statErr := os.Stat(path)
	if statErr != nil {
		return statErr
	}
	if info.Mode().Perm()&^perm != 0 {
		return err
	}
	return nil
}
