// Package gomod finds the Go module that a folder belongs to, and adds kgen to
// it as a tool.
package gomod

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

const (
	kgenModule = "github.com/kgen-go/kgen"
	kgenTool   = kgenModule + "/cmd/kgen"
)

// A Module is a Go module on disk.
type Module struct {
	Dir  string // the absolute folder of its go.mod
	Path string // the module path, such as example.com/app
	Go   string // the version in the go line
	// Workspace is the folder of the go.work file in use, or empty.
	Workspace string

	hasTool  bool   // go.mod has the tool line for kgen
	requires bool   // go.mod requires the module of kgen, in any version
	replaced string // what replaces the module of kgen, or empty
}

// ErrNoModule means that there is no go.mod in a folder or above it.
var ErrNoModule = errors.New("no go.mod")

// Find returns the module that the folder dir belongs to. The folder itself may
// be missing.
func Find(dir string) (*Module, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}
	root, found := above(dir, func(folder string) bool {
		info, err := os.Stat(filepath.Join(folder, "go.mod"))
		return err == nil && !info.IsDir()
	})
	if !found {
		return nil, ErrNoModule
	}
	m := &Module{Dir: root}
	return m, m.read()
}

// above returns the first of dir and the folders above it that ok accepts.
func above(dir string, ok func(folder string) bool) (folder string, found bool) {
	for {
		if ok(dir) {
			return dir, true
		}
		parent := filepath.Dir(dir)
		if parent == dir {
			return "", false
		}
		dir = parent
	}
}

// read fills m from its go.mod and from the workspace around it.
func (m *Module) read() error {
	text, err := m.run(context.Background(), false, "mod", "edit", "-json")
	if err != nil {
		return err
	}
	var file struct {
		Module  struct{ Path string }
		Go      string
		Require []struct{ Path string }
		Tool    []struct{ Path string }
		Replace []struct{ Old, New struct{ Path string } }
	}
	if err := json.Unmarshal(text, &file); err != nil {
		return fmt.Errorf("go mod edit -json: %w", err)
	}
	m.Path, m.Go = file.Module.Path, file.Go
	for _, tool := range file.Tool {
		m.hasTool = m.hasTool || tool.Path == kgenTool
	}
	for _, r := range file.Require {
		m.requires = m.requires || r.Path == kgenModule
	}
	for _, r := range file.Replace {
		if r.Old.Path == kgenModule {
			m.replaced = r.New.Path
		}
	}
	work, err := m.run(context.Background(), true, "env", "GOWORK")
	if err != nil {
		return err
	}
	if path := string(bytes.TrimSpace(work)); path != "" && path != "off" {
		m.Workspace = filepath.Dir(path)
		return m.checkWorkspace()
	}
	return nil
}

// checkWorkspace returns an error if the workspace leaves the module out.
func (m *Module) checkWorkspace() error {
	text, err := m.run(context.Background(), true, "work", "edit", "-json")
	if err != nil {
		return err
	}
	var file struct{ Use []struct{ DiskPath string } }
	if err := json.Unmarshal(text, &file); err != nil {
		return fmt.Errorf("go work edit -json: %w", err)
	}
	own, err := os.Stat(m.Dir)
	if err != nil {
		return err
	}
	for _, use := range file.Use {
		path := filepath.FromSlash(use.DiskPath)
		if !filepath.IsAbs(path) {
			path = filepath.Join(m.Workspace, path)
		}
		if info, err := os.Stat(path); err == nil && os.SameFile(info, own) {
			return nil
		}
	}
	return fmt.Errorf("module %s is not in the workspace %s; add it first, with: go work use %s",
		m.Path, filepath.Join(m.Workspace, "go.work"), m.Dir)
}

// run runs the go command in the module's folder and returns what it prints. The
// workspace is ignored unless inWorkspace is set.
func (m *Module) run(ctx context.Context, inWorkspace bool, args ...string) ([]byte, error) {
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Dir = m.Dir
	cmd.Env = append(os.Environ(), "PWD="+m.Dir)
	if !inWorkspace {
		cmd.Env = append(cmd.Env, "GOWORK=off")
	}
	var stdout, stderr bytes.Buffer
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	err := cmd.Run()
	switch {
	case err == nil:
		return stdout.Bytes(), nil
	case errors.Is(err, exec.ErrNotFound):
		return nil, errors.New("cannot find the go command; install Go, or add it to PATH")
	case ctx.Err() != nil:
		return nil, context.Cause(ctx)
	}
	return nil, fmt.Errorf("go %s: %w\n%s", strings.Join(args, " "), err, bytes.TrimSpace(stderr.Bytes()))
}

