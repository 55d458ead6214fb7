package gitrepo

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

func TestPersonalSettingsDoNotReachGit(t *testing.T) {
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip("needs git")
	}

	const signing = "[commit]\ngpgsign = true\n[gpg]\nprogram = false\n"
	for _, c := range []struct {
		name       string
		variable   string // is set to the path of target
		target     string
		file, text string
	}{
		{"global settings", "HOME", ".", ".gitconfig", signing},
		{"system settings", "GIT_CONFIG_SYSTEM", "config", "config", signing},
		{"ignored files", "XDG_CONFIG_HOME", ".", "git/ignore", "*.json\n"},
		{"index of a hook", "GIT_INDEX_FILE", "index", "index", "not an index"},
	} {
		t.Run(c.name, func(t *testing.T) {
			home, repository := t.TempDir(), t.TempDir()
			write(t, filepath.Join(home, c.file), c.text)
			t.Setenv(c.variable, filepath.Join(home, c.target))
			write(t, filepath.Join(repository, "A.json"), "{}")

			Git(t, repository, "init", "-q")
			Commit(t, repository)

			if got := Git(t, repository, "ls-files"); got != "A.json" {
				t.Errorf("the repository has %q, want A.json", got)
			}
		})
	}
}

func write(t *testing.T, path, text string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}
