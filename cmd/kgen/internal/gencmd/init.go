package gencmd

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"github.com/kgen-go/kgen/cmd/kgen/internal/base"
	"github.com/kgen-go/kgen/internal/codegen/output"
	"github.com/kgen-go/kgen/internal/gotool/directive"
	"github.com/kgen-go/kgen/internal/gotool/gomod"
)

var InitCommand = base.Command{
	Usage: "init DIR [flags]",
	Short: "start a package of generated code",
	Long: `Init starts a package of generated code in the new folder DIR of a Go module. It
writes doc.go with a go:generate line, generates for the first time, and adds
kgen to go.mod as a tool. The flags are those of generate, and go:generate repeats
them.

	kgen init wire -only Fetch,Metadata
	kgen init wire -schemas schemas

Then go generate brings the package up to date after a change of the schemas or
of the go:generate line, and "go tool kgen -check ./..." checks this in CI.
`,
	Options: func() base.Options { return &initOptions{} },
}

// initOptions are the options of init. The folder is an argument, and not a flag.
type initOptions struct{ generateOptions }

// AddFlags adds the flags of generate that a go:generate line can have.
func (opts *initOptions) AddFlags(flags *flag.FlagSet) {
	all := base.NewFlagSet("")
	opts.generateOptions.AddFlags(all)
	all.VisitAll(func(f *flag.Flag) {
		if f.Name == "package" || !slices.Contains(notStamped, f.Name) {
			flags.Var(f.Value, f.Name, f.Usage)
		}
	})
	opts.flags = flags
}

func (opts *initOptions) Complete(dirs []string) error {
	switch len(dirs) {
	case 0:
		return errors.New("the folder of the new package is missing, as in: kgen init wire -only Fetch,Metadata")
	case 1:
		opts.out = dirs[0]
		return opts.generateOptions.Complete(nil)
	}
	return fmt.Errorf("init takes one folder, not %s", strings.Join(dirs, " and "))
}

func (opts *initOptions) Run(std base.Stdio) error {
	if err := checkNewPackage(opts.out); err != nil {
		return err
	}
	module, err := gomod.Find(opts.out)
	if errors.Is(err, gomod.ErrNoModule) {
		return fmt.Errorf("%s is not in a Go module; create one first, for example with: go mod init example.com/app", opts.out)
	}
	if err != nil {
		return err
	}
	path, err := module.ImportPath(opts.out)
	if err != nil {
		return err
	}
	if name, skipped := skippedFolder(path); skipped {
		return fmt.Errorf("choose another folder than %s: ./... leaves out folders called %s", opts.out, name)
	}
	files, err := initFiles(&opts.generateOptions, std)
	if err != nil {
		return err
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()
	return startPackage(ctx, &opts.generateOptions, module, path, files, std)
}

// checkNewPackage refuses a folder that has Go files.
func checkNewPackage(dir string) error {
	if _, found := readPackage(dir); found {
		return fmt.Errorf("kgen has already made a package in %s; to change it, edit its go:generate line and run go generate", dir)
	}
	files, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	for _, f := range files {
		if filepath.Ext(f.Name()) == ".go" {
			return fmt.Errorf("%s has Go files already, such as %s; choose a new folder", dir, f.Name())
		}
	}
	return nil
}

// skippedFolder returns the element of an import path for which the go command
// leaves the package out of ./...
func skippedFolder(path string) (name string, skipped bool) {
	for name := range strings.SplitSeq(path, "/") {
		if directive.IsSkipped(name) {
			return name, true
		}
	}
	return "", false
}

// initFiles returns the files of a new package, doc.go first.
func initFiles(opts *generateOptions, std base.Stdio) ([]output.File, error) {
	name, err := packageName(opts.packageName, opts.out, "")
	if err != nil {
		return nil, err
	}
	generated, err := generateFiles(opts, std)
	if err != nil {
		return nil, err
	}
	arguments, err := opts.arguments()
	if err != nil {
		return nil, err
	}
	doc := fmt.Sprintf(`// Package %s has Go types for messages of the Kafka protocol.
//
// To change which, edit the line below and run go generate.
package %[1]s

%s
`, name, directiveLine(arguments))
	return append([]output.File{{Name: "doc.go", Content: []byte(doc)}}, generated...), nil
}

// directiveLine returns the go:generate line for kgen with the given arguments. In
// these go generate would replace variables.
func directiveLine(arguments []string) string {
	words := directive.JoinWords(append([]string{"go", "tool", "kgen"}, arguments...))
	return "//go:" + "generate " + strings.ReplaceAll(words, "$", "${DOLLAR}")
}
