package pull

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/google/go-cmp/cmp"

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

func TestStagingWhereNewFilesAreWider(t *testing.T) {
	const mountMode = 0o775
	modes := map[string]fs.FileMode{recordName: 0o644, "ReadOnly.json": 0o555, "Same.json": mountMode}
	dir := &directory{modes: modes, texts: files{recordName: "", "ReadOnly.json": baseText, "Same.json": baseText}}
	steps := []step{{name: recordName}, {name: "New.json"}, {name: "Same.json"}, {name: "ReadOnly.json"}, {name: recordName}}

	tests := []struct {
		name    string
		chmod   syscall.Errno
		want    []string
		wantErr error
	}{
		{name: "chmod works"},
		{name: "chmod is refused", chmod: syscall.EPERM, want: []string{"ReadOnly.json", recordName}},
		{name: "chmod is unsupported", chmod: syscall.EOPNOTSUPP, want: []string{"ReadOnly.json", recordName}},
		{name: "the disk fails", chmod: syscall.EIO, wantErr: syscall.EIO},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			// A file that already exists keeps its mode when it is written, as if the mount had chosen it.
			staging := t.TempDir()
			for i := range steps {
				check(t, os.WriteFile(stagedPath(staging, i), nil, 0o600))
				check(t, os.Chmod(stagedPath(staging, i), mountMode))
			}

			var widened []string
			err := diskfault.Faults{Chmod: test.chmod}.Run(t, func() (err error) {
				widened, err = dir.stageAll(steps, staging)
				return err
			})

			if !errors.Is(err, test.wantErr) {
				t.Errorf("stageAll returned the error %v, want %v", err, test.wantErr)
			}
			if diff := cmp.Diff(test.want, widened); diff != "" {
				t.Errorf("widened files (-want +got):\n%s", diff)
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
