//go:build unix

package output

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

// TestModes: the umask must apply to new files and directories, but not to files
// that already exist.
func TestModes(t *testing.T) {
	for umask, want := range map[int]struct{ directory, file os.FileMode }{
		0:     {0o755, 0o644},
		0o077: {0o700, 0o600},
	} {
		dir := writeTree(t, map[string]string{"changed.go": generated("// old")})
		if err := os.Chmod(filepath.Join(dir, "changed.go"), 0o646); err != nil {
			t.Fatal(err)
		}

		before := syscall.Umask(umask)
		_, err := Apply(t.Context(), dir, []File{
			{"changed.go", []byte(generated(""))},
			{"new.go", []byte(generated(""))},
		}, nil)
		_, errApply := Apply(t.Context(), filepath.Join(dir, "applied"), nil, nil)
		errWrite := compare(t, filepath.Join(dir, "written"), contents(1, "new")...).write(t.Context())
		syscall.Umask(before)
		if err != nil || errApply != nil || errWrite != nil {
			t.Fatal(err, errApply, errWrite)
		}

		for name, mode := range map[string]os.FileMode{
			"changed.go": 0o646,
			"new.go":     want.file,
			"applied":    want.directory,
			"written":    want.directory,
		} {
			if got := stat(t, dir, name).Mode().Perm(); got != mode {
				t.Errorf("umask %o: %s has mode %o, want %o", umask, name, got, mode)
			}
		}
	}
}

// TestNoMoreFiles: if the process cannot open more files, all functions must
// return the error, and must not change anything.
func TestNoMoreFiles(t *testing.T) {
	dir := writeTree(t, map[string]string{"f000.go": generated("// old")})
	plan, upToDate := compare(t, dir, contents(1, "new")...), compare(t, dir, contents(1, "old")...)

	var limit syscall.Rlimit
	if err := syscall.Getrlimit(syscall.RLIMIT_NOFILE, &limit); err != nil {
		t.Fatal(err)
	}
	none := limit
	none.Cur = 0
	if err := syscall.Setrlimit(syscall.RLIMIT_NOFILE, &none); err != nil {
		t.Fatal(err)
	}

	_, errApply := Apply(t.Context(), dir, contents(1, "new"), nil)
	_, errCompare := Compare(dir, nil)
	_, errFile := compareFile(filepath.Join(dir, "f000.go"), contents(1, "new")[0])
	errWrite, errClear := plan.write(t.Context()), upToDate.write(t.Context())

	if err := syscall.Setrlimit(syscall.RLIMIT_NOFILE, &limit); err != nil {
		t.Fatal(err)
	}

	for function, err := range map[string]error{
		"Apply":                 errApply,
		"Compare":               errCompare,
		"compareFile":           errFile,
		"Write":                 errWrite,
		"Write without changes": errClear,
	} {
		if !errors.Is(err, syscall.EMFILE) {
			t.Errorf("%s: got error %v, want %v", function, err, syscall.EMFILE)
		}
	}
	if got := readTree(t, dir)["f000.go"]; got != generated("// old") {
		t.Errorf("the file has changed to %q", got)
	}
}

// TestLongDirectory: the functions must return an error if the path of the directory
// is so long that no file in it can have a valid path.
func TestLongDirectory(t *testing.T) {
	plan := compare(t, t.TempDir(), contents(1, "new")...)
	dir := t.TempDir()
	for _, name := range []string{strings.Repeat("d", 200), "d"} {
		for os.Mkdir(filepath.Join(dir, name), 0o755) == nil {
			dir = filepath.Join(dir, name)
		}
	}
	t.Chdir(dir)
	if err := os.WriteFile("stale.go", []byte(generated("")), 0o644); err != nil {
		t.Fatal(err)
	}

	if _, err := Compare(dir, nil); !errors.Is(err, syscall.ENAMETOOLONG) {
		t.Errorf("Compare: error %v", err)
	}

	plan.Dir = dir
	want := "cannot write to directory " + dir + ": file name too long"
	if err := plan.write(t.Context()); err == nil || err.Error() != want {
		t.Errorf("Write: error %v\nwant %s", err, want)
	}
}
