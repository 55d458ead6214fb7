package pull

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/diskfault"
	"github.com/kgen-go/kgen/internal/testing/gitrepo"
)

func TestApplyWhenChmodFails(t *testing.T) {
	tests := []struct {
		name    string
		chmod   syscall.Errno
		wantErr error
		want    string
	}{
		{"the file system refuses", syscall.EPERM, nil, theirText},
		{"the disk fails", syscall.EIO, syscall.EIO, baseText},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			path := t.TempDir()
			check(t, os.WriteFile(filepath.Join(path, "A.json"), []byte(baseText), 0o600))
			dir, err := readDirectory(path)
			check(t, err)
			p := &plan{
				dir:      dir,
				upstream: &snapshot{record: dir.record, texts: files{"A.json": theirText}},
				result:   Result{Changed: []string{"A.json"}},
			}

			err = diskfault.Faults{Chmod: test.chmod}.Run(t, func() error { return p.apply(t.Context()) })

			if !errors.Is(err, test.wantErr) {
				t.Errorf("apply = %v, want %v", err, test.wantErr)
			}
			wantFiles(t, path, files{"A.json": test.want})
			info, err := os.Stat(filepath.Join(path, "A.json"))
			check(t, err)
			if info.Mode() != 0o600 {
				t.Errorf("mode %o, want 600 as before", info.Mode())
			}
		})
	}
}

func TestErrorAboutSavedFileEscapesDirectory(t *testing.T) {
	dir := &directory{path: filepath.Join(t.TempDir(), "a\nb"), texts: files{"A.json": baseText}}

	wantError(t, dir.checkUnchanged(), `a\nb has changed`)
}

func TestPullWithoutFsync(t *testing.T) {
	repository, dir := publish(t, files{"A.json": baseText}), t.TempDir()
	var major, minor int
	_, err := fmt.Sscanf(gitrepo.Git(t, repository, "version"), "git version %d.%d", &major, &minor)
	check(t, err)
	if major == 2 && minor < 36 {
		t.Skip("needs git 2.36, for core.fsync")
	}

	err = diskfault.Faults{Sync: syscall.EINVAL}.Run(t, func() error { return pull(dir, at(repository, "v1")) })

	check(t, err)
	if got := read(t, dir)["A.json"]; got != baseText {
		t.Errorf("A.json has %q, want %q", got, baseText)
	}
}
