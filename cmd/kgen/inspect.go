package main

// This file sends users to kgen-inspect.

import (
	"fmt"
	"strings"

	"github.com/kgen-go/kgen/cmd/internal/base"
	"github.com/kgen-go/kgen/cmd/kgen/internal/starter"
)

var inspectTopic = base.Command{
	Usage: "inspect",
	Short: "get kgen-inspect, which decodes bytes and captures",
	Long: `The commands decode, encode, layout, tap and docs are in a second tool, kgen-inspect.
It needs compression libraries, which a module that only generates code does not
download. To add it to a module that has kgen as a tool, at the same version:

	go mod edit -tool github.com/kgen-go/kgen/cmd/kgen-inspect
	go mod tidy
	go tool kgen-inspect help

If "kgen init -standalone" has pinned kgen, add it to the nested module, and pass
"inspect" to the launcher:

	go -C internal/kgen/tool mod edit -tool github.com/kgen-go/kgen/cmd/kgen-inspect
	go -C internal/kgen/tool mod tidy
	go run ./internal/kgen/_run inspect help

To use it outside a module, see docs/guide/standalone.md.
`,
}

var inspectCommands = []string{"decode", "encode", "layout", "tap", "docs"}

// inspectError says how to get kgen-inspect in the current directory, and how to run its command called name.
func inspectError(name string) error {
	setup, command := starter.Inspect()
	if len(setup) == 0 {
		return fmt.Errorf("%s is a command of kgen-inspect; run: %s %[1]s", name, command)
	}
	return fmt.Errorf("%s is a command of kgen-inspect; to get that tool and run it:\n\t%s\n\t%s %[1]s",
		name, strings.Join(setup, "\n\t"), command)
}
