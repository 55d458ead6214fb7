package directive

import (
	"os"
	"path/filepath"

	"github.com/kgen-go/kgen/internal/gotool/gomod"
	"github.com/kgen-go/kgen/internal/gotool/sandbox"
)

// RepositoryRoot returns the root of the repository that contains the absolute path
// dir: the nearest directory with .git, or else with go.work, or else with go.mod.
func RepositoryRoot(dir string) string {
	for _, name := range []string{".git", "go.work", "go.mod"} {
		if root := gomod.FindUp(absolute(dir), hasEntry(name)); root != "" {
			return root
		}
	}
	return dir
}

// moduleRoot returns the root of the module that contains dir, or "".
func moduleRoot(dir string) string { return gomod.Root(absolute(dir)) }

// hasEntry returns a function that reports whether a directory contains name.
func hasEntry(name string) func(dir string) bool {
	return func(dir string) bool { return exists(filepath.Join(dir, name)) }
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

func isDir(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}

// inDir returns the path that a process running in dir means by path.
func inDir(dir, path string) string {
	if filepath.IsAbs(path) {
		return filepath.Clean(path)
	}
	return filepath.Join(dir, path)
}

// absolute is like filepath.Abs, but returns path if there is no working directory.
func absolute(path string) string {
	if abs, err := filepath.Abs(path); err == nil {
		return abs
	}
	return path
}

// relative returns path relative to the working directory, if possible.
func relative(path string) string {
	if !filepath.IsAbs(path) {
		return filepath.Clean(path)
	}
	if rel, err := filepath.Rel(sandbox.RealPath("."), sandbox.RealPath(path)); err == nil {
		return rel
	}
	return path
}
