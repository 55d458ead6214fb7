package schemacmd

// This file chooses the command with which pull's hints start. It reads go.mod and go.work itself,
// because the go command may be missing, or may download a toolchain first.

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"

	"github.com/kgen-go/kgen/internal/codegen/standalone"
	"github.com/kgen-go/kgen/internal/gotool/ospath"
)

// kgenCommand returns the command that starts kgen in the current directory.
func kgenCommand() string {
	module := ospath.FindEntry(".", "go.mod")
	if hasKgenTool(module) {
		return "go tool kgen"
	}

	// A standalone module pins its own kgen, which may differ from the tool of its workspace.
	launcher := filepath.Join(module, standalone.LauncherDir)
	if module != "" && ospath.Exists(filepath.Join(launcher, standalone.LauncherFile)) {
		dir := ospath.Relative(launcher)
		if filepath.IsLocal(dir) {
			dir = "./" + dir // or it would be an import path
		}
		return "go run " + filepath.ToSlash(dir)
	}

	if work := workFile(); work != "" && slices.ContainsFunc(usedModules(work), hasKgenTool) {
		return "go tool kgen"
	}
	return "kgen"
}

// kgenTool matches kgen's tool directive in go.mod, or its line in a block of them.
var kgenTool = regexp.MustCompile(`(?m)^\s*(tool\s+)?"?` +
	regexp.QuoteMeta("github.com/kgen-go/kgen/cmd/kgen") + `"?\s*(//.*)?$`)

func hasKgenTool(module string) bool {
	mod, err := os.ReadFile(filepath.Join(module, "go.mod"))
	return err == nil && kgenTool.Match(mod)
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
