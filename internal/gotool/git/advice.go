package git

import (
	"path/filepath"
	"regexp"
	"strings"

	"github.com/kgen-go/kgen/internal/gotool/ospath"
	"github.com/kgen-go/kgen/internal/text/cmdline"
)

var (
	fullHash = regexp.MustCompile(`^[0-9a-f]{40,64}$`)
	notARef  = regexp.MustCompile(`^[0-9a-f]{7,}$|[~^@]`) // an abbreviated hash, or an expression such as HEAD~1
)

// fetchAdvice returns further lines for the error about a missing revision, or "".
func (r *Repository) fetchAdvice(revision string) string {
	if _, err := r.Run("cat-file", "-e", "origin/"+revision+":"); err == nil {
		return "\nthe clone has only the remote branch; use origin/" + revision
	}
	if shallow, _ := r.Run("rev-parse", "--is-shallow-repository"); shallow != "true" {
		return ""
	}

	const advice = "\nthe clone is shallow; to get the revision, run"
	git := "\n\t" + r.shellCommand()
	fetch := git + " fetch --depth=1 origin "

	branch, isRemote := strings.CutPrefix(revision, "origin/")
	switch {
	case fullHash.MatchString(revision):
		return advice + fetch + revision
	case notARef.MatchString(revision):
		return advice + git + " fetch --unshallow"
	case isRemote:
		return advice + fetch + cmdline.ForShell(branch+":refs/remotes/"+revision)
	}
	return advice + fetch + cmdline.ForShell(branch+":"+branch) + "\nor, if it is a tag," + fetch + "tag " + cmdline.ForShell(revision)
}

// shellCommand returns the start of a command line that runs git in r. A path in it is
// absolute, because under go generate the user's shell is in another directory than kgen.
func (r *Repository) shellCommand() string {
	quotePath := func(path string) string { return cmdline.ForShell(filepath.ToSlash(ospath.Real(path))) }
	switch {
	case r.gitDir != "":
		return "git --git-dir " + quotePath(r.gitDir)
	case r.dir != ".":
		return "git -C " + quotePath(r.dir)
	}
	return "git"
}
