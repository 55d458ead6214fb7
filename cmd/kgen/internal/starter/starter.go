// Package starter chooses the commands with which hints start kgen and kgen-inspect. It reads go.mod
// and go.work itself, because the go command may be missing, or may download a toolchain first.
package starter

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"

	"github.com/kgen-go/kgen/internal/codegen/standalone"
	"github.com/kgen-go/kgen/internal/gotool/gomod"
	"github.com/kgen-go/kgen/internal/gotool/ospath"
	"github.com/kgen-go/kgen/internal/text/cmdline"
)

const inspectTool = gomod.KgenModule + "/cmd/kgen-inspect"

// Kgen returns the command that starts kgen in the current directory.
func Kgen() string {
	switch p := findPin(); {
	case p.launcher != "":
		return "go run " + p.launcher
	case p.module != "":
		return "go tool kgen"
	}
	return "kgen"
}

// Inspect returns the command that starts kgen-inspect in the current directory, and the
// commands that must run once before it. They get the version that kgen has.
func Inspect() (setup []string, command string) {
	p := findPin()
	if p.module == "" {
		return installInspect(), "kgen-inspect"
	}

	command = "go tool kgen-inspect"
	if p.launcher != "" {
		command = "go run " + p.launcher + " inspect"
	}
	if hasTool(p.module, inspectTool) {
		return nil, command
	}

	goCommand := "go"
	if !ospath.SameDir(p.module, ospath.FindEntry(".", "go.mod")) {
		goCommand += " -C " + cmdline.ForShell(filepath.ToSlash(ospath.Relative(p.module)))
	}
	// Unlike go get -tool, this does not upgrade kgen.
	return []string{goCommand + " mod edit -tool " + inspectTool, goCommand + " mod tidy"}, command
}

// installInspect returns the command that installs kgen-inspect, unless it is on the PATH.
func installInspect() []string {
	if _, err := exec.LookPath("kgen-inspect"); err == nil {
		return nil
	}

	switch origin, _ := gomod.FindOrigin(); {
	case origin.Checkout != "":
		return []string{"go -C " + cmdline.ForShell(origin.Checkout) + " install ./cmd/kgen-inspect"}
	case origin.Version != "" && origin.Clone == "":
		return []string{"go install " + inspectTool + "@" + origin.Version}
	}
	return []string{"go install ./cmd/kgen-inspect # in a clone of kgen"}
}

// A pin tells where the version of kgen for the current directory is recorded.
type pin struct {
	module   string // the directory of the module that has kgen as a tool, or ""
	launcher string // the argument of go run, if a standalone module has a launcher
}

func findPin() pin {
	hasKgen := func(module string) bool { return hasTool(module, gomod.KgenTool) }
	module := ospath.FindEntry(".", "go.mod")
	if hasKgen(module) {
		return pin{module: module}
	}

	// A standalone module pins its own kgen, which may differ from the tool of its workspace.
	launcher := filepath.Join(module, standalone.LauncherDir)
	if module != "" && ospath.Exists(filepath.Join(launcher, standalone.LauncherFile)) {
		dir := ospath.Relative(launcher)
		if filepath.IsLocal(dir) {
			dir = "./" + dir // or it would be an import path
		}
		return pin{module: filepath.Join(module, standalone.ToolDir), launcher: filepath.ToSlash(dir)}
	}

	if work := workFile(); work != "" {
		modules := usedModules(work)
		if i := slices.IndexFunc(modules, hasKgen); i >= 0 {
			return pin{module: modules[i]}
		}
	}
	return pin{}
}

// hasTool reports whether a module's go.mod has a tool directive for pkg, or its line in a block of them.
func hasTool(module, pkg string) bool {
	directive := regexp.MustCompile(`(?m)^\s*(tool\s+)?"?` + regexp.QuoteMeta(pkg) + `"?\s*(//.*)?$`)
	mod, err := os.ReadFile(filepath.Join(module, "go.mod"))
	return err == nil && directive.Match(mod)
}

// workFile returns the path of the go.work that the go command would use, or "".
// It takes GOWORK only from the environment, because go env -w refuses to store that variable.
func workFile() string {
	switch setting := os.Getenv("GOWORK"); setting {
	case "off":
		return ""
	case "", "auto":
		if root := ospath.FindEntry(".", "go.work"); root != "" {
			return filepath.Join(root, "go.work")
		}
		return ""
	default:
		return setting
	}
}

// useLine matches a use directive in go.work, or its line in a block of them, and captures the path.
// The lines of other blocks have several words, or the form key=value, which names no module.
var useLine = regexp.MustCompile(`(?m)^\s*(?:use[ \t]+)?("(?:[^"\\\n]|\\.)*"|[^\s"()]+?)[ \t\r]*(?://.*)?$`)

// usedModules returns the directories that the go.work at path uses.
func usedModules(path string) []string {
	work, _ := os.ReadFile(path) // this is only for a hint
	work = commentLine.ReplaceAll(work, nil)

	var dirs []string
	for _, match := range useLine.FindAllSubmatch(work, -1) {
		dir := string(match[1])
		if unquoted, err := strconv.Unquote(dir); err == nil {
			dir = unquoted
		}
		dirs = append(dirs, ospath.In(filepath.Dir(path), dir))
	}
	return dirs
}

var commentLine = regexp.MustCompile(`(?m)^\s*//.*`)
