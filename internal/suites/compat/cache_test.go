package compat

import (
	"archive/zip"
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/gitrepo"
)

// cacheName is part of the path of every release's source.
const cacheName = "kgen-compat"

// cachedSource returns a directory with the source of a revision. The path is the same in every
// run, because go tool ignores -trimpath and would otherwise compile the source again.
// It contains the commit's hash, because a tag can move, or differ between clones.
func cachedSource(repository, revision string) (string, error) {
	hash, err := output(repository, "git", "rev-parse", "--verify", revision+"^{commit}")
	if err != nil {
		return "", err
	}

	commit := strings.TrimSpace(string(hash))
	dir := filepath.Join(cacheDir(), commit)
	_, err = once("source in "+dir, func(string) error { return extract(repository, commit, dir) })
	return dir, err
}

// cacheDir returns the directory for the source of releases. It is temporary if the user has
// no cache directory that can be written.
func cacheDir() string {
	cache, err := os.UserCacheDir()
	if err != nil {
		return sharedDir
	}

	dir := filepath.Join(cache, cacheName)
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return sharedDir
	}

	probe, err := os.MkdirTemp(dir, "probe")
	if err != nil {
		return sharedDir
	}
	os.Remove(probe)
	return dir
}

// extract creates dir with the source of a commit, unless it exists. The directory gets its
// name only when it is complete, so no run sees a part of the source.
func extract(repository, commit, dir string) error {
	if exists(dir) {
		return nil
	}

	// Without tests, because apidiff takes a directory with only tests for a public package.
	// It would also compile their helpers, which users cannot import.
	data, err := output(repository, "git", "archive", "--format=zip", "-0", commit, "--",
		":!*_test.go", ":!internal/suites", ":!internal/testing", ":!internal/tools", ":!kapi/internal/fixtures")
	if err != nil {
		return err
	}
	archive, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		return err
	}

	partial, err := os.MkdirTemp(filepath.Dir(dir), "partial")
	if err != nil {
		return err
	}
	defer os.RemoveAll(partial)
	if err := os.CopyFS(partial, archive); err != nil {
		return err
	}

	err = os.Rename(partial, dir)
	if exists(dir) { // another process may have been faster
		return nil
	}
	return err
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// newRepository returns a git repository in which tag v1 has a file "name" with the given text.
func newRepository(t *testing.T, text string) string {
	t.Helper()
	if testing.Short() {
		t.Skip("starts git")
	}
	dir := t.TempDir()
	gitrepo.Git(t, dir, "init", "-q")
	moveTag(t, dir, text)
	return dir
}

func moveTag(t *testing.T, repository, text string) {
	t.Helper()
	writeFile(t, filepath.Join(repository, "name"), text)
	gitrepo.Commit(t, repository)
	gitrepo.Git(t, repository, "tag", "-f", "v1")
}

// setUserCache makes os.UserCacheDir return a directory in home, or fail if home is empty.
func setUserCache(t *testing.T, home string) {
	for _, variable := range []string{"XDG_CACHE_HOME", "HOME", "LocalAppData"} {
		t.Setenv(variable, home)
	}
}

func checkCachedSource(t *testing.T, repository, want string) {
	t.Helper()
	dir, err := cachedSource(repository, "v1")
	check(t, err)
	if got := readFile(t, filepath.Join(dir, "name")); got != want {
		t.Errorf("cachedSource(v1) has the text %q, want %q", got, want)
	}
}

func TestCacheFollowsTheCommitOfATag(t *testing.T) {
	setUserCache(t, t.TempDir())
	repository := newRepository(t, "first")
	checkCachedSource(t, repository, "first")

	moveTag(t, repository, "moved")
	checkCachedSource(t, repository, "moved")
	checkCachedSource(t, newRepository(t, "another clone"), "another clone")
}

func TestCacheIsOptional(t *testing.T) {
	file := filepath.Join(t.TempDir(), "file")
	writeFile(t, file, "")
	for name, home := range map[string]string{"unset": "", "not a directory": file} {
		t.Run(name, func(t *testing.T) {
			setUserCache(t, home)
			checkCachedSource(t, newRepository(t, name), name)
		})
	}
}

func TestConcurrentExtractionsShareOneDirectory(t *testing.T) {
	repository, cache := newRepository(t, "text"), t.TempDir()
	dir := filepath.Join(cache, "source")

	var extractions sync.WaitGroup
	for range 8 {
		extractions.Add(1)
		go func() {
			defer extractions.Done()
			if err := extract(repository, "v1", dir); err != nil {
				t.Errorf("extract: %v", err)
			}
			if !exists(filepath.Join(dir, "name")) {
				t.Error("extract returned before the source was complete")
			}
		}()
	}
	extractions.Wait()

	if entries, err := os.ReadDir(cache); err != nil || len(entries) != 1 {
		t.Errorf("the cache has %v (%v), want only the source", entries, err)
	}
}
