package gencmd

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/kgen-go/kgen/internal/codegen"
	"github.com/kgen-go/kgen/internal/codegen/output"
	"github.com/kgen-go/kgen/internal/gotool/directive"
)

// notGenerated is the last line of each registry in a copy of a repository, until
// kgen writes the registry again. So it shows which packages a directive has
// generated.
const notGenerated = "\n// not generated again\n"

// addIndirect runs the directives that may run kgen in another way than by a
// plain command, such as through a shell, in a copy of the repository. It adds a
// job for each package that they generate there. A directive that does not name
// kgen may still run it, in a script, if kgen has made its package and no plain
// directive does.
func (all jobs) addIndirect(directives []directive.Directive, made map[string]madePackage) error {
	byRepository := map[string][]directive.Directive{}
	for _, d := range directives {
		dir := filepath.Dir(d.File)
		if _, plain := plainArguments(&d); plain {
			continue
		}
		_, wasMade := made[dir]
		if namesKgen(&d) || !all.has(dir) && (wasMade || hasOwnFiles(dir)) {
			root := directive.RepositoryRoot(absolute(dir))
			byRepository[root] = append(byRepository[root], d)
		}
	}
	var failures []error
	for root, directives := range byRepository {
		failures = append(failures, all.runIndirect(root, directives))
	}
	return errors.Join(failures...)
}

// runIndirect runs directives in a copy of the repository in the folder root.
func (all jobs) runIndirect(root string, directives []directive.Directive) error {
	replica, err := directive.NewReplica(root)
	if err != nil {
		return err
	}
	defer replica.Close()
	registries, err := replica.Files(codegen.RegistryFile)
	if err != nil {
		return err
	}
	for _, file := range registries {
		if err := markNotGenerated(file); err != nil {
			return err
		}
	}
	run := map[string]bool{}
	for _, d := range directives {
		dir := filepath.Dir(d.File)
		if key := dir + "\n" + d.Text; run[key] { // go generate has run both
			continue
		} else {
			run[key] = true
		}
		if err := replica.Run(&d); err != nil {
			all.add(&packageJob{dir: dir, from: []string{dir}, err: err})
		}
	}
	if registries, err = replica.Files(codegen.RegistryFile); err != nil {
		return err
	}
	for _, file := range registries {
		text, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		if !output.IsOwn(codegen.RegistryFile, text) || bytes.HasSuffix(text, []byte(notGenerated)) {
			continue
		}
		dir, err := replica.Original(filepath.Dir(file))
		if err != nil {
			return err
		}
		files, err := ownFiles(filepath.Dir(file))
		if err != nil {
			return err
		}
		all.add(&packageJob{dir: dir, from: []string{dir}, opts: &generateOptions{}, files: files})
	}
	return nil
}

func markNotGenerated(file string) error {
	text, err := os.ReadFile(file)
	if err != nil || !output.IsOwn(codegen.RegistryFile, text) {
		return err
	}
	info, err := os.Stat(file)
	if err != nil {
		return err
	}
	if err := os.WriteFile(file, append(text, notGenerated...), 0o644); err != nil {
		return err
	}
	return os.Chtimes(file, info.ModTime(), info.ModTime())
}

// hasOwnFiles reports whether kgen has generated files in a folder, whose registry can be
// missing.
func hasOwnFiles(dir string) bool {
	files, err := ownFiles(dir)
	return err == nil && len(files) > 0
}

// ownFiles returns the files in a folder that kgen has generated.
func ownFiles(dir string) ([]output.File, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	var files []output.File
	for _, e := range entries {
		if e.IsDir() || strings.HasPrefix(e.Name(), ".") {
			continue
		}
		content, err := os.ReadFile(filepath.Join(dir, e.Name()))
		if errors.Is(err, fs.ErrNotExist) {
			continue // a broken link
		}
		if err != nil {
			return nil, err
		}
		if content = bytes.ReplaceAll(content, []byte("\r\n"), []byte("\n")); output.IsOwn(e.Name(), content) && !output.IsEmptied(content) {
			files = append(files, output.File{Name: e.Name(), Content: content})
		}
	}
	return files, nil
}
