package vet

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/diskfault"
)

func TestFixKeepsOwner(t *testing.T) {
	const uid, gid = 1234, 5678
	path := filepath.Join(t.TempDir(), "p.go")
	if err := os.WriteFile(path, []byte("old"), 0o666); err != nil {
		t.Fatal(err)
	}
	if err := os.Chown(path, uid, gid); err != nil {
		t.Skip("needs permission to give a file away:", err)
	}

	if err := rewriteFile(path, []byte("old"), []byte("new")); err != nil {
		t.Fatal(err)
	}

	var stat syscall.Stat_t
	if err := syscall.Stat(path, &stat); err != nil {
		t.Fatal(err)
	}
	if stat.Uid != uid || stat.Gid != gid {
		t.Errorf("owner = %d:%d, want %d:%d", stat.Uid, stat.Gid, uid, gid)
	}
}

// A limit on the size of files stops a write halfway, as a full disk does. It applies to the
// whole process, so it is far above the size of the files that go test writes.
func TestFailedFixLeavesFileUnchanged(t *testing.T) {
	const size = 1 << 20
	old, fixed := bytes.Repeat([]byte("o"), size), bytes.Repeat([]byte("f"), size+100)

	for name, limit := range map[string]uint64{"no room for the backup": size - 1, "no room for the fix": size + 50} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			path := filepath.Join(dir, "p.go")
			if err := os.WriteFile(path, old, 0o644); err != nil {
				t.Fatal(err)
			}
			limitFileSize(t, limit)

			if err := rewriteFile(path, old, fixed); !errors.Is(err, syscall.EFBIG) {
				t.Errorf("rewriteFile = %v, want %v", err, syscall.EFBIG)
			}

			if got, _ := os.ReadFile(path); !bytes.Equal(got, old) {
				t.Errorf("the file has changed to %d bytes that start with %.10q", len(got), got)
			}
			if entries, _ := os.ReadDir(dir); len(entries) != 1 {
				t.Errorf("the directory has %v, want only the file", entries)
			}
		})
	}
}

func TestFixOnLimitedFileSystem(t *testing.T) {
	tests := []struct {
		name    string
		faults  diskfault.Faults
		wantErr error
		want    string
	}{
		{"no fsync and no chmod", diskfault.Faults{Sync: syscall.EINVAL, Chmod: syscall.EPERM}, nil, "new"},
		{"the disk fails in fsync", diskfault.Faults{Sync: syscall.EIO}, syscall.EIO, "original"},
		{"only close reports a full disk", diskfault.Faults{Sync: syscall.EINVAL, Close: syscall.ENOSPC}, syscall.ENOSPC, "original"},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			dir := t.TempDir()
			path := filepath.Join(dir, "p.go")
			if err := os.WriteFile(path, []byte("original"), 0o644); err != nil {
				t.Fatal(err)
			}

			err := test.faults.Run(t, func() error { return rewriteFile(path, []byte("original"), []byte("new")) })

			if !errors.Is(err, test.wantErr) {
				t.Errorf("rewriteFile = %v, want %v", err, test.wantErr)
			}
			if got, _ := os.ReadFile(path); string(got) != test.want {
				t.Errorf("the file has %q, want %q", got, test.want)
			}
			if entries, _ := os.ReadDir(dir); len(entries) != 1 {
				t.Errorf("the directory has %v, want only the file", entries)
			}
		})
	}
}

func TestFixErrorEscapesPath(t *testing.T) {
	d := Diagnostic{fix: new(edit)}
	d.Pos.Filename = filepath.Join(t.TempDir(), "a\nb.go")

	_, err := Fix([]Diagnostic{d})

	if want := `a\nb.go: `; err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("Fix = %q, want an error with %s", err, want)
	}
}

func limitFileSize(t *testing.T, size uint64) {
	t.Helper()
	var before syscall.Rlimit
	if err := syscall.Getrlimit(syscall.RLIMIT_FSIZE, &before); err != nil {
		t.Fatal(err)
	}
	if err := syscall.Setrlimit(syscall.RLIMIT_FSIZE, &syscall.Rlimit{Cur: size, Max: before.Max}); err != nil {
		t.Skip("needs permission to limit the size of files:", err)
	}
	t.Cleanup(func() { syscall.Setrlimit(syscall.RLIMIT_FSIZE, &before) })
}
