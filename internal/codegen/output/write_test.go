package output

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestWrite(t *testing.T) {
	crlf := strings.ReplaceAll(generated("// same\n"), "\n", "\r\n")
	dir := writeTree(t, map[string]string{
		"changed.go": generated("// old"),
		"same.go":    generated("// same\n"),
		"crlf.go":    crlf,
		"stale.go":   generated(""),
		"hand.go":    "package p\n",
		// Staging directories of killed runs, and files and directories with similar
		// names.
		".kgen-123.tmp/new.go": "half a fi",
		".kgen-124.tmp/new.go": "half a fi",
		".kgen-notes.tmp":      "mine",
		"kgen-123.tmp/new.go":  "mine",
		".kgen-7.tmp":          "mine",
	})
	if err := os.Chmod(filepath.Join(dir, "changed.go"), 0o666); err != nil {
		t.Fatal(err)
	}

	plan := compare(t, dir,
		File{"changed.go", []byte(generated("// new"))},
		File{"same.go", []byte(generated("// same\n"))},
		File{"crlf.go", []byte(generated("// same\n"))},
		File{"new.go", []byte(generated("// new"))},
	)
	if err := plan.write(t.Context()); err != nil {
		t.Fatal(err)
	}

	want := map[string]string{
		"changed.go":          generated("// new"),
		"same.go":             generated("// same\n"),
		"crlf.go":             crlf,
		"new.go":              generated("// new"),
		"hand.go":             "package p\n",
		".kgen-notes.tmp":     "mine",
		"kgen-123.tmp/new.go": "mine",
		".kgen-7.tmp":         "mine",
	}
	if d := cmp.Diff(want, readTree(t, dir)); d != "" {
		t.Errorf("files (-want +got):\n%s", d)
	}

	for _, name := range []string{"same.go", "crlf.go", "hand.go"} {
		if info := stat(t, dir, name); !info.ModTime().Equal(longAgo) {
			t.Errorf("%s was written again", name)
		}
	}
	if mode := stat(t, dir, "changed.go").Mode().Perm(); mode != 0o666 {
		t.Errorf("changed.go has mode %o, want 666 as before", mode)
	}
	if mode := stat(t, dir, "new.go").Mode().Perm(); runtime.GOOS != "windows" &&
		(mode&^0o644 != 0 || mode&0o600 != 0o600) {
		t.Errorf("new.go has mode %o, want 644 without the bits of the umask", mode)
	}
}

func stat(t *testing.T, dir, name string) os.FileInfo {
	t.Helper()
	info, err := os.Lstat(filepath.Join(dir, name))
	if err != nil {
		t.Fatal(err)
	}
	return info
}

func TestWriteCreatesDirectories(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "a", "b")
	files := []File{{"a.go", []byte(generated(""))}}
	if err := compare(t, dir, files...).write(t.Context()); err != nil {
		t.Fatal(err)
	}

	if d := cmp.Diff(map[string]string{"a.go": generated("")}, readTree(t, dir)); d != "" {
		t.Errorf("files (-want +got):\n%s", d)
	}
	if !compare(t, dir, files...).UpToDate() {
		t.Error("UpToDate returns false after Write")
	}
}

// TestWriteFailure: if the second of three renames fails, the first file must
// have the new content, the third one the old content, and no file must have
// been removed.
func TestWriteFailure(t *testing.T) {
	dir := writeTree(t, map[string]string{
		"a.go":     generated("// old"),
		"c.go":     generated("// old"),
		"stale.go": generated(""),
	})
	content := []byte(generated("// new"))
	plan := compare(t, dir, File{"a.go", content}, File{"b.go", content}, File{"c.go", content})

	// Create a directory with the name of a file after the comparison.
	if err := os.MkdirAll(filepath.Join(dir, "b.go", "sub"), 0o755); err != nil {
		t.Fatal(err)
	}

	err := plan.write(t.Context())

	var cause syscall.Errno
	if !errors.As(err, &cause) || !strings.Contains(err.Error(), "b.go") || strings.Contains(err.Error(), ".kgen-") {
		t.Errorf("got error %v, want one that contains b.go but no temporary file", err)
	}
	want := map[string]string{
		"a.go":     generated("// new"),
		"c.go":     generated("// old"),
		"stale.go": generated(""),
	}
	if d := cmp.Diff(want, readTree(t, dir)); d != "" {
		t.Errorf("files (-want +got):\n%s", d)
	}
}

