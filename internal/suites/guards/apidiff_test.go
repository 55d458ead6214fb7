package guards

import (
	"os"
	"strings"
	"testing"
)

// The stand-in for apidiff takes the API from a file with one line for each name.
const listedAPIDiff = `#!/bin/sh
case $2 in
-w) cp api "$3" ;;
-incompatible) grep -vxF -f api "$3" | sed 's/.*/- &: removed/' ;;
esac
`

func TestAPIDiffWantsAnUpgradeStepForEachBreak(t *testing.T) {
	needOnUnix(t, "git")
	script, err := os.ReadFile("../../tools/release/apidiff.sh")
	if err != nil {
		t.Fatal(err)
	}
	files := map[string]string{
		"bin/apidiff":                            listedAPIDiff,
		"kgen/internal/tools/release/apidiff.sh": string(script),
		"kgen/go.mod":                            "module example.com/kgen\n",
		"kgen/docs/upgrading.md":                 "Serve is new.\n",
		"kgen/api":                               "./kapi.Dial\n./kapi.(*Server).Serve\n./examples/proxy.New\n./examples/fakebroker.New\n",
	}
	const setUp = `cd kgen; git init -q; exec 2>&1
commit() { git add -A; git -c user.name=test -c user.email=test@example.com commit -q --allow-empty -m change; }
remove() { grep -vF "$1" api >rest; mv rest api; commit; }
commit
`

	for _, c := range []struct {
		name, history string
		want          string
		fails         bool
	}{
		{"no_tag", "remove Serve", "no earlier release", false},
		{"no_break", "git tag v0.1.0; commit", "every incompatible change since v0.1.0", false},
		{"break", "git tag v0.1.0; remove Serve", "- ./kapi.(*Server).Serve: removed", true},
		{"break_with_step", "git tag v0.1.0; echo 'Replace `Server.Serve`.' >>docs/upgrading.md; remove Serve", "since v0.1.0", false},
		{"step_for_longer_name", "git tag v0.1.0; echo 'Replace Dialer.' >>docs/upgrading.md; remove Dial", "kapi.Dial: removed", true},
		{"new_tag", "git tag v0.1.0; remove Serve; git tag v0.2.0", "programs that use v0.1.0", true},
		{"last_tag", "git tag v0.9.0; remove Serve; git tag v0.10.0; git tag v0.11.0-rc1; commit", "since v0.10.0", false},
		{"example", "git tag v0.1.0; remove proxy", "since v0.1.0", false},
		{"fake_broker", "git tag v0.1.0; remove fakebroker", "fakebroker.New: removed", true},
		{"shallow_clone", "git tag v0.1.0; remove Serve; git rev-parse HEAD >.git/shallow", "git fetch --unshallow", true},
	} {
		t.Run(c.name, func(t *testing.T) {
			out, err := runBesideCheckout(t, files, setUp+c.history+"\nmake apidiff APIDIFF=apidiff")

			if (err != nil) != c.fails || !strings.Contains(out, c.want) {
				t.Errorf("error %v, output:\n%s\nwant failure %v, and %q", err, out, c.fails, c.want)
			}
		})
	}
}
