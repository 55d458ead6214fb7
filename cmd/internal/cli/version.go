package cli

import (
	"cmp"
	"fmt"
	"runtime"
	"runtime/debug"

	"github.com/kgen-go/kgen/cmd/internal/base"
	"github.com/kgen-go/kgen/internal/gotool/gomod"
)

// VersionOptions are the options of a command that prints the versions of kgen and of Go.
type VersionOptions struct{ base.NoFlags }

func (*VersionOptions) Complete(args []string) error { return base.NoArguments(args) }

func (*VersionOptions) Run(std base.Stdio) error {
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
