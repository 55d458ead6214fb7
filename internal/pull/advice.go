package pull

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/gotool/git"
)

// shortHash matches an abbreviated commit. Git accepts four digits or more.
var shortHash = regexp.MustCompile(`^[0-9a-f]{4,39}$`)

// withAdvice adds what to type instead to the error for a revision that the remote does not list.
func withAdvice(err error, revision string, remote git.Remote, recordedCommit string) error {
	if remote.IsTag(revision) || remote.IsBranch(revision) {
		return err
	}

	for _, tag := range []string{"v" + revision, strings.TrimPrefix(revision, "v")} {
		if remote.IsTag(tag) {
			return fmt.Errorf("%w\nwrite %s in place of %s", err, tag, revision)
		}
	}
	if !shortHash.MatchString(revision) {
		return err
	}

	const reason = "git cannot fetch an abbreviated hash"
	known := slices.Concat([]string{recordedCommit}, slices.Sorted(maps.Values(remote.Tags)), slices.Sorted(maps.Values(remote.Branches)))
	for _, commit := range known {
		if strings.HasPrefix(commit, revision) {
			return fmt.Errorf("%w\n%s; write %s in place of %s", err, reason, commit, revision)
		}
	}
	return fmt.Errorf("%w\n%s; write the full hash, which git rev-parse %s prints in a clone", err, reason, revision)
}
