package main

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"time"
)

// A suite is the test binary of package bench.
type suite struct {
	binary, overlay string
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
	s, err := build(dir, temp, o.before)
	if err != nil {
		return nil, err
	}
	var output []byte
	for pass := range o.passes {
		passStart := time.Now()
		fmt.Fprintf(progress, "%s pass %d\n", passStart.Format(time.TimeOnly), pass+1)
		if err := s.link(dir, pass); err != nil {
			return nil, err
		}
		out, err := s.run(pass, o)
		if err != nil {
			return nil, fmt.Errorf("pass %d: %w\n%s", pass+1, err, out)
		}
		output = append(output, out...)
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

// build compiles the suite into temp and checks that all codecs read and write the
// same bytes and values.
func build(dir, temp, before string) (suite, error) {
	overlay, err := prepare(dir, temp, before)
	if err != nil {
		return suite{}, err
	}
	s := suite{binary: filepath.Join(temp, "bench.test"), overlay: overlay}
	if err := s.link(dir, 0); err != nil {
		return suite{}, err
	}
	if out, err := exec.Command(s.binary).CombinedOutput(); err != nil {
		return suite{}, fmt.Errorf("the codecs read or write different values: %w\n%s", err, out)
	}
	return s, nil
}

// link builds the binary for a pass. Each pass has its functions in a different order,
// because the same loop can be 20% slower at another address.
func (s suite) link(dir string, pass int) error {
	// vet would fail, because the directories in the overlay do not exist.
	args := []string{"test", "-c", "-vet=off", "-o", s.binary, fmt.Sprintf("-ldflags=-s -w -randlayout=%d", pass+1)}
	_, err := goCommand(dir, append(args, "-overlay", s.overlay, "./bench")...)
	return err
}

func (s suite) run(pass int, o options) ([]byte, error) {
	cmd := exec.Command(s.binary, "-test.run", "^$", "-test.bench", o.pattern, "-test.cpu", "1",
		"-test.benchtime", o.benchtime.String(), "-test.timeout", "2h")
	cmd.Env = append(os.Environ(), "GOMAXPROCS=1", "GOGC=100", fmt.Sprintf("KGEN_BENCH_PASS=%d", pass))
	return cmd.CombinedOutput()
}
