package schemaio

import (
	"iter"
	"path"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/gotool/git"
)

// A Commit is a state of some sources.
type Commit struct {
	Hash    string // or, for the first, the revision as the sources name it
	Sources []Source
}

// History yields a revision, and then the commit before each change to the sources, the latest first. It follows only
// first parents, because a merged branch has states that nobody released. Sources that are not in the
// first of the revisions stay as they are. Without any revision, there is no history.
//
// Git looks for one commit at a time, because a partial clone downloads the trees of each commit that git passes.
//
// [LoadAll] must have accepted the sources.
func History(sources []Source) iter.Seq2[Commit, error] {
	return func(yield func(Commit, error) bool) {
		first := slices.IndexFunc(sources, func(s Source) bool { return s.Kind == InRevision })
		if first < 0 {
			return
		}
		dir, revision := sources[first].Path, sources[first].Revision
		hasHistory := func(s Source) bool { return s.Path == dir && s.Revision == revision }

		var paths []string
		for _, s := range sources {
			if hasHistory(s) {
				paths = append(paths, pathspec(git.Find(dir), s))
			}
		}

		for state := revision; state != ""; {
			earlier := slices.Clone(sources)
			for i, s := range sources {
				if hasHistory(s) {
					earlier[i].Revision = state
				}
			}
			if !yield(Commit{Hash: state, Sources: earlier}, nil) {
				return
			}

			var err error
			if state, err = beforeLastChange(git.Find(dir), state, paths); err != nil {
				yield(Commit{}, err)
				return
			}
		}
	}
}

// beforeLastChange returns the first parent of the last commit of a revision that changed the paths, or "".
func beforeLastChange(repository *git.Repository, revision string, paths []string) (string, error) {
	change, err := repository.Run(append([]string{"rev-list", "--first-parent", "--max-count=1", revision, "--"}, paths...)...)
	if change == "" || err != nil {
		return "", err
	}
	return repository.Run("rev-list", "--first-parent", "--max-count=1", "--skip=1", change, "--")
}

// pathspec returns git's name for a file or directory that contains all of s, a source in a revision.
// It is the longest part of the path that git can resolve. So it ends before a pattern, which git matches
// by other rules, or at a submodule, below which git sees no change.
func pathspec(repository *git.Repository, s Source) string {
	name, _ := splitArchive(s.Name)
	name = path.Clean(strings.ReplaceAll(name, `\`, "/"))
	magic, start := "", "./"
	if !s.IsRelative() {
		magic, start, name = ":(top)", "", strings.TrimPrefix(path.Join("/", name), "/")
	}

	for !beginsWithDots(path.Base(name)) { // git takes a final ".." for a range of commits
		bare := strings.TrimSuffix(name, "/")
		if _, err := repository.Run("rev-parse", "--verify", s.Revision+":"+start+bare); err == nil {
			break
		}
		name, _ = path.Split(bare) // with its slash, the rest matches no symbolic link, whose target can change unseen
	}
	return magic + start + name
}
