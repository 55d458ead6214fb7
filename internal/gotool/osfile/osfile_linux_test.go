package osfile

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/diskfault"
)

func TestRestorePerm(t *testing.T) {
	const old = 0o664
	tests := []struct {
		name          string
		chmod         syscall.Errno
		created, want fs.FileMode
		fails         bool
	}{
		{name: "chmod works", created: 0o644, want: old},
		{name: "another user owns the mount", chmod: syscall.EPERM, created: 0o644, want: 0o644},
		{name: "the server denies access", chmod: syscall.EACCES, created: old, want: old},
		{name: "not supported", chmod: syscall.EOPNOTSUPP, created: old, want: old},
		{name: "not implemented", chmod: syscall.ENOSYS, created: old, want: old},
		{name: "invalid on this mount", chmod: syscall.EINVAL, created: old, want: old},
		{name: "the mount forces wider permissions", chmod: syscall.EPERM, created: 0o666, want: 0o666, fails: true},
		{name: "the disk fails", chmod: syscall.EIO, created: old, want: old, fails: true},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "file")
			if err := errors.Join(os.WriteFile(path, nil, 0o600), os.Chmod(path, test.created)); err != nil {
				t.Fatal(err)
			}

			err := diskfault.Faults{Chmod: test.chmod}.Run(t, func() error { return RestorePerm(path, old) })

			if (err != nil) != test.fails || (test.fails && !errors.Is(err, test.chmod)) {
				t.Errorf("RestorePerm = %v, want failure = %t", err, test.fails)
			}
			info, err := os.Stat(path)
			if err != nil {
				t.Fatal(err)
			}
			if info.Mode() != test.want {
				t.Errorf("the file has mode %o, want %o", info.Mode(), test.want)
			}
		})
	}
}
