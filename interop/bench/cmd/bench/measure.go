package main

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"
)

// A suite is a test binary and the benchmarks to run in it.
type suite struct {
	binary, pattern string
	buildArgs       []string          // for go test -c
	rename          *strings.Replacer // gives the results names that parse accepts
}

// measure builds the benchmarks and returns the output of all passes.
func measure(dir string, o options, progress io.Writer) ([]byte, error) {
	start := time.Now()
	temp, err := os.MkdirTemp("", "kgen-bench-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(temp)
	fmt.Fprintln(progress, "building the codecs and checking that they agree")
	suites, err := build(dir, temp, o)
	if err != nil {
		return nil, err
	}
	var output []byte
	for pass := range o.passes {
		passStart := time.Now()
		fmt.Fprintf(progress, "%s pass %d\n", passStart.Format(time.TimeOnly), pass+1)
		for _, s := range suites {
			if err := s.link(dir, pass); err != nil {
				return nil, err
			}
			out, err := s.run(pass, o.benchtime)
			if err != nil {
				return nil, fmt.Errorf("pass %d: %w\n%s", pass+1, err, out)
			}
			output = append(output, out...)
		}
		nextEnd := time.Since(start) + time.Since(passStart)
		if o.limit > 0 && nextEnd > o.limit {
			break
		}
	}
	if o.raw != "" {
		return output, os.WriteFile(o.raw, output, 0o666)
	}
	return output, nil
}

// build compiles the suites into temp and checks that all codecs read and write the
// same bytes and values.
func build(dir, temp string, o options) ([]suite, error) {
	overlay, err := prepare(dir, temp, o.before)
	if err != nil {
		return nil, err
	}
	messages := suite{
		binary:    filepath.Join(temp, "bench.test"),
		pattern:   o.pattern,
		buildArgs: []string{"-overlay", overlay, "./bench"},
		rename:    strings.NewReplacer(),
	}
	if err := messages.link(dir, 0); err != nil {
		return nil, err
	}
	if out, err := exec.Command(messages.binary).CombinedOutput(); err != nil {
		return nil, fmt.Errorf("the codecs read or write different values: %w\n%s", err, out)
	}
	if !o.publish {
		return []suite{messages}, nil
	}
	batches := suite{
		binary:    filepath.Join(temp, "records.test"),
		pattern:   "^Benchmark(Decode|Encode)$/./=(kgen|kmsg)",
		buildArgs: []string{"./records"},
		rename:    strings.NewReplacer("Decode/", "ReadBatch/", "Encode/", "WriteBatch/", "/peer=", "/v=2/codec="),
	}
	return []suite{messages, batches}, batches.link(dir, 0)
}

// link builds the binary for a pass. Each pass has its functions in a different order,
// because the same loop can be 20% slower at another address.
func (s suite) link(dir string, pass int) error {
	// vet would fail, because the directories in the overlay do not exist.
	args := []string{"test", "-c", "-vet=off", "-o", s.binary, fmt.Sprintf("-ldflags=-s -w -randlayout=%d", pass+1)}
	_, err := goCommand(dir, append(args, s.buildArgs...)...)
	return err
}

func (s suite) run(pass int, benchtime time.Duration) (string, error) {
	cmd := exec.Command(s.binary, "-test.run", "^$", "-test.bench", s.pattern, "-test.cpu", "1",
		"-test.benchtime", benchtime.String(), "-test.timeout", "2h")
	cmd.Env = append(os.Environ(), "GOMAXPROCS=1", "GOGC=100", fmt.Sprintf("KGEN_BENCH_PASS=%d", pass))
	out, err := cmd.CombinedOutput()
	return s.rename.Replace(string(out)), err
}
