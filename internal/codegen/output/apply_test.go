package output

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// contents returns n generated files that all end with body.
func contents(n int, body string) []File {
	files := make([]File, n)
	for i := range files {
		files[i] = File{fmt.Sprintf("f%03d.go", i), []byte(generated("// " + body))}
	}
	return files
}

// TestApplyAtOnce writes two packages to the same folder, many times at once.
// All calls must succeed, and the folder must then contain one of the packages.
func TestApplyAtOnce(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "out")
	var wg sync.WaitGroup
	for i := range 16 {
		wg.Add(1)
		go func() {
			defer wg.Done()
			if _, err := Apply(t.Context(), dir, contents(40, fmt.Sprint("run ", i%2)), nil); err != nil {
				t.Error(err)
			}
		}()
	}
	wg.Wait()
	files := readTree(t, dir)
	if len(files) != 40 {
		t.Errorf("got %d files, want 40", len(files))
	}
	for name, content := range files {
		if content != files["f000.go"] {
			t.Errorf("f000.go and %s belong to different packages", name)
		}
	}
}

// TestApplyEnded: if the context ends before files are replaced, Apply must not
// change anything and must return the cause.
func TestApplyEnded(t *testing.T) {
	before := map[string]string{"f000.go": generated("// old"), "stale.go": generated("")}
	dir := writeTree(t, before)
	ctx, cancel := context.WithCancelCause(t.Context())
	stopped := errors.New("told to stop")
	cancel(stopped)
	_, err := Apply(ctx, dir, contents(3, "new"), nil)
	if !errors.Is(err, stopped) || !strings.Contains(err.Error(), "nothing in "+dir+" was changed") {
		t.Errorf("got error %v, want the cause and that nothing was changed", err)
	}
	if d := cmp.Diff(before, readTree(t, dir)); d != "" {
		t.Errorf("files (-before +after):\n%s", d)
	}
	if entries, err := os.ReadDir(dir); err != nil || len(entries) != 2 {
		t.Errorf("the folder has %d entries, want 2 (error %v)", len(entries), err)
	}
}

// TestApplyRefuses: Apply must return an error if it cannot write the files. If
// the files themselves are the reason, it must not create the folder.
func TestApplyRefuses(t *testing.T) {
	dir := writeTree(t, map[string]string{"file": "", "hand/f000.go": "package p\n"})
	twice := append(contents(1, "new"), contents(1, "new")...)
	for want, test := range map[string]struct {
		dir   string
		files []File
	}{
		"two messages or templates generate the same file": {filepath.Join(dir, "new"), twice},
		syscall.ENOTDIR.Error():                            {filepath.Join(dir, "file", "sub"), contents(1, "new")},
		"was not made by kgen":                             {filepath.Join(dir, "hand"), contents(1, "new")},
	} {
		if plan, err := Apply(t.Context(), test.dir, test.files, nil); plan != nil || err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got error %v, want %q", err, want)
		}
	}
	if _, err := os.Stat(filepath.Join(dir, "new")); !os.IsNotExist(err) {
		t.Errorf("Apply created the folder (error %v)", err)
	}
	// Create a file with the name of the folder after the comparison.
	plan := compare(t, filepath.Join(dir, "late"), contents(1, "new")...)
	if err := os.WriteFile(filepath.Join(dir, "late"), nil, 0o644); err != nil {
		t.Fatal(err)
	}
	if err := plan.write(t.Context()); err == nil || !strings.Contains(err.Error(), syscall.ENOTDIR.Error()) {
		t.Errorf("got error %v, want %q", err, syscall.ENOTDIR)
	}
}

func TestApplyKeepsStale(t *testing.T) {
	dir := writeTree(t, map[string]string{"stale.go": generated("")})
	for _, keep := range []bool{true, false} {
		adjust := (*Plan).KeepStale
		if !keep {
			adjust = nil
		}
		if _, err := Apply(t.Context(), dir, contents(1, "new"), adjust); err != nil {
			t.Fatal(err)
		}
		if _, err := os.Stat(filepath.Join(dir, "stale.go")); (err == nil) != keep {
			t.Errorf("keepStale %v: stale file exists: %v", keep, err == nil)
		}
	}
}

// TestApplyUpToDate: Apply must not write to a folder that is up to date,
// because the folder may be read-only.
func TestApplyUpToDate(t *testing.T) {
	dir := writeTree(t, map[string]string{"f000.go": generated("// same")})
	if err := os.Chtimes(dir, longAgo, longAgo); err != nil {
		t.Fatal(err)
	}
	if _, err := Apply(t.Context(), dir, contents(1, "same"), nil); err != nil {
		t.Fatal(err)
	}
	if info := stat(t, dir, "."); !info.ModTime().Equal(longAgo) {
		t.Error("Apply has changed the folder")
	}
}
