package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/gotool/gomod"
	"github.com/kgen-go/kgen/internal/testing/gitrepo"
)

// Renovate edits the version in the nested module's go.mod, and then runs only go get -t ./... there.
func TestStandalonePinSurvivesABot(t *testing.T) {
	if testing.Short() {
		t.Skip("starts the go command")
	}
	t.Parallel()

	const oldVersion, newVersion = "v1.999.0", "v1.999.1"
	root, repository, app := filepath.Join("..", ".."), t.TempDir(), t.TempDir()
	gitrepo.Publish(t, root, repository)
	gitrepo.Git(t, repository, "tag", oldVersion)
	gitrepo.Git(t, repository, "tag", newVersion)

	var env []string
	run := func(dir, name string, args ...string) string {
		t.Helper()
		cmd := exec.Command(name, args...)
		cmd.Dir = dir
		cmd.Env = append(cmd.Environ(), env...)
		out, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("%v: %v\n%s", cmd, err, out)
		}
		return strings.TrimSpace(string(out))
	}

	run(app, "go", "mod", "init", "example.com/app")
	run(root, "kgen", "init", filepath.Join(app, "wire"), "-standalone", "-only", "Heartbeat")
	tool := filepath.Join(app, "internal", "kgen", "tool")
	run(tool, "go", "mod", "tidy", "-diff")
	run(tool, "go", "vet", "./...")

	// Dependabot skips indirect requirements by default.
	if got := run(tool, "go", "list", "-m", "-f", "{{.Indirect}}", gomod.KgenModule); got != "false" {
		t.Errorf("after kgen init, go list reports Indirect = %s for kgen, want false", got)
	}

	// The user's module cache provides the dependencies, but must not receive the made-up versions.
	proxies := []string{
		gitrepo.Proxy(t, repository, gomod.KgenModule, oldVersion, newVersion),
		gitrepo.FileURL(filepath.Join(run(app, "go", "env", "GOMODCACHE"), "cache", "download")),
		run(app, "go", "env", "GOPROXY"),
	}
	env = []string{
		"GOPROXY=" + strings.Join(proxies, ","),
		"GOMODCACHE=" + t.TempDir(),
		"GOFLAGS=-modcacherw",
		"GOSUMDB=off",
		"GOPRIVATE=",
		"GONOPROXY=",
		"GOWORK=off",
	}
	run(tool, "go", "mod", "edit", "-dropreplace", gomod.KgenModule, "-require", gomod.KgenModule+"@"+oldVersion)
	run(tool, "go", "mod", "tidy")

	run(tool, "go", "mod", "edit", "-require", gomod.KgenModule+"@"+newVersion)
	// The new version may also require new versions of its dependencies, which go.sum lacks.
	if err := os.Remove(filepath.Join(tool, "go.sum")); err != nil {
		t.Fatal(err)
	}

	run(tool, "go", "get", "-t", "./...")
	run(tool, "go", "list", "-mod=readonly", "-deps", "tool") // as the launcher loads it
}
