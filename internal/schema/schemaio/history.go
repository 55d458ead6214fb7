package schemaio

import (
	"path"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/gotool/git"
)

// A Commit is a state of some sources.
type Commit struct {
	Hash    string
	Sources []Source
}

// History returns the commits that changed the sources in a revision, the latest first. It follows only
// first parents, because a merged branch has states that nobody released. Sources that are not in the
// first of the revisions stay as they are. Without any revision, there is no history.
//
// [LoadAll] must have accepted the sources.
func History(sources []Source) ([]Commit, error) {
	first := slices.IndexFunc(sources, func(s Source) bool { return s.Kind == InRevision })
	if first < 0 {
		return nil, nil
	}
	dir, revision := sources[first].Path, sources[first].Revision
	hasHistory := func(s Source) bool { return s.Path == dir && s.Revision == revision }

	args := []string{"rev-list", "--first-parent", revision, "--"}
	for _, s := range sources {
		if hasHistory(s) {
			args = append(args, pathspec(s))
		}
	}
	hashes, err := git.Find(dir).Run(args...)
	if err != nil {
		return nil, err
	}

	var commits []Commit
	for hash := range strings.FieldsSeq(hashes) {
		earlier := slices.Clone(sources)
		for i, s := range sources {
			if hasHistory(s) {
				earlier[i].Revision = hash
			}
		}
		commits = append(commits, Commit{Hash: hash, Sources: earlier})
	}
	return commits, nil
}

// pathspec returns git's name for a file or directory that contains all of s, a source in a revision.
// Git matches patterns by other rules, so it gets the directory in which the pattern starts.
func pathspec(s Source) string {
	name, _ := splitArchive(s.Name)
	name = path.Clean(strings.ReplaceAll(name, `\`, "/"))
	if i := strings.IndexAny(name, "*?["); i >= 0 {
		name = path.Dir(name[:i])
	}

	if s.IsRelative() {
		return "./" + name
	}
	return ":(top)" + strings.TrimPrefix(path.Join("/", name), "/")
}
