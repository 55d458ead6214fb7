package recipe

import (
	"runtime"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// A team may generate a package on one system, and check it on another.
func TestWithoutOutsidePaths(t *testing.T) {
	r := &Recipe{Dir: t.TempDir()}
	inside := "own"
	if runtime.GOOS != "windows" { // where no name with a colon is inside a directory
		inside += ",embedded:headers,main:schemas"
	}

	got := r.withoutOutsidePaths("/opt/kafka.jar,C:/libs/kafka.jar," + inside)

	if d := cmp.Diff(inside, got); d != "" {
		t.Errorf("paths (-want +got):\n%s", d)
	}
}
