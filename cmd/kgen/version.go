package main

import (
	"cmp"
	"fmt"
	"runtime"
	"runtime/debug"

	"github.com/kgen-go/kgen/cmd/kgen/internal/base"
)

var versionCommand = base.Command{
	Usage:   "version",
	Short:   "print the version of kgen and of Go",
	Long:    "Version prints the module, the version of kgen and the version of Go. The flag\n-version does the same, and at a terminal so does -v alone.\n",
	Options: func() base.Options { return &versionOptions{} },
}

type versionOptions struct{ base.NoFlags }

func (*versionOptions) Complete(args []string) error { return base.NoArguments(args) }

func (*versionOptions) Run(std base.Stdio) error {
	var module debug.Module
	if info, ok := debug.ReadBuildInfo(); ok {
		module = info.Main
	}
	_, err := fmt.Fprintln(std.Out, cmp.Or(module.Path, "kgen"), cmp.Or(module.Version, "(devel)"), runtime.Version())
	return err
}
