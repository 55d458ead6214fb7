package gencmd

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"

	"github.com/kgen-go/kgen/cmd/kgen/internal/base"
	"github.com/kgen-go/kgen/internal/codegen/output"
	"github.com/kgen-go/kgen/internal/gotool/gomod"
	"github.com/kgen-go/kgen/internal/text/phrase"
)

// startPackage writes the package and adds kgen to the module. After an error both are
// unchanged.
func startPackage(ctx context.Context, opts *generateOptions, module *gomod.Module, path string, files []output.File, std base.Stdio) (err error) {
	defer base.Announce(std.Err, "adding kgen to go.mod and compiling it; this can take a minute the first time")()
	tidy := module.IsTidy(ctx)
	restore, err := module.Save()
	if err != nil {
		return err
	}
	remove, err := writePackage(ctx, opts.out, files)
	if err != nil {
		return err
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, remove(), restore())
		}
	}()
	hadKgen := module.HasKgen()
	checkout, err := module.AddKgen(ctx, opts.out, tidy)
	if err != nil {
		return err
	}
	if hadKgen {
		// The module may use another version of kgen, whose output differs.
		cmd := exec.CommandContext(ctx, "go", "tool", "kgen", "-update", ".")
		cmd.Dir = opts.out
		if out, err := cmd.CombinedOutput(); err != nil {
			return fmt.Errorf("go tool kgen -update %s: %w\n%s", opts.out, err, bytes.ReplaceAll(bytes.TrimSpace(out), []byte("kgen: "), nil))
		}
	}
	fmt.Fprintf(std.Out, "Package %s is ready, with %s in %s.\n", path, phrase.Count(len(files), "file"), opts.out)
	if checkout != "" {
		fmt.Fprintf(std.Out, "go.mod takes kgen from %s.\n", checkout)
	}
	fmt.Fprintf(std.Out, `
Next, see how to use it:
	go doc %s
After changing doc.go or the schemas, generate again:
	go generate ./...
In CI, check that the generated code is up to date:
	go tool kgen -check ./...
`, path)
	return nil
}

// writePackage writes files to a folder without Go files. The function it returns
// removes what was written.
func writePackage(ctx context.Context, dir string, files []output.File) (remove func() error, err error) {
	created := "" // the highest folder that did not exist
	for folder := filepath.Clean(dir); ; folder = filepath.Dir(folder) {
		if _, err := os.Stat(folder); err == nil {
			break
		}
		created = folder
	}
	remove = func() error {
		if created != "" {
			return os.RemoveAll(created)
		}
		var failures []error
		for _, f := range files {
			if err := os.Remove(filepath.Join(dir, f.Name)); err != nil && !errors.Is(err, os.ErrNotExist) {
				failures = append(failures, err)
			}
		}
		return errors.Join(failures...)
	}
	doc, generated := files[0], files[1:]
	if err = os.MkdirAll(dir, 0o755); err == nil {
		err = os.WriteFile(filepath.Join(dir, doc.Name), doc.Content, 0o644)
	}
	if err == nil {
		_, err = output.Apply(ctx, dir, generated, nil)
	}
	if err != nil {
		return nil, errors.Join(err, remove())
	}
	return remove, nil
}
