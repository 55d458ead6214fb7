package git

import (
	"context"
	"strings"
)

// A Remote describes a repository on a server.
type Remote struct {
	Format         ObjectFormat
	Tags, Branches map[string]string // the commits, by name
}

// ListRemote returns the tags and branches of the repository at url.
func ListRemote(ctx context.Context, url string) (Remote, error) {
	// A mirror gives git the same settings as for a fetch. Its format does not matter here.
	mirror, err := NewMirror(url, "sha1")
	if err != nil {
		return Remote{}, err
	}
	defer mirror.Remove()

	// Without these flags, GitHub would send a line for every pull request.
	listing, err := mirror.Pipe(ctx, "", "ls-remote", "--tags", "--heads", "origin")
	if err != nil {
		return Remote{}, err
	}

	r := Remote{Tags: map[string]string{}, Branches: map[string]string{}}
	for line := range strings.SplitSeq(listing, "\n") {
		id, ref, _ := strings.Cut(line, "\t")
		r.Format = FormatOf(id)
		if name, isTag := strings.CutPrefix(ref, "refs/tags/"); isTag {
			r.Tags[strings.TrimSuffix(name, "^{}")] = id // an annotated tag has a second line, with its commit
		}
		if name, isBranch := strings.CutPrefix(ref, "refs/heads/"); isBranch {
			r.Branches[name] = id
		}
	}
	return r, nil
}

// TagName returns the short name of a revision that may be the full ref of a tag.
func TagName(revision string) string { return strings.TrimPrefix(revision, "refs/tags/") }

// IsTag reports whether a revision selects a tag.
func (r Remote) IsTag(revision string) bool {
	return r.Tags[TagName(revision)] != ""
}

// IsBranch reports whether a revision selects a branch. Git prefers a tag of the same name.
func (r Remote) IsBranch(revision string) bool {
	return r.Branches[strings.TrimPrefix(revision, "refs/heads/")] != "" && !r.IsTag(revision)
}
