package manual

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/gotool/gomod"
	"github.com/kgen-go/kgen/internal/testing/gitrepo"
)

// A machine has its own files and, unless it is local, its own module cache and Go settings.
// It shares the build cache, to save time.
type machine struct {
	t       *testing.T
	home    string
	env     []string
	proxies string // GOPROXY for kgen's dependencies
}

// newMachine returns a machine on which git.example.com serves the repositories in host.
func newMachine(t *testing.T, host string) *machine {
	t.Helper()
	if _, err := exec.LookPath("bash"); err != nil {
		t.Skip("needs bash")
	}

	out, err := exec.Command("go", "env", "GOMODCACHE", "GOPROXY", "GOCACHE").Output()
	if err != nil {
		t.Fatal(err)
	}
	settings := strings.Split(string(out), "\n")
	downloads, proxy, buildCache := filepath.Join(settings[0], "cache", "download"), settings[1], settings[2]

	home := t.TempDir()
	proxies := gitrepo.FileURL(downloads) + "," + proxy // most of kgen's dependencies are there already
	return &machine{t: t, home: home, proxies: proxies, env: append(gitrepo.Isolated(t, os.Environ()),
		"GOENV="+filepath.Join(home, "goenv"), "GOMODCACHE="+filepath.Join(home, "modules"), "GOCACHE="+buildCache,
		"GOPROXY="+proxies, "GOBIN="+filepath.Join(home, "bin"),
		"GOPRIVATE=", "GONOPROXY=", "GOSUMDB=off", "GOWORK=", "GOFLAGS=-trimpath -modcacherw", "GOTOOLCHAIN=local",
		// Git reads only files. The go command then counts no address as secure, even one that git maps to a file.
		"GIT_ALLOW_PROTOCOL=file", "GOINSECURE=git.example.com", "GIT_CONFIG_COUNT=1",
		"GIT_CONFIG_KEY_0=url."+gitrepo.FileURL(host)+"/.insteadOf", "GIT_CONFIG_VALUE_0=https://git.example.com/",
	)}
}

// newLocalMachine returns a machine with the user's module cache and Go settings, for tests that publish nothing.
// With a module cache in another directory, go tool would compile kgen and its dependencies again.
func newLocalMachine(t *testing.T) *machine {
	t.Helper()
	skipWithout(t, "bash")
	return &machine{t: t, home: t.TempDir(), env: append(gitrepo.Isolated(t, os.Environ()), "GOWORK=", "GOSUMDB=off")}
}

// erase deletes the machine's files, including its module cache and what go env -w has set.
// It keeps m.env.
func (m *machine) erase() {
	m.t.Helper()
	if err := os.RemoveAll(m.home); err != nil {
		m.t.Fatal(err)
	}
	if err := os.Mkdir(m.home, 0o755); err != nil {
		m.t.Fatal(err)
	}
}

// serve makes tags of a repository the published versions of kgen.
func (m *machine) serve(repository string, tags ...string) {
	m.t.Helper()
	m.env = append(m.env, "GOPROXY="+gitrepo.Proxy(m.t, repository, gomod.KgenModule, tags...)+","+m.proxies)
}

// write creates a file below home.
func (m *machine) write(name, text string) {
	m.t.Helper()
	if err := os.WriteFile(filepath.Join(m.home, name), []byte(text), 0o644); err != nil {
		m.t.Fatal(err)
	}
}

// run runs a script that must succeed, and returns its standard output.
func (m *machine) run(dir, script string) string {
	m.t.Helper()
	out, err := m.try(dir, script)
	if err != nil {
		m.t.Fatal(err)
	}
	return out
}

// try runs a script in a directory below home, as GitHub does, and returns its standard output.
func (m *machine) try(dir, script string, env ...string) (string, error) {
	cmd := exec.Command("bash", "-ec", script)
	var stderr strings.Builder
	cmd.Dir, cmd.Env, cmd.Stderr = filepath.Join(m.home, dir), slices.Concat(m.env, env), &stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("in %s: %w\n%s%s\nscript:\n%s", dir, err, out, &stderr, script)
	}
	return string(out), nil
}

// expect runs a script whose output must contain want.
func (m *machine) expect(dir, script, want string) {
	m.t.Helper()
	contains(m.t, "the output of "+script, m.run(dir, script), want)
}
