package directive

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// splitPattern returns the folder of a package pattern and whether the pattern
// includes the folders below it.
func splitPattern(pattern string) (root string, below bool) {
	root, below = strings.CutSuffix(filepath.ToSlash(pattern), "...")
	if below && (root == "" || strings.HasSuffix(root, "/")) {
		return filepath.Clean(root), true
	}
	return filepath.Clean(pattern), false
}

// moduleRoot returns the nearest folder above dir, or dir itself, that has a
// go.mod file. It is empty if there is none.
func moduleRoot(dir string) string {
	for {
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
			return dir
		}
		parent := filepath.Dir(dir)
		if parent == dir {
			return ""
		}
		dir = parent
	}
}

// Matches reports whether a package pattern matches a folder. Both are paths
// from the working directory.
func Matches(pattern, dir string) bool {
	root, below := splitPattern(pattern)
	relative, err := filepath.Rel(root, dir)
	return err == nil && (relative == "." || below && filepath.IsLocal(relative))
}

// IsSkipped reports whether "./..." leaves out folders of this name.
func IsSkipped(name string) bool {
	return name[0] == '.' || name[0] == '_' || name == "testdata" || name == "vendor"
}

// foldersBelow returns root and the folders below it in which the go command
// looks for packages: not those of other modules, vendor, testdata, names that
// begin with a dot or an underscore, and ignored ones. It continues after
// folders that it cannot read; the errors name them.
func foldersBelow(root string, isIgnored func(dir string) bool) ([]string, error) {
	var dirs []string
	var unreadable []error
	// The separator makes WalkDir follow a root that is a symbolic link.
	filepath.WalkDir(root+string(filepath.Separator), func(path string, e fs.DirEntry, err error) error {
		path = filepath.Clean(path)
		if err != nil {
			unreadable = append(unreadable, err)
			return fs.SkipDir
		}
		if !e.IsDir() {
			return nil
		}
		if name := e.Name(); path != root {
			if IsSkipped(name) || isIgnored(path) {
				return fs.SkipDir
			}
			if _, err := os.Stat(filepath.Join(path, "go.mod")); err == nil {
				return fs.SkipDir
			}
		}
		dirs = append(dirs, path)
		return nil
	})
	return dirs, errors.Join(unreadable...)
}

// ignoredBy returns a function that reports whether a folder is on the ignore list
// in the go.mod file of a module.
func ignoredBy(module string) (func(dir string) bool, error) {
	none := func(string) bool { return false }
	text, err := os.ReadFile(filepath.Join(module, "go.mod"))
	if err != nil || !strings.Contains(string(text), "ignore") {
		return none, nil // most modules; asking the go command takes time
	}
	out, _, err := runGo(module, "mod", "edit", "-json")
	if err != nil {
		return none, err
	}
	var mod struct{ Ignore []struct{ Path string } }
	if err := json.Unmarshal(out, &mod); err != nil {
		return none, fmt.Errorf("go mod edit -json: %w", err)
	}
	return func(dir string) bool {
		absolute, err := filepath.Abs(dir)
		if err != nil {
			return false
		}
		relative, err := filepath.Rel(module, absolute)
		if err != nil {
			return false
		}
		relative = filepath.ToSlash(relative)
		return slices.ContainsFunc(mod.Ignore, func(i struct{ Path string }) bool {
			path := strings.TrimSuffix(i.Path, "/")
			if rooted, ok := strings.CutPrefix(path, "./"); ok {
				return relative == rooted
			}
			return relative == path || strings.HasSuffix(relative, "/"+path)
		})
	}, nil
}
