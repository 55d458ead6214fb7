// Command bench compares the speed of kgen's generated code with the codecs of
// other Go clients and writes the results to bench/RESULTS.md. Run it in the
// interop directory, on a machine that does nothing else:
//
//	go run ./bench/cmd/bench [flags]
//
// With the default flags, it takes about 15 minutes. The first run downloads
// two codecs that interop/go.mod cannot require; see prepare.go.
//
// To compare only the generated code of this tree with that of a commit:
//
//	go run ./bench/cmd/bench -before COMMIT -bench 'code/././=(kgen|before)$'
//
// The same code can be 10 % slower at another place in the program. So run it with the
// commit of this tree as well, and ignore differences that also appear there.
//
// The results are medians of several passes. Each pass runs all benchmarks
// once, so that a slow minute of the machine affects all codecs, and starts
// with another codec. GOMAXPROCS is 1, so the time of an operation includes the
// garbage collection that it causes.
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
	out       string
}

func run(args []string, progress io.Writer) error {
	var o options
	flags := flag.NewFlagSet("bench", flag.ContinueOnError)
	flags.IntVar(&o.passes, "passes", 6, "number of passes; each runs all benchmarks once")
	flags.DurationVar(&o.benchtime, "benchtime", 150*time.Millisecond, "time for each benchmark in a pass")
	flags.StringVar(&o.pattern, "bench", ".", "benchmarks to run, as for go test")
	flags.StringVar(&o.before, "before", "", "also measure the generated code of this `commit`, and list what became slower or faster")
	flags.StringVar(&o.raw, "raw", "", "also write the output of go test to this `file`, for benchstat")
	flags.StringVar(&o.from, "from", "", "report on a `file` written with -raw instead of running benchmarks")
	flags.StringVar(&o.out, "out", "", "write the results to this `file` instead of bench/RESULTS.md")
	if err := flags.Parse(args); err != nil {
		return err
	}

	dir, err := goCommand("", "list", "-m", "-f", "{{.Dir}}")
	if err != nil {
		return err
	}
	if o.out == "" {
		o.out = filepath.Join(dir, "bench", "RESULTS.md")
	}
	var output []byte
	if o.from != "" {
		output, err = os.ReadFile(o.from)
	} else {
		output, err = measure(dir, o, progress)
	}
	if err != nil {
		return err
	}
	results, err := parse(bytes.NewReader(output))
	if err != nil {
		return err
	}
	about, err := describe(dir, o, results)
	if err != nil {
		return err
	}
	return os.WriteFile(o.out, report(results, about), 0o666)
}

// measure builds the benchmarks with all codecs, checks that all codecs read
// and write the same, and returns the output of all passes.
func measure(dir string, o options, progress io.Writer) ([]byte, error) {
	temp, err := os.MkdirTemp("", "kgen-bench-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(temp)
	overlay, err := prepare(dir, temp, o.before)
	if err != nil {
		return nil, err
	}
	binary := filepath.Join(temp, "bench.test")
	// vet fails, because the directories in the overlay do not exist.
	if _, err := goCommand(dir, "test", "-c", "-vet=off", "-overlay", overlay, "-o", binary, "./bench"); err != nil {
		return nil, err
	}
	fmt.Fprintln(progress, "checking that all codecs read and write the same")
	if out, err := exec.Command(binary, "-test.run", ".").CombinedOutput(); err != nil {
		return nil, fmt.Errorf("the codecs read or write different values: %w\n%s", err, out)
	}
	var output bytes.Buffer
	for pass := range o.passes {
		fmt.Fprintf(progress, "%s pass %d of %d\n", time.Now().Format(time.TimeOnly), pass+1, o.passes)
		cmd := exec.Command(binary, "-test.run", "^$", "-test.bench", o.pattern, "-test.cpu", "1",
			"-test.benchtime", o.benchtime.String(), "-test.timeout", "2h")
		cmd.Env = append(os.Environ(), "GOMAXPROCS=1", fmt.Sprintf("KGEN_BENCH_PASS=%d", pass))
		cmd.Stdout, cmd.Stderr = &output, progress
		if err := cmd.Run(); err != nil {
			return nil, fmt.Errorf("pass %d: %w", pass+1, err)
		}
	}
	if o.raw != "" {
		return output.Bytes(), os.WriteFile(o.raw, output.Bytes(), 0o666)
	}
	return output.Bytes(), nil
}

// goCommand runs the go command in dir and returns its output.
func goCommand(dir string, args ...string) (string, error) {
	cmd := exec.Command("go", args...)
	cmd.Dir = dir
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("go %s: %w\n%s", strings.Join(args, " "), err, &stderr)
	}
	return strings.TrimSpace(string(out)), nil
}
