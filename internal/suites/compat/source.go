package compat

import (
	"fmt"
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// modulePath is the import path of the module that the records are about.
const modulePath = "github.com/kgen-go/kgen"

// A sources type-checks packages from their source code, without the go command.
// It implements [types.Importer].
type sources struct {
	parent   *sources          // if not nil, imports the packages that are not in dirs
	root     string            // root directory of kgen's module
	dirs     map[string]string // directories of packages outside that module, by import path
	context  build.Context
	files    *token.FileSet
	packages map[string]*types.Package
}

// newSources returns the sources of the module at root. The platform is
// always linux/amd64, so that the result is the same everywhere.
func newSources(root string) (*sources, error) {
	// go test puts the directory of its own go command first in PATH.
	command, err := exec.LookPath("go")
	if err != nil {
		return nil, fmt.Errorf("locating GOROOT: %w", err)
	}
	command, err = filepath.EvalSymlinks(command)
	if err != nil {
		return nil, err
	}
	s := &sources{
		root: root, context: build.Default,
		files: token.NewFileSet(), packages: map[string]*types.Package{"unsafe": types.Unsafe},
	}
	s.context.GOOS, s.context.GOARCH, s.context.CgoEnabled = "linux", "amd64", false
	s.context.GOROOT = filepath.Dir(filepath.Dir(command))
	return s, nil
}

// with returns an importer that adds the packages in dirs to those of s.
func (s *sources) with(dirs map[string]string) *sources {
	return &sources{parent: s, dirs: dirs, context: s.context, files: s.files, packages: map[string]*types.Package{}}
}

// Import implements [types.Importer]. It ignores the bodies of functions.
func (s *sources) Import(path string) (*types.Package, error) {
	if p := s.packages[path]; p != nil {
		return p, nil
	}
	dir, found := s.dirs[path]
	if !found && s.parent != nil {
		return s.parent.Import(path)
	}
	if !found {
		dir, found = s.locate(path)
	}
	if !found {
		// Stub out third-party packages, which the exported API does not mention.
		p := types.NewPackage(path, path[strings.LastIndexByte(path, '/')+1:])
		p.MarkComplete()
		s.packages[path] = p
		return p, nil
	}
	files, err := s.parse(dir, false)
	if err != nil {
		return nil, err
	}
	p, _ := s.check(path, files, true)
	s.packages[path] = p
	return p, nil
}

// locate returns the directory of a package in kgen or the standard library.
func (s *sources) locate(path string) (dir string, found bool) {
	if rest, own := strings.CutPrefix(path, modulePath); own {
		return filepath.Join(s.root, filepath.FromSlash(rest)), true
	}
	for _, parent := range []string{"src", "src/vendor"} {
		dir = filepath.Join(s.context.GOROOT, filepath.FromSlash(parent), filepath.FromSlash(path))
		if info, err := os.Stat(dir); err == nil && info.IsDir() {
			return dir, true
		}
	}
	return "", false
}

// parse parses the Go files in dir that belong to the platform, with the tests of
// the package if tests is set.
func (s *sources) parse(dir string, tests bool) ([]*ast.File, error) {
	found, err := s.context.ImportDir(dir, 0)
	if err != nil {
		return nil, err
	}
	names := found.GoFiles
	if tests {
		names = append(names, found.TestGoFiles...)
	}
	files := make([]*ast.File, len(names))
	for i, name := range names {
		files[i], err = parser.ParseFile(s.files, filepath.Join(dir, name), nil, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
	}
	return files, nil
}

// check type-checks a package and returns the errors in it.
func (s *sources) check(path string, files []*ast.File, ignoreBodies bool) (p *types.Package, failures []types.Error) {
	config := types.Config{
		Importer: s, IgnoreFuncBodies: ignoreBodies, Sizes: types.SizesFor("gc", "amd64"),
		Error: func(err error) { failures = append(failures, err.(types.Error)) },
	}
	p, _ = config.Check(path, s.files, files, nil)
	return p, failures
}

// publicPackages returns the import paths of kgen's packages that users can import.
func (s *sources) publicPackages() ([]string, error) {
	root := s.root
	var paths []string
	err := filepath.WalkDir(root, func(dir string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.IsDir() {
			return err
		}
		name := entry.Name()
		if dir != root {
			_, err := os.Stat(filepath.Join(dir, "go.mod"))
			if err == nil || name == "internal" || name == "testdata" || strings.HasPrefix(name, ".") || strings.HasPrefix(name, "_") {
				return filepath.SkipDir
			}
		}
		found, err := build.ImportDir(dir, 0)
		if err != nil || len(found.GoFiles) == 0 || found.Name == "main" {
			return nil // not an importable package
		}
		relative, err := filepath.Rel(root, dir)
		paths = append(paths, modulePath+"/"+filepath.ToSlash(relative))
		return err
	})
	if err == nil && len(paths) == 0 {
		err = fmt.Errorf("no packages in %s", root)
	}
	return paths, err
}
