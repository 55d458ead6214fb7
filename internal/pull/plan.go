package pull

// This file decides what happens to each file, from the checksums of three texts: the
// base, the user's and upstream's.

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/text/printable"
)

// A plan has everything that a pull will write.
type plan struct {
	dir      *directory
	upstream *snapshot
	result   Result
	merged   map[string]string  // the new text of result.Merged and result.Conflicted
	outcomes map[string]outcome // of the same files
}

func newPlan(ctx context.Context, dir *directory, upstream *snapshot) (*plan, error) {
	// For any other content, the files that were already replaced would pass for edits.
	old, next := dir.record, upstream.record
	if old.pending != "" && (old.pending != next.content() || old.pendingOnly != next.Only) {
		commit, path, _ := strings.Cut(old.pending, " ")
		return nil, fmt.Errorf("a pull into %s was interrupted; first repeat that command, "+
			"or pull its commit, %s, with the same -from, %s and -path %s", printable.Line(dir.path), commit, old.pendingOnly.flag(), path)
	}

	p := &plan{
		dir:      dir,
		upstream: upstream,
		result:   Result{Old: old.Origin, New: next.Origin},
		merged:   map[string]string{},
		outcomes: map[string]outcome{},
	}
	if err := p.classifyOmitted(); err != nil {
		return nil, err
	}
	diverged, blocking := p.classify()
	if len(blocking) > 0 {
		return nil, blockedError(dir, blocking)
	}
	if err := p.checkNames(); err != nil {
		return nil, err
	}
	if err := p.merge(ctx, diverged); err != nil {
		return nil, err
	}
	return p, nil
}

// classify adds files to the result. It returns the remaining ones: the copies that both
// sides have changed, and the user's own files that have the name of an upstream file.
func (p *plan) classify() (diverged, blocking []string) {
	r := &p.result
	for _, name := range namesIn(p.dir.record.sums, p.upstream.record.sums) {
		base, ours, theirs := p.dir.record.sums[name], p.dir.sum(name), p.upstream.record.sums[name]

		switch {
		case p.dir.isMerged(name):
			diverged = append(diverged, name)
		case ours == theirs:
		case ours == absent:
			r.Added = append(r.Added, name)
		case base == absent:
			blocking = append(blocking, name)
		case theirs == base: // only the user has changed it
			r.Different = append(r.Different, name)
		case ours == base && theirs == absent:
			r.Removed = append(r.Removed, name)
		case ours == base:
			r.Changed = append(r.Changed, name)
		case theirs == absent:
			r.Orphaned = append(r.Orphaned, name)
		default:
			diverged = append(diverged, name)
		}
	}
	return diverged, blocking
}

func namesIn(a, b map[string]string) []string {
	names := slices.AppendSeq(slices.Collect(maps.Keys(a)), maps.Keys(b))
	slices.Sort(names)
	return slices.Compact(names)
}

func blockedError(dir *directory, names []string) error {
	if dir.record.exists() {
		return fmt.Errorf("upstream has new files with the names of yours:%s\n"+
			"rename yours or move them away, and pull again", dir.list(names))
	}
	return fmt.Errorf("these files differ from upstream, and no SOURCE says where they came from:%s\n"+
		"if they are unedited copies or unrelated files, move them away and pull again\n"+
		"to keep your edits, pull their original revision into an empty directory, copy its SOURCE to %s, and pull again",
		dir.list(names), printable.Line(dir.path))
}

// checkNames returns an error if a new file would replace a link or a directory or, where
// the file system ignores case, another file.
func (p *plan) checkNames() error {
	taken := map[string]string{}
	for _, name := range slices.Sorted(maps.Keys(p.dir.modes)) {
		if _, isRemoved := slices.BinarySearch(p.result.Removed, name); !isRemoved {
			taken[strings.ToLower(name)] = name
		}
	}

	added := p.result.Added
	if !p.dir.record.exists() {
		added = append(slices.Clip(added), recordName)
	}
	for _, name := range added {
		switch other := taken[strings.ToLower(name)]; other {
		case "":
			taken[strings.ToLower(name)] = name
		case name:
			return fmt.Errorf("%s is not a regular file; move it away, and pull again", printable.Line(p.dir.join(name)))
		default:
			return fmt.Errorf("%s and the new file %s differ only in case; rename one, and pull again",
				printable.Line(p.dir.join(other)), name)
		}
	}
	return nil
}
