package pull

import (
	"fmt"
	"testing"
)

// message returns a schema whose versions and name can change without a textual conflict.
func message(versions, name string) string {
	return fmt.Sprintf("{\"validVersions\": %q,\n// \"validVersions\": \"0-99\"\n\"name\": %q}\n", versions, name)
}

func TestMalformedCopyCannotHideAClash(t *testing.T) {
	repository := publish(t, files{"A.json": message("0", "a")}, files{"A.json": message("0-1", "a")})
	dir := edited(t, repository, files{"A.json": message("0-1", "mine") + ","})
	before := read(t, dir)

	err := pull(dir, Origin{Revision: "v2"})

	wantError(t, err, "kgen lint")
	wantFiles(t, dir, before)
}

func TestVersionsAddedByBoth(t *testing.T) {
	for name, tt := range map[string]struct{ base, ours, theirs, want string }{
		"same":         {"0-3", "0-4", "0-4", "4"},
		"userAhead":    {"0-3", "0-100", "0-5", "4-5"},
		"userBehind":   {"0-3", "0-4", "2-6", "4"},
		"onlyUser":     {"0-3", "0-4", "1-3", "none"},
		"onlyUpstream": {"0-3", "0-3", "0-4", "none"},
		"downgrade":    {"0-3", "0-4", "0-2", "none"},
		"revived":      {"none", "0", "0", "0"},
		"invalid":      {"many", "0-4", "0-4", "none"},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := addedByBoth(message(tt.base, "a"), message(tt.ours, "b"), message(tt.theirs, "c"))

			check(t, err)
			if got.String() != tt.want {
				t.Errorf("got %s, want %s", got, tt.want)
			}
		})
	}
}
