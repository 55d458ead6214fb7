package floor

import (
	"testing"

	"github.com/kgen-go/kgen/internal/testing/workload"
)

// Walk must end at the last byte of every message that the generated code
// encodes. Otherwise, it would skip some of the lengths.
func TestWalk(t *testing.T) {
	cases, err := workload.Cases()
	if err != nil {
		t.Fatal(err)
	}

	for _, c := range cases {
		walk := Walk(c)
		if c.Small || c.Version != c.Versions[0] {
			if walk != nil {
				t.Errorf("%v: Walk must return nil", c)
			}
			continue
		}

		if walk == nil {
			t.Errorf("%v: Walk returns nil", c)
			continue
		}
		if got := walk(c.Wire); got != len(c.Wire) {
			t.Errorf("%v: Walk ends after %d of %d bytes", c, got, len(c.Wire))
		}
	}
}
