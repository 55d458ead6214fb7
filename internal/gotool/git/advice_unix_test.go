//go:build unix

package git

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/gitrepo"
)

// Only an interactive shell expands an exclamation mark.
var interactiveShells = map[string][]string{
	"bash": {"--norc", "-i"},
	"zsh":  {"-f", "-i"},
}

// The suggested command must fetch the revision into the clone that lacks it, wherever it is pasted.
func TestPastedAdviceFetchesRevision(t *testing.T) {
	if testing.Short() {
		t.Skip("starts git many times")
	}

	const oddName = `it's $HOME!x;(a)`
	oddRef := strings.ReplaceAll(oddName, " ", "")
	origin, first := newOrigin(t, oddRef)

	tests := []struct {
		name     string
		dir      string
		revision string
		command  int // its index in the advice
	}{
		{name: "space", dir: "a b", revision: "old"},
		{name: "dollar", dir: "a$b", revision: "old"},
		{name: "exclamation mark", dir: "a!b", revision: "old"},
		{name: "hash", dir: oddName, revision: first},
		{name: "expression", dir: oddName, revision: "HEAD~1"},
		{name: "branch", dir: oddName, revision: oddRef},
		{name: "remote branch", dir: oddName, revision: "origin/" + oddRef},
		{name: "tag", dir: oddName, revision: "v" + oddRef, command: 1},
	}
	for shell := range interactiveShells {
		for _, test := range tests {
			t.Run(shell+"/"+test.name, func(t *testing.T) {
				t.Chdir(t.TempDir())
				mustRun(t, ".", "clone", "--quiet", "--depth=1", "--no-local", origin, test.dir)

				followAdvice(t, shell, At(test.dir), test.revision, test.command)
			})
		}
	}

	t.Run("working directory behind a link", func(t *testing.T) {
		dir, link := t.TempDir(), filepath.Join(t.TempDir(), "link")
		mustRun(t, dir, "init", "--quiet", "app")
		mustRun(t, dir, "clone", "--quiet", "--depth=1", "--no-local", origin, "clone")
		if err := os.Symlink(filepath.Join(dir, "app"), link); err != nil {
			t.Fatal(err)
		}
		t.Chdir(link)

		followAdvice(t, "bash", At("../clone"), "old", 0)
	})

	t.Run("GIT_DIR", func(t *testing.T) {
		t.Chdir(t.TempDir())
		mustRun(t, ".", "clone", "--quiet", "--depth=1", "--no-local", origin, oddName)
		t.Setenv("GIT_DIR", oddName+"/.git")

		followAdvice(t, "bash", Find("."), "old", 0)
	})
}

// newOrigin creates a repository with two commits, and returns its directory and its first commit.
// The branches old and ref, and the tag "v"+ref, point to that commit.
func newOrigin(t *testing.T, ref string) (dir, first string) {
	t.Helper()
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip("needs git")
	}
	gitrepo.Isolate(t)

	dir = t.TempDir()
	mustRun(t, dir, "init", "--quiet")
	mustRun(t, dir, "commit", "--quiet", "--allow-empty", "--message=first")
	mustRun(t, dir, "branch", "old")
	mustRun(t, dir, "branch", ref)
	mustRun(t, dir, "tag", "v"+ref)
	mustRun(t, dir, "commit", "--quiet", "--allow-empty", "--message=second")
	return dir, mustRun(t, dir, "rev-parse", "old")
}

func mustRun(t *testing.T, dir string, args ...string) string {
	t.Helper()
	out, err := At(dir).Run(args...)
	if err != nil {
		t.Fatalf("git %q: %v", args, err)
	}
	return out
}

// followAdvice pastes the nth command of the error about a missing revision into a shell
// in another directory, and checks that r then has the revision.
func followAdvice(t *testing.T, shell string, r *Repository, revision string, n int) {
	t.Helper()
	if _, err := exec.LookPath(shell); err != nil {
		t.Skip("needs " + shell)
	}
	defer r.Close()

	_, err := r.Root(revision)
	commands := strings.Split(fmt.Sprint(err), "\n\t")[1:]
	if len(commands) <= n {
		t.Fatalf("Root(%q) = %v, want an error with a command", revision, err)
	}
	command, _, _ := strings.Cut(commands[n], "\n")

	cmd := exec.Command(shell, interactiveShells[shell]...)
	cmd.Dir = t.TempDir()
	cmd.Env = append(Environ(), "HISTFILE=", "GIT_CEILING_DIRECTORIES="+filepath.Dir(cmd.Dir))
	cmd.Stdin = strings.NewReader(command + "\n")
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true} // or the shell would read from the terminal
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", command, err, out)
	}

	if _, err := r.Root(revision); err != nil {
		t.Errorf("after %s: %v", command, err)
	}
}

func TestMissingCommitIsNamed(t *testing.T) {
	origin, _ := newOrigin(t, "other")

	// A CI system passes zeros for the commit before the first push.
	for _, hash := range []string{strings.Repeat("1", 40), strings.Repeat("0", 40)} {
		_, err := At(origin).Root(hash)

		if want := "the clone has no commit " + hash; fmt.Sprint(err) != want {
			t.Errorf("Root(%q) = %v, want %q", hash, err, want)
		}
	}

	t.Run("unless git fails for another reason", func(t *testing.T) {
		dir := t.TempDir()
		t.Setenv("GIT_CEILING_DIRECTORIES", filepath.Dir(dir))

		_, err := At(dir).Root(strings.Repeat("1", 40))

		if !strings.HasPrefix(fmt.Sprint(err), "git: ") {
			t.Errorf("Root() = %v, want git's error", err)
		}
	})
}
