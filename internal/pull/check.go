package pull

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/gotool/git"
	"github.com/kgen-go/kgen/internal/text/printable"
)

// Check returns an error for a directive if the directory at path shows that [Run] would change its schemas or their origin.
// It uses no network, so it cannot tell whether a branch has moved, or whether there is a later release.
// The error has no text from wanted, which may hold a secret.
func Check(path string, wanted Origin) error {
	dir, err := readDirectory(path)
	if err != nil {
		return err
	}

	if problem := dir.disagreement(wanted); problem != "" {
		return fmt.Errorf("%s %s; run go generate, or edit this directive", printable.Line(dir.join(recordName)), problem)
	}
	return nil
}

// disagreement says how the record differs from all that wanted sets, or from the files. It is empty if they agree.
func (d *directory) disagreement(wanted Origin) string {
	r := d.record
	switch {
	case !r.exists():
		return "is missing"
	case r.pending != "":
		return "records a pull that was interrupted"
	case wanted.From != "" && wanted.From != r.From:
		return "records another repository, " + r.From
	case wanted.Path != "" && wanted.Path != r.Path:
		return "records another path, " + r.Path
	case wanted.Revision != "" && !r.mayBeAt(wanted.Revision):
		return "records another revision, " + r.Revision
	case wanted.Only != "" && wanted.Only != cmp.Or(r.Only, All):
		return "records another selection, " + r.Only.flag()
	}

	for _, name := range slices.Sorted(maps.Keys(r.sums)) {
		if _, exists := d.modes[name]; !exists {
			return "lists a file that is missing, " + name
		}
	}
	return ""
}

// mayBeAt reports whether a revision can select the commit of o.
func (o Origin) mayBeAt(revision string) bool {
	if revision == latestRevision {
		return versionTag.MatchString(git.TagName(o.Revision))
	}

	isFullRef := func(full, short string) bool { return full == "refs/tags/"+short || full == "refs/heads/"+short }
	isSameName := revision == o.Revision || isFullRef(revision, o.Revision) || isFullRef(o.Revision, revision)
	return isSameName || strings.EqualFold(revision, o.Commit)
}
