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

		for state := revision; state != ""; {
			var followed []Source
			earlier := slices.Clone(sources)
			for i, s := range sources {
				if hasHistory(s) {
					earlier[i].Revision = state
					followed = append(followed, earlier[i])
				}
			}
			if !yield(Commit{Hash: state, Sources: earlier}, nil) {
				return
			}

			var err error
			if state, err = beforeLastChange(git.Find(dir), state, followed); err != nil {
				yield(Commit{}, err)
				return
			}
		}
	}
}

// beforeLastChange returns the first parent of the last commit of a revision that changed its sources, or "".
func beforeLastChange(repository *git.Repository, revision string, sources []Source) (string, error) {
	// The filters of a commit graph omit the changes to a submodule that has ignore = all.
	args := []string{"-c", "core.commitGraph=false", "rev-list", "--first-parent", "--max-count=1", revision, "--"}
	for _, s := range sources {
		spec, err := pathspec(repository, s)
		if err != nil {
			return "", err
		}
		args = append(args, spec)
	}

	change, err := repository.Run(args...)
	if change == "" || err != nil {
		return "", err
	}
	return repository.Run("rev-list", "--first-parent", "--max-count=1", "--skip=1", change, "--")
}

// The modes that git ls-tree prints.
const (
	linkMode      = "120000"
	submoduleMode = "160000"
)

// pathspec returns git's name for a file, directory or submodule that contains all of s, a source in a revision.
// Git matches patterns by other rules, so it gets the directory in which the pattern starts.
// It sees no change below a submodule, so the name ends there. A symbolic link can lead anywhere,
// so a path through one gives the whole repository.
func pathspec(repository *git.Repository, s Source) (string, error) {
	name, _ := splitArchive(s.Name)
	name = path.Clean(strings.ReplaceAll(name, `\`, "/"))
	if i := strings.IndexAny(name, "*?["); i >= 0 {
		name = path.Dir(name[:i])
	}
	start := "./"
	if !s.IsRelative() {
		start, name = ":(top)", strings.TrimPrefix(path.Join("/", name), "/")
	}

	for dir := name; !beginsWithDots(path.Base(dir)); dir = path.Dir(dir) {
		entry, err := repository.Run("ls-tree", s.Revision, "--", start+dir)
		if err != nil {
			return "", err
		}
		switch mode, _, _ := strings.Cut(entry, " "); mode {
		case submoduleMode:
			return start + dir, nil
		case linkMode:
			return ":(top)", nil
		}
	}
	return start + name, nil
}
