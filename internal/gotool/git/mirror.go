package git

import (
	"context"
	"crypto/sha256"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"
)

// A Mirror is a temporary bare repository, which fetches from its origin on demand.
type Mirror struct{ *Repository }

// An ObjectFormat names the hash function of a repository. Git fetches only between equal formats.
type ObjectFormat string

// FormatOf returns the format to which an object ID belongs.
func FormatOf(id string) ObjectFormat {
	if len(id) == 2*sha256.Size {
		return "sha256"
	}
	return "sha1"
}

// NewMirror creates an empty mirror of the repository at url. The caller must remove it.
func NewMirror(url string, format ObjectFormat) (Mirror, error) {
	dir, err := os.MkdirTemp("", "kgen-mirror-")
	if err != nil {
		return Mirror{}, err
	}

	m := Mirror{&Repository{
		dir: dir,
		env: append(Environ(), "GIT_DIR=."), // for safe.bareRepository=explicit
		// The user's hooks are meant for other repositories, and maintenance would outlive this one.
		// The mirror need not survive a crash, and git fails if the file system lacks fsync.
		// Git ignores core.fsync before version 2.36.
		options:   []string{"-c", "core.hooksPath=" + os.DevNull, "-c", "maintenance.auto=false", "-c", "core.fsync=none"},
		waitDelay: 2 * time.Second,
	}}

	if _, err = m.Run("init", "--quiet", "--bare", "--template=", "--object-format="+string(format)); err == nil {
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

// FetchCommit downloads a revision of the origin without its history, and returns its commit.
func (m Mirror) FetchCommit(ctx context.Context, revision string) (commit string, err error) {
	if err := m.fetch(ctx, "", "--depth=1", "--", "origin", revision); err != nil {
		return "", err
	}
	return m.commitOf(ctx, "FETCH_HEAD")
}

// FetchAncestor downloads a commit by way of a revision that points to it or to a descendant.
// With the original protocol, a server sends no commit by its hash unless a ref has that hash.
func (m Mirror) FetchAncestor(ctx context.Context, commit, revision string) error {
	tip, err := m.FetchCommit(ctx, revision)
	if err != nil || tip == commit {
		return err
	}

	if err := m.fetch(ctx, "", "--unshallow", "--", "origin", revision); err != nil {
		return err
	}
	_, err = m.commitOf(ctx, commit)
	return err
}

// commitOf returns the commit of a fetched revision. It avoids the suffix ^{commit}, because
// the git of MSYS2 and Cygwin drops braces from the arguments that a Windows program passes.
func (m Mirror) commitOf(ctx context.Context, revision string) (string, error) {
	return m.Pipe(ctx, "", "rev-parse", "--verify", revision+"^0")
}

var listedBlob = regexp.MustCompile(`(?m)^\d+ blob (\w+)\t`)

// FetchFiles downloads the files at paths in a fetched commit. Left to itself, git would
// connect once for each file. A directory's path must end in a slash.
func (m Mirror) FetchFiles(ctx context.Context, commit string, paths ...string) error {
	listing, err := m.Pipe(ctx, "", append([]string{"ls-tree", commit, "--"}, paths...)...)
	if err != nil {
		return err
	}

	var ids strings.Builder
	for _, match := range listedBlob.FindAllStringSubmatch(listing, -1) {
		ids.WriteString(match[1] + "\n")
	}
	if ids.Len() == 0 {
		return nil // an empty list would fetch every branch
	}
	return m.fetch(ctx, ids.String(), "--stdin", "origin")
}

// fetch runs git fetch. If the server allows filters, it omits the files that are not requested by ID.
func (m Mirror) fetch(ctx context.Context, stdin string, args ...string) error {
	fetch := []string{
		"-c", "fetch.negotiationAlgorithm=noop",
		"fetch", "--quiet", "--no-tags", "--recurse-submodules=no", "--filter=blob:none",
	}
	_, err := m.Pipe(ctx, stdin, slices.Concat(fetch, args)...)
	return err
}
