package output

import (
	"errors"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// limited runs f with a limit for a resource of the process.
func limited(t *testing.T, resource int, limit uint64, f func()) {
	t.Helper()
	var usual syscall.Rlimit
	if err := syscall.Getrlimit(resource, &usual); err != nil {
		t.Fatal(err)
	}
	if err := syscall.Setrlimit(resource, &syscall.Rlimit{Cur: limit, Max: usual.Max}); err != nil {
		t.Fatal(err)
	}

	f()

	if err := syscall.Setrlimit(resource, &usual); err != nil {
		t.Fatal(err)
	}
}

// TestWritePart: a file must not be replaced if the new one could only be
// written in part.
func TestWritePart(t *testing.T) {
	before := map[string]string{"f000.go": generated("// old")}
	dir := writeTree(t, before)
	const maxSize = 4 << 20 // enough for the files that go test itself writes
	plan := compare(t, dir, contents(1, strings.Repeat("new", maxSize))...)
	signal.Ignore(syscall.SIGXFSZ)
	defer signal.Reset(syscall.SIGXFSZ)

	var err error
	limited(t, syscall.RLIMIT_FSIZE, maxSize, func() { err = plan.write(t.Context()) })

	if !errors.Is(err, syscall.EFBIG) || !strings.HasSuffix(err.Error(), "; nothing in that directory was changed") {
		t.Errorf("got error %v, want %v and that nothing was changed", err, syscall.EFBIG)
	}
	if d := cmp.Diff(before, readTree(t, dir)); d != "" {
		t.Errorf("files (-before +after):\n%s", d)
	}
}

// TestLeftoverStays: if a staging directory from a killed run cannot be removed,
// Plan.write must return the error. Here, this is because removing it needs two open
// files.
func TestLeftoverStays(t *testing.T) {
	dir := writeTree(t, map[string]string{".kgen-1.tmp/a.go": ""})
	plan := compare(t, dir)

	next, err := os.Open(dir) // uses the lowest free number
	if err != nil {
		t.Fatal(err)
	}
	free := uint64(next.Fd())
	next.Close()

	limited(t, syscall.RLIMIT_NOFILE, free+1, func() { err = plan.write(t.Context()) })

	if !errors.Is(err, syscall.EMFILE) {
		t.Errorf("got error %v, want %v", err, syscall.EMFILE)
	}
}
