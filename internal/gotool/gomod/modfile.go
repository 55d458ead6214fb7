package gomod

import (
	"context"
	"encoding/json"
	"fmt"
	"go/version"
	"path/filepath"
	"slices"
	"strings"
)

// A modFile is a go.mod or go.work file, as printed by "go mod edit -json" and "go work edit -json".
type modFile struct {
	Module    moduleVersion
	Go        string
	Toolchain string
	Require   []moduleVersion
	Replace   []struct{ Old, New moduleVersion }
	Tool      []moduleVersion
	Ignore    []struct{ Path string }
	Use       []struct{ DiskPath string }

	dir string // base of relative paths
}

// A moduleVersion is a path with an optional version. In a replacement, a path without a version is a directory.
type moduleVersion struct{ Path, Version string }

func (v moduleVersion) String() string { return strings.TrimSpace(v.Path + " " + v.Version) }

// argument returns v in the syntax of the go command's arguments.
func (v moduleVersion) argument() string { return strings.TrimSuffix(v.Path+"@"+v.Version, "@") }

func (m *Module) readModFile(ctx context.Context) (*modFile, error) {
	return m.readJSON(ctx, m.Dir, "off", "mod")
}

func (m *Module) readWorkFile(ctx context.Context) (*modFile, error) {
	return m.readJSON(ctx, filepath.Dir(m.Workspace), m.Workspace, "work")
}

// readJSON reads the go.mod or go.work file in dir.
func (m *Module) readJSON(ctx context.Context, dir, gowork, command string) (*modFile, error) {
	out, err := m.runIn(ctx, gowork, command, "edit", "-json")
	if err != nil {
		return nil, err
	}
	file := &modFile{dir: dir}
	if err := json.Unmarshal(out, file); err != nil {
		return nil, fmt.Errorf("go %s edit -json: %w", command, err)
	}
	return file, nil
}

// kgenVersion returns the version of kgen that f requires, or "".
func (f *modFile) kgenVersion() string { return versionOf(kgenModule, f.Require) }

// versionOf returns the version of a module in a list of requirements, or "".
func versionOf(path string, requirements []moduleVersion) string {
	for _, required := range requirements {
		if required.Path == path {
			return required.Version
		}
	}
	return ""
}

// goBefore reports whether f declares a Go version older than v.
func (f *modFile) goBefore(v string) bool { return version.Compare("go"+f.Go, "go"+v) < 0 }

// directives returns the directives that adding a requirement can affect. The key identifies
// a directive, and the value is the rest of its line.
func (f *modFile) directives() map[string]string {
	all := map[string]string{}
	if f.Go != "" {
		all["go"] = f.Go
	}
	if f.Toolchain != "" {
		all["toolchain"] = f.Toolchain
	}
	for _, required := range f.Require {
		all["require "+required.Path] = required.Version
	}
	for _, replace := range f.Replace {
		all["replace "+replace.Old.String()] = "=> " + replace.New.String()
	}
	for _, tool := range f.Tool {
		all["tool "+tool.Path] = ""
	}
	return all
}

// describeChanges returns a line for each directive that differs between two states of the named file.
func describeChanges(name string, before, after *modFile) []string {
	var lines []string
	old, current := before.directives(), after.directives()
	for key, value := range current {
		switch was, existed := old[key]; {
		case !existed:
			lines = append(lines, strings.TrimSpace(fmt.Sprintf("Added to %s: %s %s", name, key, value)))
		case was != value:
			lines = append(lines, fmt.Sprintf("Changed in %s: %s %s (was %s)", name, key, value, was))
		}
		delete(old, key)
	}
	for key, value := range old {
		lines = append(lines, fmt.Sprintf("Removed from %s: %s %s", name, key, value))
	}
	slices.Sort(lines)
	return lines
}
