package manual

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"sync"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/gitrepo"
	"github.com/kgen-go/kgen/internal/testing/ports"
)

// fixtures holds what the pages share. Programs are built on first use, so that testing a single page is cheap.
type fixtures struct {
	root        string       // of the repository
	module      string       // the empty module of the tutorial, which each page copies
	broker      string       // the fake broker's executable
	env         []string     // for the scripts of pages
	installKgen func() error // provides the kgen command on the PATH in env
	buildBroker func() error
}

// buildKgen builds bin/kgen, or kgen.exe on Windows. It does so only once, because parallel tests run that file.
var buildKgen = sync.OnceValue(func() error { return build("bin/", "./cmd/kgen") })

func newFixtures(t *testing.T) *fixtures {
	t.Helper()
	dir, err := filepath.Abs(root)
	if err != nil {
		t.Fatal(err)
	}

	f := &fixtures{root: dir, broker: filepath.Join(t.TempDir(), "broker.exe")}
	f.buildBroker = sync.OnceValue(func() error { return build(f.broker, "./examples/fakebroker/cmd") })
	f.env, f.installKgen = withPath(gitrepo.Isolated(t, os.Environ()), filepath.Join(dir, "bin")), buildKgen
	if isPublished(t, root) {
		f.publishWorkingTree(t)
	}

	setup := newReader(t, f, "tutorial.md")
	script := blockWith(t, setup.page, "mod init")
	setup.prepare(script)
	setup.apply(block{language: "sh", text: script})
	f.module = setup.module
	return f
}

// publishWorkingTree makes the working tree the latest version of kgen for all pages.
func (f *fixtures) publishWorkingTree(t *testing.T) {
	t.Helper()
	repository := t.TempDir()
	gitrepo.Publish(t, root, repository)
	gitrepo.Git(t, repository, "tag", testVersion)
	m := newMachine(t, repository)
	m.serve(repository, testVersion)

	install := blockWith(t, "standalone.md", "go install")
	f.env = withPath(m.env, filepath.Join(m.home, "bin"))
	f.installKgen = sync.OnceValue(func() error {
		_, err := m.try(".", install)
		return err
	})
}

// withPath returns env with dir at the start of PATH.
func withPath(env []string, dir string) []string {
	return append(slices.Clip(env), "PATH="+dir+string(filepath.ListSeparator)+os.Getenv("PATH"))
}

// build builds a program of the checkout. Because it replaces the user's bin/kgen, it does as make does,
// and omits the revision only if git refuses to read the checkout.
func build(output, pkg string) error {
	args := []string{"-C", root, "build", "-o", output}
	if err := exec.Command("go", "-C", root, "list", "-find", pkg).Run(); err != nil {
		args = append(args, "-buildvcs=false")
	}

	out, err := exec.Command("go", append(args, pkg)...).CombinedOutput()
	if err != nil {
		return fmt.Errorf("go build %s: %w\n%s", pkg, err, out)
	}
	return nil
}

// startBroker runs a fake broker until the end of the test and returns its address.
func (f *fixtures) startBroker(t *testing.T) string {
	t.Helper()
	if err := f.buildBroker(); err != nil {
		t.Fatal(err)
	}

	cmd := exec.CommandContext(t.Context(), f.broker, "-listen", "127.0.0.1:0")
	cmd.Stderr = os.Stderr
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { cmd.Wait() })

	banner, err := bufio.NewReader(out).ReadString('\n')
	addr := regexp.MustCompile(`127\.0\.0\.1:\d+`).FindString(banner)
	if addr == "" {
		t.Fatalf("the broker printed %q, %v; want its address", banner, err)
	}
	return addr
}

// reserveAddress returns a loopback address for a program on a page to listen on.
func reserveAddress(t *testing.T) string {
	t.Helper()
	addr, release, err := ports.Reserve()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(release)
	return addr
}
