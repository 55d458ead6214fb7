package pull

import (
	"context"
	"fmt"
	"maps"
	"regexp"
	"slices"

	"github.com/kgen-go/kgen/internal/gotool/git"
)

// merge adds the named copies, which both sides have changed, to the plan.
func (p *plan) merge(ctx context.Context, names []string) error {
	if len(names) == 0 {
		return nil
	}
	cannotMerge := func(err error) error {
		return fmt.Errorf("%w\nso your edits in these files cannot be merged:%s\n"+
			"if this persists, move them away, pull again, and repeat the edits in the new copies", err, p.dir.list(names))
	}

	r := &p.result
	bases, err := downloadBases(ctx, p.dir.record, r.New.From)
	if err != nil {
		return cannotMerge(fmt.Errorf("cannot fetch the previous revision, %s, from %s: %w", r.Old, r.Old.From, err))
	}

	for _, name := range names {
		if bases.record.sums[name] != p.dir.record.sums[name] {
			return cannotMerge(fmt.Errorf("the checksum of %s in SOURCE is not that of %s", name, r.Old))
		}
		text, isClean, err := git.MergeFile(ctx,
			git.Side{Label: "yours", Text: plain(p.dir.texts[name])},
			git.Side{Label: r.Old.Revision, Text: plain(bases.texts[name])},
			git.Side{Label: r.New.Revision, Text: plain(p.upstream.texts[name])},
		)
		if err != nil {
			return cannotMerge(fmt.Errorf("%s: %w", name, err))
		}

		p.merged[name] = text
		if isClean {
			r.Merged = append(r.Merged, name)
		} else {
			r.Conflicted = append(r.Conflicted, name)
		}
	}
	return nil
}

// checkResolved returns an error if an edited copy has conflict markers, which another merge would nest.
func checkResolved(dir *directory) error {
	var names []string
	for _, name := range slices.Sorted(maps.Keys(dir.record.sums)) {
		if text := dir.texts[name]; checksum(text) != dir.record.sums[name] && hasMarkers(text) {
			names = append(names, name)
		}
	}
	if len(names) > 0 {
		return fmt.Errorf("first resolve the merge conflicts in these files:%s", dir.list(names))
	}
	return nil
}

// marker omits "=======", which may underline a heading in a license.
var marker = regexp.MustCompile(`(?m)^(<{7}|>{7}) `)

func hasMarkers(text string) bool { return marker.MatchString(plain(text)) }
