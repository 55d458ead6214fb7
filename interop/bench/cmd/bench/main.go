// Command bench compares the speed of kgen's generated code with the codecs of
// other Go clients and writes the results to bench/RESULTS.md. Run it in the
// interop directory, on a machine that does nothing else:
//
//	go run ./bench/cmd/bench [flags]
//
// By default it measures every operation of every codec. Two modes measure only
// the recorded traffic, the data path, and the main operations against kmsg. They
// run as many passes as fit in the time of -limit, including the build:
//
//	-quick    takes short samples, for rough figures
//	-publish  runs at least ten passes. It also measures kapi, and rewrites the
//	          tables in docs/reference/performance.md and bench/README.md
//
// -traffic restricts a run, and what it publishes, to the recorded traffic.
// bench/README.md says how long each mode takes.
//
// Every run saves its samples in bench/samples-TIME.out after each pass. benchstat
// reads that file, and so does -from, which writes the results again without measuring:
//
//	go run ./bench/cmd/bench -publish -from FILE
//
// The first run downloads codecs that interop/go.mod cannot provide; see
// prepare.go.
//
// To compare only the generated code of this tree with that of a commit:
//
//	go run ./bench/cmd/bench -before COMMIT -bench '^Benchmark(De|En)code/././=(kgen|before)$'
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
	"slices"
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
	publish   bool
	traffic   bool
	limit     time.Duration // for the whole run; 0 means none
}

// These are the flags that -quick, -publish and -traffic imply.
var (
	quickFlags   = []string{"-bench", mainBenchmarks, "-passes=100", "-benchtime=10ms", "-limit=2m"}
	publishFlags = []string{"-bench", mainBenchmarks, "-passes=100", "-benchtime=50ms", "-limit=20m"}
	trafficFlags = []string{"-bench", trafficBenchmarks, "-passes=100", "-benchtime=50ms", "-limit=4m"}
)

const trafficBenchmarks = `^BenchmarkTraffic`

const mainBenchmarks = trafficBenchmarks + `|^Benchmark(Consume|Produce|Check|AllAPIs)$|` +
	`^Benchmark(Decode(Alias|Reused|Resized)?|Encode(New)?|Find|Change)$/././=(kgen|kmsg|before|decode-again)`

// minPasses is the number of passes that a published figure needs.
const minPasses = 10

func parseFlags(args []string) (options, error) {
	var o options
	flags := flag.NewFlagSet("bench", flag.ContinueOnError)
	flags.IntVar(&o.passes, "passes", 6, "number of passes; each runs all benchmarks once")
	flags.DurationVar(&o.benchtime, "benchtime", 150*time.Millisecond, "time for each benchmark in a pass")
	flags.StringVar(&o.pattern, "bench", ".", "benchmarks to run, as for go test")
	flags.StringVar(&o.before, "before", "",
		"also measure the generated code of this `commit`, and list what became slower or faster")
	flags.StringVar(&o.raw, "raw", "", "write the samples to this `file` instead of bench/samples-TIME.out")
	flags.StringVar(&o.from, "from", "", "report on a `file` of samples instead of running benchmarks")
	flags.StringVar(&o.out, "out", "", "write the results to this `file` instead of bench/RESULTS.md")
	flags.DurationVar(&o.limit, "limit", 0, "skip the passes that would end later than this after the start")
	flags.BoolVar(&o.publish, "publish", false, "rewrite the tables in docs/reference/performance.md and bench/README.md")
	flags.BoolVar(&o.traffic, "traffic", false, "measure only the recorded traffic; with -publish, rewrite only its tables")
	quick := flags.Bool("quick", false, "measure only the main operations, with short samples")
	if err := flags.Parse(args); err != nil {
		return o, err
	}

	var implied []string
	switch {
	case *quick && o.traffic:
		implied = slices.Concat(quickFlags, []string{"-bench", trafficBenchmarks})
	case *quick:
		implied = quickFlags
	case o.traffic:
		implied = trafficFlags
	case o.publish:
		implied = publishFlags
	}
	if err := flags.Parse(slices.Concat(implied, args)); err != nil { // explicit flags win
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
	if o.out == "" {
		o.out = filepath.Join(dir, "bench", "RESULTS.md")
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

	if err := os.WriteFile(o.out, []byte(report(res)), 0o666); err != nil {
		return err
	}
	fmt.Printf("\n%s\nAll results are in %s, and the samples in %s.\n", summary(res), o.out, o.from)

	if !o.publish {
		return nil
	}
	performance := filepath.Join(dir, "..", "docs", "reference", "performance.md")
	readme := filepath.Join(dir, "bench", "README.md")
	if o.traffic {
		return publishTraffic(performance, readme, res)
	}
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
