package recipe

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

// A team may generate a package on one system, and check it on another.
func TestWithoutOutsidePaths(t *testing.T) {
	r := &Recipe{Dir: t.TempDir()}

	got := r.withoutOutsidePaths("/opt/kafka.jar,C:/libs/kafka.jar,embedded:headers,main:schemas,own")

	if d := cmp.Diff("embedded:headers,main:schemas,own", got); d != "" {
		t.Errorf("paths (-want +got):\n%s", d)
	}
}
