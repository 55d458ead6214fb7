package gencmd

import (
	"os"
	"path/filepath"
	"strings"

	"github.com/kgen-go/kgen/internal/gotool/directive"
	"github.com/kgen-go/kgen/internal/schema"
)

// shortPath returns path relative to the working directory, or the absolute path if
// that is shorter, with forward slashes. It also reports whether path is inside the
// working directory.
func shortPath(path string) (short string, within bool) {
	absolute, err := filepath.Abs(path)
	if err != nil {
		return filepath.ToSlash(path), false
	}
	wd, err := os.Getwd()
	if err != nil {
		return filepath.ToSlash(path), false
	}
	relative, err := filepath.Rel(wd, absolute)
	if err != nil {
		return filepath.ToSlash(absolute), false
	}
	within = filepath.IsLocal(relative)
	if len(relative) > len(absolute) {
		relative = absolute
	}
	return filepath.ToSlash(relative), within
}

// pathFrom returns a path relative to the folder dir, with forward slashes. The given
// path is absolute or relative to the working directory. An absolute path that leads
// out of the repository stays absolute, because the relative path would differ
// between checkouts.
func pathFrom(dir, path string) (string, error) {
	if strings.HasPrefix(path, schema.EmbeddedPrefix) {
		return path, nil
	}
	if filepath.IsAbs(path) {
		root := directive.RepositoryRoot(target(absolute(dir)))
		if way, err := filepath.Rel(root, target(path)); err != nil || !filepath.IsLocal(way) {
			return filepath.ToSlash(filepath.Clean(path)), nil
		}
	}
	from, err := filepath.Abs(dir)
	if err != nil {
		return "", err
	}
	to, err := filepath.Abs(path)
	if err != nil {
		return "", err
	}
	relative, err := filepath.Rel(from, to)
	if err != nil {
		return filepath.ToSlash(to), nil
	}
	// If dir is a symbolic link, the path starts at its target.
	if from = target(from); !sameFile(filepath.Join(from, relative), path) {
		if way, err := filepath.Rel(from, filepath.Join(target(filepath.Dir(to)), filepath.Base(to))); err == nil {
			relative = way
		}
	}
	return filepath.ToSlash(relative), nil
}

// pathIn is the inverse of pathFrom: it turns a path relative to dir into one relative
// to the working directory.
func pathIn(dir, path string) string {
	local := filepath.FromSlash(path)
	if filepath.IsAbs(local) || strings.HasPrefix(path, schema.EmbeddedPrefix) {
		return path
	}
	joined := filepath.Join(dir, local)
	if real := filepath.Join(target(dir), local); !sameFile(joined, real) {
		return real
	}
	return joined
}

// absolute returns the absolute path. If there is no working directory, it returns path
// unchanged, and reading it will fail.
func absolute(path string) string {
	if abs, err := filepath.Abs(path); err == nil {
		return abs
	}
	return path
}

// target resolves the symbolic links in path. The end of path may be missing on disk.
func target(path string) string {
	if real, err := filepath.EvalSymlinks(path); err == nil {
		return real
	}
	if dir := filepath.Dir(path); dir != path {
		return filepath.Join(target(dir), filepath.Base(path))
	}
	return path
}

// sameFile reports whether both paths lead to the same file or folder.
func sameFile(a, b string) bool {
	x, errX := os.Stat(a)
	y, errY := os.Stat(b)
	return errX == nil && errY == nil && os.SameFile(x, y)
}

// isSameFolder reports whether a and b are the same folder, which may be missing.
func isSameFolder(a, b string) bool {
	if absA, err := filepath.Abs(a); err == nil {
		if absB, err := filepath.Abs(b); err == nil && absA == absB {
			return true
		}
	}
	return sameFile(a, b)
}
