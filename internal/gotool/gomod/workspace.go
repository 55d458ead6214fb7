package gomod

import (
	"context"
	"path/filepath"

	"github.com/kgen-go/kgen/internal/gotool/gocmd"
	"github.com/kgen-go/kgen/internal/gotool/ospath"
)

// WorkspaceModules returns the absolute roots of the modules below dir that dir's workspace
// uses. It returns none if there is no workspace, or if the go command cannot run in dir.
func WorkspaceModules(ctx context.Context, dir string) ([]string, error) {
	command := gocmd.Command{Dir: dir}
	env, _ := command.Settings() // the caller's next go command reports the problem
	if !filepath.IsAbs(env.GOWORK) {
		return nil, nil
	}

	work, err := ReadFile(ctx, command, "work")
	if err != nil {
		return nil, err
	}

	var roots []string
	for _, use := range work.Use {
		root := ospath.In(filepath.Dir(env.GOWORK), use.DiskPath)
		if ospath.Contains(ospath.Real(dir), ospath.Real(root)) {
			roots = append(roots, root)
		}
	}
	return roots, nil
}
