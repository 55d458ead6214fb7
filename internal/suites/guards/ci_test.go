package guards

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
)

// runBesideCheckout runs a script in a new directory. Besides the given files, the directory has
// kgen's Makefile and CI scripts in kgen. The programs in bin replace those on the PATH.
func runBesideCheckout(t *testing.T, files map[string]string, script string) (string, error) {
	t.Helper()
	needOnUnix(t, "make", "bash")

	tree := fstest.MapFS{}
	for name, text := range files {
		tree[name] = &fstest.MapFile{Data: []byte(text), Mode: 0o755}
	}
	for _, name := range []string{"Makefile", ".ci/fuzz", ".ci/run"} {
		text, err := os.ReadFile("../../../" + name)
		if err != nil {
			t.Fatal(err)
		}
		tree["kgen/"+name] = &fstest.MapFile{Data: text, Mode: 0o755}
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, tree); err != nil {
		t.Fatal(err)
	}

	cmd := exec.Command("sh", "-ec", script)
	cmd.Dir = dir
	cmd.Env = []string{"PATH=" + filepath.Join(dir, "bin") + ":" + os.Getenv("PATH")}
	out, err := cmd.Output()
	return string(out), err
}

func TestFuzzTriesEveryTarget(t *testing.T) {
	files := map[string]string{
		"bin/go":                 "#!/bin/sh\necho \"with $GOTOOLCHAIN\"\ncase \"$*\" in *FuzzBad*) exit 1 ;; esac\n",
		"kgen/a/a_test.go":       "func FuzzBad(\nfunc FuzzGood(\n",
		"kgen/interop/b_test.go": "func FuzzOther(\n",
	}

	out, err := runBesideCheckout(t, files, "cd kgen; make fuzz STABLE=go1.99.0")

	const want = "with go1.99.0\nFAILED ./a FuzzBad\n2 passed, 1 failed\n"
	if err == nil || !strings.HasSuffix(out, want) {
		t.Errorf("make fuzz: error %v, output:\n%s\nwant a failure that ends in:\n%s", err, out, want)
	}
}

func TestCIUsesOnlyCompleteSharedDirectory(t *testing.T) {
	files := map[string]string{"bin/make": "#!/bin/sh\nenv\n"}
	variable := regexp.MustCompile(`(?m)^KGEN_(SCHEMAS|VECTORS|SEEDS)=`)
	for _, c := range []struct {
		name, directories string
		want              int
	}{
		{"unrelated", "shared/photos", 0},
		{"incomplete", "shared/golden", 0},
		{"complete", "shared/kafka-schemas shared/golden shared/seeds", 3},
	} {
		t.Run(c.name, func(t *testing.T) {
			out, err := runBesideCheckout(t, files, "mkdir -p "+c.directories+"; kgen/.ci/run build")
			if err != nil {
				t.Fatal(err, out)
			}

			if got := variable.FindAllString(out, -1); len(got) != c.want {
				t.Errorf(".ci/run sets %q, want %d variables", got, c.want)
			}
		})
	}
}

func TestCIRunsTestsWithoutRoot(t *testing.T) {
	for _, c := range []struct {
		name, uid, steps string
		want             []string
	}{
		{"root", "0", "test lint testall", []string{"unprivileged test testall", "make lint"}},
		{"root, one step", "0", "build testall", []string{"make build", "unprivileged testall"}},
		{"root, releases compiled once", "0", "testall lint apidiff", []string{"unprivileged testall apidiff", "make lint"}},
		{"user", "1000", "test lint testall", []string{"make test", "make lint", "make testall"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			files := map[string]string{
				"bin/id":                "#!/bin/sh\necho " + c.uid + "\n",
				"bin/make":              "#!/bin/sh\necho make \"$@\"\n",
				"kgen/.ci/unprivileged": "#!/bin/sh\necho unprivileged \"$@\"\n",
			}
			for _, tool := range []string{"actionlint", "busybox", "fish", "node", "tsc", "zsh"} {
				files["bin/"+tool] = "#!/bin/sh\n" // or .ci/run would install it
			}

			out, err := runBesideCheckout(t, files, "kgen/.ci/run "+c.steps)
			if err != nil {
				t.Fatal(err, out)
			}

			got := regexp.MustCompile(`(?m)^(make|unprivileged) .*`).FindAllString(out, -1)
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("commands (-want +got):\n%s", diff)
			}
		})
	}
}
