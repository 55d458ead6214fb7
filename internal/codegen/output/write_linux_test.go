package output

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/testing/diskfault"
)

func TestWriteOnLimitedFileSystem(t *testing.T) {
	before := map[string]string{"changed.go": generated("// old"), "stale.go": generated("")}
	after := map[string]string{"changed.go": generated("// new"), "new.go": generated("// new")}
	tests := []struct {
		name    string
		faults  diskfault.Faults
		wantErr error
	}{
		{"chmod is refused", diskfault.Faults{Chmod: syscall.EPERM}, nil},
		{"fsync is invalid", diskfault.Faults{Sync: syscall.EINVAL}, nil},
		{"fsync fails as on some volumes of macOS", diskfault.Faults{Sync: syscall.ENOTTY}, nil},
		{"both are unsupported", diskfault.Faults{Chmod: syscall.EOPNOTSUPP, Sync: syscall.ENOSYS}, nil},
		{"the disk fails in chmod", diskfault.Faults{Chmod: syscall.EIO}, syscall.EIO},
		{"the disk fails in fsync", diskfault.Faults{Sync: syscall.EIO}, syscall.EIO},
		{"the server denies a delayed write", diskfault.Faults{Sync: syscall.EACCES}, syscall.EACCES},
		{"only close reports a full disk", diskfault.Faults{Sync: syscall.EINVAL, Close: syscall.ENOSPC}, syscall.ENOSPC},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			dir := writeTree(t, before)
			if err := os.Chmod(filepath.Join(dir, "changed.go"), 0o600); err != nil {
				t.Fatal(err)
			}
			content := []byte(generated("// new"))
			plan := compare(t, dir, File{"changed.go", content}, File{"new.go", content})

			err := test.faults.Run(t, func() error { return plan.write(t.Context()) })

			if !errors.Is(err, test.wantErr) {
				t.Errorf("write = %v, want %v", err, test.wantErr)
			}
			want := after
			if test.wantErr != nil {
				want = before
			}
			if d := cmp.Diff(want, readTree(t, dir)); d != "" {
				t.Errorf("files (-want +got):\n%s", d)
			}
			if mode := stat(t, dir, "changed.go").Mode(); mode != 0o600 {
				t.Errorf("changed.go has mode %o, want 600 as before", mode)
			}
		})
	}
}

func TestWriteErrorsEscapeDirectory(t *testing.T) {
	canceled, cancel := context.WithCancel(t.Context())
	cancel()
	tests := map[string]func(*testing.T, *Plan) error{
		"canceled": func(_ *testing.T, p *Plan) error { return p.write(canceled) },
		"failing disk": func(t *testing.T, p *Plan) error {
			return diskfault.Faults{Sync: syscall.EIO}.Run(t, func() error { return p.write(t.Context()) })
		},
		"directory in the way": func(t *testing.T, p *Plan) error {
			if err := os.MkdirAll(filepath.Join(p.Dir, "a.go", "sub"), 0o755); err != nil {
				t.Fatal(err)
			}
			return p.write(t.Context())
		},
		"link": func(t *testing.T, p *Plan) error {
			p.Changes[0].linked = true
			return p.write(t.Context())
		},
	}
	for name, write := range tests {
		t.Run(name, func(t *testing.T) {
			plan := compare(t, filepath.Join(t.TempDir(), "a\nb"), File{"a.go", []byte(generated(""))})

			err := write(t, plan)

			if err == nil || !strings.Contains(err.Error(), `a\nb`) {
				t.Errorf("write = %q, want an error with the escaped directory", err)
			}
		})
	}
}
