package gencmd

import (
	"flag"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/cmd/kgen/internal/base"
	"github.com/kgen-go/kgen/internal/codegen"
)

// notStamped lists the flags that the registry does not record, because they do not
// change the contents of the files. The files have the name of the package anyway.
var notStamped = []string{"out", "package", "check", "diff", "update", "keep-stale", "report", "format", "v"}

// pathFlags lists the flags whose values are paths.
var pathFlags = []string{"schemas", "overlay", "templates", "licence"}

// arguments returns the flags that the registry records, in a fixed order and with
// paths relative to the output folder. So the same output has the same arguments,
// whatever the working directory was.
func (opts *generateOptions) arguments() ([]string, error) {
	var arguments []string
	var failed error
	opts.flags.Visit(func(f *flag.Flag) {
		if slices.Contains(notStamped, f.Name) || f.Value.String() == f.DefValue {
			return
		}
		text := f.Value.String()
		if values, ok := f.Value.(*base.List); ok {
			sorted, err := opts.sorted(f.Name, *values)
			if err != nil {
				failed = err
			}
			text = sorted.String()
		} else if slices.Contains(pathFlags, f.Name) {
			path, err := pathFrom(opts.out, text)
			if err != nil {
				failed = err
			}
			text = path
		}
		if f.Name == "schemas" && text == base.DefaultSchemas {
			return
		}
		if b, ok := f.Value.(interface{ IsBoolFlag() bool }); ok && b.IsBoolFlag() {
			arguments = append(arguments, "-"+f.Name)
			return
		}
		arguments = append(arguments, "-"+f.Name, text)
	})
	return arguments, failed
}

// sorted returns the values of a flag in order and without duplicates, with paths
// relative to the output folder.
func (opts *generateOptions) sorted(name string, values base.List) (base.List, error) {
	values = slices.Clone(values)
	if slices.Contains(pathFlags, name) {
		for i, path := range values {
			var err error
			if values[i], err = pathFrom(opts.out, path); err != nil {
				return nil, err
			}
		}
	}
	slices.Sort(values)
	return slices.Compact(values), nil
}

// optionsFrom returns the options for recorded arguments, whose paths are relative to
// the folder dir.
func optionsFrom(dir string, arguments []string) (*generateOptions, error) {
	opts, err := parseGenerate(arguments)
	if err != nil {
		return nil, err
	}
	if !filepath.IsAbs(opts.out) {
		opts.out = filepath.Join(dir, opts.out)
	}
	opts.flags.Visit(func(f *flag.Flag) {
		if !slices.Contains(pathFlags, f.Name) {
			return
		}
		if values, ok := f.Value.(*base.List); ok {
			for i, path := range *values {
				(*values)[i] = pathIn(dir, path)
			}
			return
		}
		f.Value.Set(pathIn(dir, f.Value.String()))
	})
	return opts, nil
}

// keepPaths returns the arguments recorded in dir if they differ from the new ones only
// in paths, so that a package is the same on every machine, wherever its schemas are.
func keepPaths(dir string, arguments []string) []string {
	registry, err := os.ReadFile(filepath.Join(dir, codegen.RegistryFile))
	if err != nil {
		return arguments
	}
	recorded, found, err := codegen.StampedArguments(registry)
	if err != nil || !found || !slices.Equal(withoutPaths(recorded), withoutPaths(arguments)) {
		return arguments
	}
	return recorded
}

// withoutPaths returns arguments without the flags whose values are paths.
func withoutPaths(arguments []string) []string {
	var others []string
	for i := 0; i < len(arguments); i++ {
		if name, isFlag := strings.CutPrefix(arguments[i], "-"); isFlag && slices.Contains(pathFlags, name) {
			i++ // skip the value
			continue
		}
		others = append(others, arguments[i])
	}
	return others
}
