package pull

// This file gives the revision "latest" its meaning: of 3.9.1, v3.10.0 and 4.0.0-rc1, it is v3.10.0.

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/kgen-go/kgen/internal/gotool/git"
)

const latestRevision = "latest"

// versionTag matches a release, or a candidate that precedes it. It matches neither Kafka's
// branches, such as 4.1, nor other suffixes, because 1.1.0-fork.1 may well follow 1.1.0.
var versionTag = regexp.MustCompile(`^v?(\d+(?:\.\d+){2,})(?i:-(?:rc|alpha|beta)(?:[.-]?\d+)?)?$`)

// resolveLatest returns the highest release of the remote, whose address is from. If the old
// revision is a later candidate there, it returns that instead, and the release as skipped.
func resolveLatest(remote git.Remote, from string, old Origin) (revision, skipped string, err error) {
	releases := slices.DeleteFunc(slices.Sorted(maps.Keys(remote.Tags)), func(tag string) bool { return !isRelease(tag) })
	if len(releases) == 0 {
		return "", "", fmt.Errorf("no tag of %s looks like 1.2.3 or v1.2.3; name a tag or a branch", from)
	}
	latest := slices.MaxFunc(releases, compareVersions)

	current := git.TagName(old.Revision)
	mayBeAhead := fmt.Errorf("the schemas are from %s, which may be ahead of the latest release; "+
		"to move anyway, write %s in place of latest", current, latest)

	switch {
	case current == "":
		return latest, "", nil
	case !versionTag.MatchString(current) || remote.IsBranch(current):
		return "", "", mayBeAhead
	case compareVersions(current, latest) <= 0:
		return latest, "", nil
	case remote.IsTag(current):
		return current, latest, nil
	case from != old.From: // each repository has its own numbers
		return latest, "", nil
	default: // the higher tag has been deleted
		return "", "", mayBeAhead
	}
}

func isRelease(tag string) bool { return versionTag.MatchString(tag) && !strings.Contains(tag, "-") }

// compareVersions orders two matches of versionTag by their numbers alone.
func compareVersions(a, b string) int { return slices.Compare(numbers(a), numbers(b)) }

func numbers(tag string) []int {
	var list []int
	for part := range strings.SplitSeq(versionTag.FindStringSubmatch(tag)[1], ".") {
		n, _ := strconv.Atoi(part) // on overflow, n is the highest value
		list = append(list, n)
	}
	return list
}
