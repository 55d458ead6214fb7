package main

import (
	"io"
	"os"

	"github.com/kgen-go/kgen/cmd/internal/base"
	"github.com/kgen-go/kgen/cmd/internal/cli"
	"github.com/kgen-go/kgen/cmd/internal/load"
	"github.com/kgen-go/kgen/cmd/kgen-inspect/internal/inspectcmd"
)

//go:generate go test -run ^TestManual$ -update .

func init() { base.Program = "kgen-inspect" }

func main() {
	os.Exit(run(os.Args[1:], os.Stdin, os.Stdout, os.Stderr))
}

// run runs kgen-inspect with the given arguments and returns its exit code.
func run(args []string, stdin io.Reader, stdout, stderr io.Writer) int {
	return cli.Report(stderr, tool.Dispatch(args, base.Stdio{In: stdin, Out: stdout, Err: stderr}))
}

var tool = &cli.Tool{
	Intro: intro,
	Notes: notes,
	Groups: []cli.Group{{
		Title: "Commands for inspecting bytes",
		Commands: []*base.Command{
			&inspectcmd.LayoutCommand,
			&inspectcmd.DecodeCommand,
			&inspectcmd.EncodeCommand,
			&inspectcmd.TapCommand,
			&inspectcmd.DocsCommand,
		},
	}},
	Version: &versionCommand,
	Topics:  []*base.Command{&inspectcmd.InputsTopic, &load.SchemasTopic},
}

const intro = `Kgen-inspect explains the bytes of Apache Kafka's protocol, field by field: in hex
dumps, packet captures, live connections and the files of brokers. It reads the same
schemas as kgen, the code generator.
`

const notes = `Exit codes:

	0  success
	1  decode found malformed input
	2  the command could not run: invalid flags or schemas, unreadable or unwritable
	   files, or input that decode does not recognize

"go tool kgen-inspect" preserves the exit code; go generate and go run report every
failure as 1.
`

var versionCommand = base.Command{
	Usage: "version",
	Short: "print the version of kgen-inspect and of Go",
	Long: `Version prints kgen's module path, its version, and the version of Go that built
this tool. "kgen-inspect -version" does the same.
`,
	Options: func() base.Options { return &cli.VersionOptions{} },
}
