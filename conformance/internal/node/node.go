// Package node installs npm packages and runs scripts that use them.
package node

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/conformance/internal/installed"
)

// Packages is a directory with installed packages.
type Packages string

// Install installs the dependencies in a package.json, or skips the test if npm is missing. It fails if
// Node.js is older than that file allows. The packages are cached, so only the first run needs the network.
func Install(t testing.TB, manifest string) Packages {
	t.Helper()
	if _, err := exec.LookPath("npm"); err != nil {
		t.Skipf("needs Node.js with npm: the clients in %s were not tested", manifest)
	}
	list, err := os.ReadFile(manifest)
	if err != nil {
		t.Fatal(err)
	}

	return Packages(installed.Dir(t, "node", list, func(dir string) {
		if err := os.WriteFile(filepath.Join(dir, "package.json"), list, 0o644); err != nil {
			t.Fatal(err)
		}

		ctx, cancel := context.WithTimeout(t.Context(), cluster.Patience)
		defer cancel()
		cmd := exec.CommandContext(ctx, "npm", "install", "--engine-strict", "--ignore-scripts", "--no-audit")
		cmd.Dir = dir
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%v: %v\n%s", cmd, err, out)
		}
	}))
}

// Command returns a command that runs Node.js with the packages. Only require finds them, and import does not.
func (p Packages) Command(ctx context.Context, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, "node", args...)
	cmd.Env = append(os.Environ(), "NODE_PATH="+filepath.Join(string(p), "node_modules"))
	return cmd
}
