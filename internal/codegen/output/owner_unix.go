//go:build unix

package output

import (
	"io/fs"
	"os"
	"syscall"
)

// keepOwner sets the owner of a new file to that of the old one. This needs
// root permissions, and is only necessary with them: containers often run as
// root in a user's directory.
func keepOwner(path string, old fs.FileInfo) {
	if owner, ok := old.Sys().(*syscall.Stat_t); ok && os.Geteuid() == 0 {
		os.Chown(path, int(owner.Uid), int(owner.Gid))
	}
}
