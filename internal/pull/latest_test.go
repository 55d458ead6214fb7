package pull

import (
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/gotool/git"
)

func TestLatest(t *testing.T) {
	remote := git.Remote{Tags: map[string]string{}, Branches: map[string]string{"1.2.0": "a", "1.10": "a"}}
	for tag := range strings.FieldsSeq("1.9.0 v1.10.0 1.10.0-rc1 1.10.0-fork.1 1.10.0-rc1-fork 2.0.0-RC2 2.0.0-beta.1 2.0.0-alpha show") {
		remote.Tags[tag] = "a"
	}

	const refused = ""
	for name, tt := range map[string]struct{ from, current, want string }{
		"firstPull":         {"", "", "v1.10.0"},
		"earlierRelease":    {"here", "1.9.0", "v1.10.0"},
		"fullRef":           {"here", "refs/tags/1.9.0", "v1.10.0"},
		"itsCandidate":      {"here", "1.10.0-rc1", "v1.10.0"},
		"deletedCandidate":  {"here", "1.10.0-rc0", "v1.10.0"},
		"laterCandidate":    {"here", "2.0.0-RC2", "2.0.0-RC2"},
		"laterBeta":         {"here", "2.0.0-beta.1", "2.0.0-beta.1"},
		"laterAlpha":        {"here", "2.0.0-alpha", "2.0.0-alpha"},
		"otherRepository":   {"there", "8.0.0", "v1.10.0"},
		"deletedRelease":    {"here", "8.0.0", refused},
		"fork":              {"here", "1.10.0-fork.1", refused},
		"forkOfCandidate":   {"here", "1.10.0-rc1-fork", refused},
		"branch":            {"here", "1.10", refused},
		"branchLikeRelease": {"here", "1.2.0", refused},
	} {
		t.Run(name, func(t *testing.T) {
			got, _, err := resolveLatest(remote, "here", Origin{From: tt.from, Revision: tt.current})

			if got != tt.want || (err != nil) != (tt.want == refused) {
				t.Errorf("got %q, %v; want %q", got, err, tt.want)
			}
		})
	}
}
