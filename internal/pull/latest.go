package pull

// This file gives the revision "latest" its meaning: of 3.9.1, v3.10.0 and 4.0.0-rc1, it is v3.10.0.

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/kgen-go/kgen/internal/gotool/git"
)

// versionTag matches a release or, with a suffix, a candidate. It does not match Kafka's branches, such as 4.1.
var versionTag = regexp.MustCompile(`^v?(\d+(?:\.\d+){2,})(-.+)?$`)

// resolveLatest returns the highest release of a repository. If the current revision is
// later, it returns that instead, and the release as skipped.
func resolveLatest(ctx context.Context, from, current string) (revision, skipped string, err error) {
	mirror, err := git.NewMirror(from)
	if err != nil {
		return "", "", err
	}
	defer mirror.Remove()
	tags, err := mirror.Tags(ctx)
	if err != nil {
		return "", "", fmt.Errorf("cannot list the tags of %s: %w", from, err)
	}

	releases := slices.DeleteFunc(tags, func(tag string) bool { return !isRelease(tag) })
	if len(releases) == 0 {
		return "", "", fmt.Errorf("no tag of %s looks like 1.2.3 or v1.2.3; name a tag or a branch", from)
	}
	latest := slices.MaxFunc(releases, compareVersions)

	switch {
	case current == "":
		return latest, "", nil
	case !versionTag.MatchString(current):
		return "", "", fmt.Errorf("the schemas are from %s, which may be ahead of the latest release; "+
			"to move anyway, write %s in place of latest", current, latest)
	case compareVersions(current, latest) > 0:
		return current, latest, nil
	}
	return latest, "", nil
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
