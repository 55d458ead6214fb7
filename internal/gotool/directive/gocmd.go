package directive

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"go/build"
	"os/exec"
	"regexp"
	"strings"
)

// runGo runs the go command in dir, with additional environment variables, and
// returns its standard output.
func runGo(dir string, env []string, args ...string) ([]byte, error) {
	cmd := exec.Command("go", args...)
	cmd.Dir = dir
	cmd.Env = append(cmd.Environ(), env...)
	out, err := cmd.Output()
	var exit *exec.ExitError
	if errors.As(err, &exit) {
		return nil, fmt.Errorf("go %s: %s", args[0], bytes.TrimSpace(exit.Stderr))
	}
	return out, err
}

// goJSON is like runGo, but decodes the output into result.
func goJSON(result any, dir string, env []string, args ...string) error {
	out, err := runGo(dir, env, args...)
	if err != nil {
		return err
	}
	return json.Unmarshal(out, result)
}

// A goEnv holds settings of the go command. Empty fields have their default.
type goEnv struct {
	GOOS, GOARCH, GOROOT, GOFLAGS, GOWORK string

	CgoEnabled string `json:"CGO_ENABLED"`
}

// readGoEnv returns the settings in effect in dir, including those from go env -w.
func readGoEnv(dir string, env []string) (goEnv, error) {
	var e goEnv
	err := goJSON(&e, dir, env, "env", "-json", "GOOS", "GOARCH", "GOROOT", "GOFLAGS", "GOWORK", "CGO_ENABLED")
	return e, err
}

// goFlag matches one element of GOFLAGS, which may be quoted as a whole.
var goFlag = regexp.MustCompile(`"[^"]*"|'[^']*'|\S+`)

// flag returns the value of a flag in GOFLAGS.
func (e goEnv) flag(name string) string {
	last := ""
	for _, word := range goFlag.FindAllString(e.GOFLAGS, -1) {
		if value, found := strings.CutPrefix(strings.TrimLeft(word, `"'-`), name+"="); found {
			last = strings.Trim(value, `"'`)
		}
	}
	return last
}

// list returns the arguments for a go list that does not update go.mod.
func (e goEnv) list(args ...string) []string {
	if e.flag("mod") == "mod" {
		return append([]string{"list", "-mod=readonly"}, args...)
	}
	return append([]string{"list"}, args...)
}

func (e goEnv) tags() []string { return strings.Fields(strings.ReplaceAll(e.flag("tags"), ",", " ")) }

// context returns the build context of go generate.
func (e goEnv) context() *build.Context {
	ctxt := build.Default
	ctxt.GOOS = cmp.Or(e.GOOS, ctxt.GOOS)
	ctxt.GOARCH = cmp.Or(e.GOARCH, ctxt.GOARCH)
	ctxt.GOROOT = cmp.Or(e.GOROOT, ctxt.GOROOT)
	if e.CgoEnabled != "" {
		ctxt.CgoEnabled = e.CgoEnabled == "1"
	}
	ctxt.BuildTags = append(e.tags(), "generate")
	return &ctxt
}

// A modFile holds the paths in a go.mod or go.work file.
type modFile struct {
	Use     []struct{ DiskPath string }
	Replace []struct{ New struct{ Path string } }
	Ignore  []struct{ Path string }
}
