// Command bench compares the speed of kgen's generated code with the codecs of
// other Go clients, and prints the results. Run it in the
// interop directory, on a machine that does nothing else:
//
//	go run ./bench/cmd/bench [flags]
//
// Every run saves its samples in bench/samples-TIME.out after each pass. benchstat
// shows the single cases in that file, and -from makes the tables again without measuring:
//
//	go run ./bench/cmd/bench -publish -from FILE
//
// The first run downloads codecs that interop/go.mod cannot provide; see
// prepare.go.
//
// To compare the generated code of this tree with that of a commit on the recorded traffic:
//
//	go run ./bench/cmd/bench -before COMMIT -bench Traffic
//
// The results are medians of several passes. Each pass runs all benchmarks
// once, so that a slow minute of the machine affects all codecs, and starts
// with another codec and another code layout. GOMAXPROCS is 1, so the time of an
// operation includes the garbage collection that it causes.
package main

import (
	"bytes"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"
)

func main() {
	if err := run(os.Args[1:], os.Stderr); err != nil {
		fmt.Fprintln(os.Stderr, "bench:", err)
		os.Exit(1)
	}
}

type options struct {
	passes    int
	benchtime time.Duration
	pattern   string
	before    string
	raw       string
	from      string
	publish   bool
}

// minPasses is the number of passes that a published figure needs.
const minPasses = 10

func parseFlags(args []string) (options, error) {
	var o options
	flags := flag.NewFlagSet("bench", flag.ContinueOnError)
	flags.IntVar(&o.passes, "passes", minPasses, "number of passes; each runs all benchmarks once")
	flags.DurationVar(&o.benchtime, "benchtime", 50*time.Millisecond, "time for each benchmark in a pass")
	flags.StringVar(&o.pattern, "bench", ".", "benchmarks to run, as for go test")
	flags.StringVar(&o.before, "before", "",
		"also measure the generated code of this `commit`, and list what became slower or faster")
	flags.StringVar(&o.raw, "raw", "", "write the samples to this `file` instead of bench/samples-TIME.out")
	flags.StringVar(&o.from, "from", "", "report on a `file` of samples instead of running benchmarks")
	flags.BoolVar(&o.publish, "publish", false, "rewrite the tables in docs/reference/performance.md and bench/README.md")
	if err := flags.Parse(args); err != nil {
		return o, err
	}

	if o.publish && o.passes < minPasses {
		return o, fmt.Errorf("-publish needs at least %d passes", minPasses)
	}
	return o, nil
}

func run(args []string, progress io.Writer) error {
	o, err := parseFlags(args)
	if err != nil {
		return err
	}

	dir, err := goCommand("", "list", "-m", "-f", "{{.Dir}}")
	if err != nil {
		return err
	}
	if o.raw == "" {
		o.raw = filepath.Join(dir, "bench", time.Now().Format("samples-20060102-150405.out"))
	}

	if o.from == "" {
		if err := measure(dir, o, progress); err != nil {
			return err
		}
		o.from = o.raw
	}

	samples, err := os.ReadFile(o.from)
	if err != nil {
		return err
	}
	res, err := parse(string(samples))
	if err != nil {
		return err
	}

	fmt.Printf("\n%s\nThe samples are in %s.\n", report(res), o.from)

	if !o.publish {
		return nil
	}
	performance := filepath.Join(dir, "..", "docs", "reference", "performance.md")
	readme := filepath.Join(dir, "bench", "README.md")
	return publish(performance, readme, res)
}

// goCommand runs the go command in dir and returns its output.
func goCommand(dir string, args ...string) (string, error) {
	cmd := exec.Command("go", args...)
	cmd.Dir = dir
	var stderr bytes.Buffer
	cmd.Stderr = &stderr

	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("go %s: %w\n%s%s", strings.Join(args, " "), err, out, &stderr)
	}
	return strings.TrimSpace(string(out)), nil
}
