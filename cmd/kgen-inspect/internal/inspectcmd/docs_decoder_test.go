package inspectcmd

import (
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"testing/fstest"

	"github.com/kgen-go/kgen/internal/gotool/gomod"
)

var errNoOrigin = errors.New("no origin")

func noOrigin() (gomod.Origin, error) { return gomod.Origin{}, errNoOrigin }

// decoderBuild returns the command that builds the decoder, without a network.
func decoderBuild(t *testing.T, env ...string) *exec.Cmd {
	t.Helper()
	if _, err := exec.LookPath("go"); err != nil {
		t.Skip("needs the go command")
	}

	build := decoderCommand(filepath.Join(t.TempDir(), "decoder.wasm"))
	build.Env = append(append(build.Env, "GOPROXY=off"), env...)
	return build
}

func TestDecoderPrefersOriginToCurrentModule(t *testing.T) {
	build := decoderBuild(t)

	err := selectModule(build, t.TempDir(), func() (gomod.Origin, error) { return gomod.Origin{Checkout: "clone"}, nil })

	if err != nil || build.Dir != "clone" {
		t.Errorf("selectModule() = %v and the directory %q, want the checkout", err, build.Dir)
	}
}

func TestDecoderFallsBackToCurrentModule(t *testing.T) {
	build := decoderBuild(t)

	err := selectModule(build, t.TempDir(), noOrigin)

	if err != nil || build.Dir != "" {
		t.Errorf("selectModule() = %v and the directory %q, want the current one", err, build.Dir)
	}
}

func TestDecoderBuildsWhereGitCannotReadTheCheckout(t *testing.T) {
	checkout := t.TempDir()
	err := os.CopyFS(checkout, fstest.MapFS{
		".git":                     {Mode: fs.ModeDir},
		"go.mod":                   {Data: []byte("module github.com/kgen-go/kgen\n\ngo " + gomod.MinGo + "\n")},
		"cmd/kgen-decoder/main.go": {Data: []byte("package main\n\nfunc main() {}\n")},
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(checkout)

	for name, findOrigin := range map[string]func() (gomod.Origin, error){
		"origin":         func() (gomod.Origin, error) { return gomod.Origin{Checkout: checkout}, nil },
		"current_module": noOrigin,
	} {
		t.Run(name, func(t *testing.T) {
			build := decoderBuild(t, "GOFLAGS=-buildvcs=auto", "GOWORK=off")
			build.Args = slices.Insert(build.Args, 2, "-n") // loads the packages, but compiles nothing
			if err := selectModule(build, t.TempDir(), findOrigin); err != nil {
				t.Fatal(err)
			}

			out, err := build.CombinedOutput()

			if err != nil {
				t.Errorf("%v: %v\n%s", build, err, out)
			}
		})
	}
}

// With -mod=mod, the go command would add a requirement for the replaced module.
func TestSearchForDecoderKeepsGoMod(t *testing.T) {
	const goMod = "module m\n\ngo " + gomod.MinGo + "\n\nreplace github.com/kgen-go/kgen => ./kgen\n"
	build := decoderBuild(t, "GOFLAGS=-mod=mod", "GOWORK=off")
	t.Chdir(t.TempDir())
	for name, text := range map[string]string{
		"go.mod":                        goMod,
		"kgen/go.mod":                   "module github.com/kgen-go/kgen\n\ngo " + gomod.MinGo + "\n",
		"kgen/cmd/kgen-decoder/main.go": "package main\n",
	} {
		if err := errors.Join(os.MkdirAll(filepath.Dir(name), 0o755), os.WriteFile(name, []byte(text), 0o644)); err != nil {
			t.Fatal(err)
		}
	}

	err := selectModule(build, t.TempDir(), noOrigin)

	if !errors.Is(err, errNoOrigin) {
		t.Errorf("selectModule() = %v, want the error about the origin", err)
	}
	if got, err := os.ReadFile("go.mod"); err != nil || string(got) != goMod {
		t.Errorf("go.mod has changed to %q, %v", got, err)
	}
}
