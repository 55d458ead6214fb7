// Kgen-vectors writes test vectors for codecs of the Kafka protocol: bytes that
// Kafka's own Java classes wrote, with their values, as a tab-separated table.
//
// Usage:
//
//	kgen-vectors -for SOURCE FILE
//	kgen-vectors DIR
//
// The first form writes the vectors of each message that the file SOURCE names in
// double quotes, such as "FetchRequest". A directive thus keeps them in step with a test:
//
//	//go:generate go tool -modfile=kgen.mod kgen-vectors -for codec_test.go testdata/vectors.tsv
//
// See docs/guide/templates.md#keep-kgen-out-of-gomod for the file kgen.mod.
//
// The second form writes all vectors, including record batches, and must run in the
// root of a clone of kgen. There, examples/vectors/README.md describes the columns.
package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/kgen-go/kgen/internal/text/printable"
)

const usage = `usage: kgen-vectors -for SOURCE FILE
       kgen-vectors DIR

Kgen-vectors writes Kafka's test vectors as a tab-separated table with five columns:
message, version, kind, bytes in hexadecimal, and value in JSON.

With -for, it writes the vectors of each message that the file SOURCE names in double
quotes, such as "FetchRequest", including the versions that Kafka 4 dropped. The name
of FILE must end in .tsv.

Without -for, it must run in the root of a clone of kgen. It writes all messages and
record batches to DIR/kafka-RELEASE-vectors.tsv, and the dropped versions to
DIR/history-vectors.tsv.
`

func main() {
	os.Exit(run(os.Args[1:], os.Stdout, os.Stderr))
}

// run runs the command and returns its exit code: 2 for a usage error, and 1 for any other.
func run(args []string, stdout, stderr io.Writer) int {
	source, target, err := parseArgs(args)
	if errors.Is(err, flag.ErrHelp) {
		fmt.Fprint(stdout, usage)
		return 0
	}
	if err != nil {
		fmt.Fprintf(stderr, "kgen-vectors: %s\n\n%s", printable.Line(err.Error()), usage)
		return 2
	}

	if source != "" {
		err = writeNamed(source, target)
	} else {
		err = writeAll(target, stdout)
	}
	if err != nil {
		fmt.Fprintln(stderr, "kgen-vectors:", printable.Line(err.Error()))
		return 1
	}
	return 0
}

// parseArgs returns the value of -for, if any, and the file or directory to write.
func parseArgs(args []string) (source, target string, err error) {
	flags := flag.NewFlagSet("kgen-vectors", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	flags.StringVar(&source, "for", "", "")
	if err := flags.Parse(args); err != nil {
		return "", "", err
	}
	if flags.NArg() != 1 {
		return "", "", fmt.Errorf("want one file or directory to write, got %d arguments", flags.NArg())
	}

	// The extension keeps swapped arguments from overwriting the source.
	target = flags.Arg(0)
	if source != "" && filepath.Ext(target) != ".tsv" {
		return "", "", fmt.Errorf("%s: the name of the table must end in .tsv", target)
	}
	return source, target, nil
}
