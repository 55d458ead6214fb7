package compat

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/tools/txtar"
)

// appPath is the module path of the recorded modules.
const appPath = "example.com/app"

// base64Ext marks binary files in an archive.
const base64Ext = ".base64"

// unpack extracts an archive to dir and adds a go.mod that replaces kgen with the
// checkout at root.
func unpack(archive *txtar.Archive, dir, root string) error {
	for _, f := range archive.Files {
		name, data := f.Name, f.Data
		if plain, encoded := strings.CutSuffix(name, base64Ext); encoded {
			decoded, err := base64.StdEncoding.DecodeString(string(bytes.TrimSpace(data)))
			if err != nil {
				return fmt.Errorf("%s: %w", name, err)
			}
			name, data = plain, decoded
		}
		path := filepath.Join(dir, filepath.FromSlash(name))
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			return err
		}
		if err := os.WriteFile(path, data, 0o644); err != nil {
			return err
		}
	}
	mod, err := os.ReadFile(filepath.Join(root, "go.mod"))
	if err != nil {
		return err
	}
	sum, err := os.ReadFile(filepath.Join(root, "go.sum"))
	if err != nil {
		return err
	}
	// Reuse kgen's requirements, so that nothing is downloaded, and its tool directive.
	rest := strings.TrimPrefix(string(mod), "module "+modulePath+"\n")
	text := fmt.Sprintf("module %s\n\nrequire %s v0.0.0\n\nreplace %[2]s => %q\n%s", appPath, modulePath, root, rest)
	if err := os.WriteFile(filepath.Join(dir, "go.mod"), []byte(text), 0o644); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, "go.sum"), sum, 0o644)
}

// pack returns an archive of the files in dir, without those that unpack adds.
func pack(dir string) (*txtar.Archive, error) {
	archive := &txtar.Archive{}
	err := filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		relative, err := filepath.Rel(dir, path)
		if err != nil || relative == "go.mod" || relative == "go.sum" {
			return err
		}
		data, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		name := filepath.ToSlash(relative)
		if bytes.IndexByte(data, 0) >= 0 {
			name, data = name+base64Ext, []byte(base64.StdEncoding.EncodeToString(data)+"\n")
		}
		archive.Files = append(archive.Files, txtar.File{Name: name, Data: data})
		return nil
	})
	return archive, err
}
