package git

import (
	"context"
	"os"
	"regexp"
	"slices"
	"strings"
)

// A Mirror is a temporary bare repository, which fetches from its origin on demand.
type Mirror struct{ *Repository }

// NewMirror creates an empty mirror of the repository at url. The caller must remove it.
func NewMirror(url string) (Mirror, error) {
	dir, err := os.MkdirTemp("", "kgen-mirror-")
	if err != nil {
		return Mirror{}, err
	}

	// Naming the directory keeps git working under safe.bareRepository=explicit.
	m := Mirror{&Repository{dir: dir, env: append(Environ(), "GIT_DIR=.")}}
	if _, err = m.Run("init", "--quiet", "--bare"); err == nil {
		_, err = m.Run("remote", "add", "--", "origin", url)
	}
	if err != nil {
		m.Remove()
		return Mirror{}, err
	}
	return m, nil
}

// Remove deletes the mirror.
func (m Mirror) Remove() { os.RemoveAll(m.dir) }

// Tags returns the names of the origin's tags.
func (m Mirror) Tags(ctx context.Context) ([]string, error) {
	listing, err := m.Pipe(ctx, "", "ls-remote", "--tags", "--refs", "origin")

	var tags []string
	for line := range strings.SplitSeq(listing, "\n") {
		if _, tag, found := strings.Cut(line, "\trefs/tags/"); found {
			tags = append(tags, tag)
		}
	}
	return tags, err
}

var listedBlob = regexp.MustCompile(`(?m)^\d+ blob (\w+)\t`)

// Fetch downloads a revision of the origin without its history, and returns its commit. If the
// server supports it, only the files at paths are included. A directory's path must end in a slash.
func (m Mirror) Fetch(ctx context.Context, revision string, paths ...string) (commit string, err error) {
	fetch := []string{"-c", "fetch.negotiationAlgorithm=noop", "fetch", "--quiet", "--no-tags", "--filter=blob:none"}
	if _, err := m.Pipe(ctx, "", slices.Concat(fetch, []string{"--depth=1", "--", "origin", revision})...); err != nil {
		return "", err
	}
	if commit, err = m.Run("rev-parse", "--verify", "FETCH_HEAD^{commit}"); err != nil {
		return "", err
	}

	// Left to itself, git would connect once for each file.
	listing, err := m.Run(append([]string{"ls-tree", commit, "--"}, paths...)...)
	if err != nil {
		return "", err
	}
	var ids strings.Builder
	for _, match := range listedBlob.FindAllStringSubmatch(listing, -1) {
		ids.WriteString(match[1] + "\n")
	}
	if ids.Len() == 0 {
		return commit, nil // an empty list would fetch every branch
	}
	_, err = m.Pipe(ctx, ids.String(), slices.Concat(fetch, []string{"--stdin", "origin"})...)
	return commit, err
}
