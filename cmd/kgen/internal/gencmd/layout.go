package gencmd

// This file has the checks for packages that use -file, or used to.

import (
	"path/filepath"
	"slices"

	"github.com/kgen-go/kgen/cmd/kgen/internal/base"
	"github.com/kgen-go/kgen/cmd/kgen/internal/recipe"
	"github.com/kgen-go/kgen/internal/codegen"
	"github.com/kgen-go/kgen/internal/codegen/output"
	"github.com/kgen-go/kgen/internal/text/printable"
)

// checkKeepStale returns an error if the package would not compile with files and its stale files.
func (job *packageJob) checkKeepStale(files []output.File, std base.Stdio) error {
	old, _ := output.ReadOwn(job.dir) // the directory need not exist
	pkg, _ := recipe.RegistryIn(files).Package()
	if err := codegen.CheckKept(pkg, old, files); err != nil {
		return err
	}
	if job.recipe != nil && job.recipe.File != "" {
		warnf(std, "-keep-stale keeps no messages inside %s", printable.Line(filepath.Join(job.dir, job.recipe.File)))
	}
	return nil
}

// warnRenamed warns if dir, which has no registry, has the output of -file under another name.
func warnRenamed(dir string, std base.Stdio) {
	files, _ := output.ReadOwn(dir)
	for _, f := range files {
		if args, _ := recipe.Registry(f).Args(); slices.Contains(args, "-file") {
			warnf(std, "%s: not verified: it was generated under another name; restore that name, or regenerate it with -file",
				printable.Line(filepath.Join(dir, f.Name)))
		}
	}
}
