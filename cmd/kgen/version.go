package main

import (
	"cmp"
	"fmt"
	"runtime"
	"runtime/debug"

	"github.com/kgen-go/kgen/cmd/kgen/internal/base"
	"github.com/kgen-go/kgen/internal/gotool/gomod"
)

var versionCommand = base.Command{
	Usage: "version",
	Short: "print the version of kgen and of Go",
	Long: `Version prints the module, the version of kgen and the version of Go. The flag
-version does the same, and at a terminal so does -v alone. Through a pipe, or under
go generate, -v alone means "kgen generate -v", which generates the whole protocol into
the working directory.

If go.mod pins a hosted clone, the version is that of the clone: a tag, or a
pseudo-version that ends with the commit.
`,
	Options: func() base.Options { return &versionOptions{} },
}

type versionOptions struct{ base.NoFlags }

func (*versionOptions) Complete(args []string) error { return base.NoArguments(args) }

func (*versionOptions) Run(std base.Stdio) error {
	var module debug.Module
	if info, ok := debug.ReadBuildInfo(); ok {
		module = info.Main
		if origin, ok := gomod.DownloadedOrigin(info); ok {
			module.Version = origin.Version
		}
	}

	_, err := fmt.Fprintln(std.Out, cmp.Or(module.Path, "kgen"), cmp.Or(module.Version, "(devel)"), runtime.Version())
	return err
}
