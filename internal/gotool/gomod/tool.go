package gomod

import (
	"context"
	"path/filepath"
	"strings"
)

// ToolModule returns the nested module in dir that pins kgen for m. Its go.mod need not exist.
func (m *Module) ToolModule(ctx context.Context, dir string) (*Module, error) {
	flags, err := m.runAlone(ctx, "env", "GOFLAGS")
	if err != nil {
		return nil, err
	}

	tool := &Module{
		Dir:        filepath.Join(m.Dir, dir),
		Path:       m.Path + "/" + dir,
		Repository: m.Repository,
	}
	tool.env = ToolEnv(tool.Dir, strings.TrimSpace(string(flags)))
	return tool, nil
}

// ToolEnv returns the variables for go commands in the nested module in dir, given the user's GOFLAGS.
// They override the settings that are meant for the enclosing module. The launcher,
// which cannot import kgen, has a copy of this function.
func ToolEnv(dir, goflags string) []string {
	mode := "readonly"
	if exists(filepath.Join(dir, "vendor")) {
		mode = "vendor"
	}
	return []string{"GOWORK=off", "GOFLAGS=" + goflags + " -modfile= -mod=" + mode}
}