// ImportPath returns the import path of the package in dir.
func (m *Module) ImportPath(dir string) (string, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return "", err
	}
	relative, err := filepath.Rel(m.Dir, dir)
	if err != nil {
		return "", err
	}
	return strings.TrimSuffix(m.Path+"/"+filepath.ToSlash(relative), "/."), nil
}

// HasKgen reports whether go tool kgen works in the module already. The kgen it
// runs may be another version than this one.
func (m *Module) HasKgen() bool { return m.requires || m.Path == kgenModule }

// IsTidy reports whether go mod tidy would leave the module as it is.
func (m *Module) IsTidy(ctx context.Context) bool {
	_, err := m.run(ctx, false, "mod", "tidy", "-diff")
	return err == nil
}

// AddKgen adds kgen to the module as a tool, in the version that is running: by a
// requirement, and by a replace line if kgen was built from a checkout. It returns
// that checkout, or an empty string. It keeps a requirement or replace line that
// go.mod has already. The folder dir has the generated package, so that go.mod and
// go.sum get what it needs too.
//
// Set tidy if the module was tidy before it had the package: then it is tidy again
// afterwards. Otherwise lines that have nothing to do with kgen stay as they are.
func (m *Module) AddKgen(ctx context.Context, dir string, tidy bool) (checkout string, err error) {
	if dir, err = filepath.Abs(dir); err != nil {
		return "", err
	}
	lines := ""
	if !m.hasTool {
		lines += "\ntool " + kgenTool + "\n"
	}
	if !m.HasKgen() {
		version := "v0.0.0"
		if m.replaced == "" {
			var own Origin
			if own, err = FindOrigin(); err != nil {
				return "", err
			}
			if checkout = own.Checkout; checkout != "" {
				lines += fmt.Sprintf("\nreplace %s => %q\n", kgenModule, m.replacement(checkout))
			} else {
				version = own.Version
			}
		}
		lines += fmt.Sprintf("\nrequire %s %s\n", kgenModule, version)
	}
	if err = appendTo(filepath.Join(m.Dir, "go.mod"), lines); err != nil {
		return "", err
	}
	resolve := []string{"list", "-mod=mod", "-deps", dir, "tool"}
	if tidy {
		resolve = []string{"mod", "tidy"}
	}
	if _, err = m.run(ctx, false, resolve...); err != nil {
		return "", err
	}
	return checkout, m.follow(ctx)
}

// follow updates the workspace and the vendor folder, if there are any, after a
// change of go.mod.
func (m *Module) follow(ctx context.Context) error {
	if m.Workspace != "" {
		// The go line of go.work must not be older than those of its modules.
		if _, err := m.run(ctx, true, "list", "-m"); err != nil {
			if _, err := m.run(ctx, true, "work", "use"); err != nil {
				return err
			}
		}
		if isVendored(m.Workspace) {
			_, err := m.run(ctx, true, "work", "vendor")
			return err
		}
		return nil
	}
	if isVendored(m.Dir) {
		_, err := m.run(ctx, false, "mod", "vendor")
		return err
	}
	return nil
}

func isVendored(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, "vendor", "modules.txt"))
	return err == nil
}

// Save returns a function that restores go.mod, go.sum and go.work as they are now.
func (m *Module) Save() (restore func() error, err error) {
	paths := []string{filepath.Join(m.Dir, "go.mod"), filepath.Join(m.Dir, "go.sum")}
	if m.Workspace != "" {
		paths = append(paths, filepath.Join(m.Workspace, "go.work"), filepath.Join(m.Workspace, "go.work.sum"))
	}
	saved := make([][]byte, len(paths)) // nil for a missing file
	for i, path := range paths {
		if saved[i], err = os.ReadFile(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
	}
	return func() error {
		var failures []error
		for i, path := range paths {
			now, err := os.ReadFile(path)
			switch {
			case saved[i] == nil && err == nil:
				failures = append(failures, os.Remove(path))
			case saved[i] != nil && !slices.Equal(now, saved[i]):
				failures = append(failures, os.WriteFile(path, saved[i], 0o644))
			}
		}
		return errors.Join(failures...)
	}, nil
}

// replacement returns the path of the checkout for a replace line: relative if
// the module is in the checkout or the other way round, as they move together.
func (m *Module) replacement(checkout string) string {
	relative, err := filepath.Rel(m.Dir, checkout)
	if err != nil {
		return checkout
	}
	up := strings.Trim(filepath.ToSlash(relative), "./") == "" // such as ../..
	if !up && !filepath.IsLocal(relative) {
		return checkout
	}
	if up {
		return filepath.ToSlash(relative)
	}
	return "./" + filepath.ToSlash(relative)
}

func appendTo(path, text string) error {
	if text == "" {
		return nil
	}
	f, err := os.OpenFile(path, os.O_APPEND|os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	_, err = f.WriteString(text)
	return errors.Join(err, f.Close())
}