// TestWriteFailsAtTheEnd: the error must contain the path of a stale file that
// cannot be removed, and of a new file that cannot be created.
func TestWriteFailsAtTheEnd(t *testing.T) {
	dir := writeTree(t, map[string]string{"stale.go": generated("")})
	plan := compare(t, dir)
	if err := os.Remove(filepath.Join(dir, "stale.go")); err != nil {
		t.Fatal(err)
	}
	if err := os.MkdirAll(filepath.Join(dir, "stale.go", "sub"), 0o755); err != nil {
		t.Fatal(err)
	}

	if err := plan.write(t.Context()); err == nil || !strings.Contains(err.Error(), filepath.Join(dir, "stale.go")) {
		t.Errorf("got error %v, want one with the path of stale.go", err)
	}

	plan = compare(t, dir, File{"nowhere/a.go", []byte(generated(""))})
	_, cause := os.Open(filepath.Join(dir, "nowhere", "a.go"))
	want := "cannot write " + filepath.Join(dir, "nowhere", "a.go") + ": " + errors.Unwrap(cause).Error() +
		"; nothing in that directory was changed"
	if err := plan.write(t.Context()); err == nil || err.Error() != want {
		t.Errorf("got error %v, want %s", err, want)
	}
}

// TestWriteFlushes: if the disk fails while the last file is flushed, no file
// must have been replaced, and no temporary file must remain.
func TestWriteFlushes(t *testing.T) {
	old := map[string]string{
		"0.go":     generated("// new"),
		"a.go":     generated("// old"),
		"stale.go": generated(""),
	}
	dir := writeTree(t, old)
	content := []byte(generated("// new"))
	plan := compare(t, dir, File{"0.go", content}, File{"a.go", content}, File{"b.go", content}, File{"c.go", content})

	var flushed []string
	failure := errors.New("the disk fails")
	t.Cleanup(func() { flush = (*os.File).Sync })
	flush = func(f *os.File) error {
		if info, err := f.Stat(); err != nil || info.Size() != int64(len(content)) {
			t.Errorf("%s was flushed before its content was written (error %v)", f.Name(), err)
		}
		if flushed = append(flushed, filepath.Base(f.Name())); len(flushed) == 3 {
			return &fs.PathError{Op: "sync", Path: f.Name(), Err: failure}
		}
		return nil
	}

	want := "cannot write " + filepath.Join(dir, "c.go") + ": the disk fails; nothing in that directory was changed"
	if err := plan.write(t.Context()); !errors.Is(err, failure) || err.Error() != want {
		t.Errorf("got error %v, want %s", err, want)
	}

	if want := []string{"a.go", "b.go", "c.go"}; !slices.Equal(flushed, want) {
		t.Errorf("flushed files %v, want %v", flushed, want)
	}
	if d := cmp.Diff(old, readTree(t, dir)); d != "" {
		t.Errorf("files (-want +got):\n%s", d)
	}
}

// TestWriteKeepsPermissions: Plan.write must return an error if it cannot set the
// permissions of a file. Here, this is because the file was removed.
func TestWriteKeepsPermissions(t *testing.T) {
	dir := writeTree(t, map[string]string{"a.go": generated("// old")})
	plan := compare(t, dir, File{"a.go", []byte(generated("// new"))})
	t.Cleanup(func() { flush = (*os.File).Sync })
	flush = func(f *os.File) error { return errors.Join(f.Close(), os.Remove(f.Name())) }

	if err := plan.write(t.Context()); !errors.Is(err, fs.ErrNotExist) ||
		!strings.HasSuffix(err.Error(), "; nothing in that directory was changed") {
		t.Errorf("got error %v, want %v and that nothing was changed", err, fs.ErrNotExist)
	}
}
