package main

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"
	"time"
)

// A suite is the test binary of package bench.
type suite struct {
	binary, overlay string
}

// measure builds the benchmarks and runs them. It appends each complete pass to the file
// o.raw, so that a later failure loses nothing.
func measure(dir string, o options, progress io.Writer) error {
	temp, err := os.MkdirTemp("", "kgen-bench-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(temp)

	fmt.Fprintln(progress, "building the codecs and checking that they agree")
	s, err := build(dir, temp, o.before)
	if err != nil {
		return err
	}
	conditions, err := describe(dir, o)
	if err != nil {
		return err
	}

	raw, err := os.Create(o.raw)
	if err != nil {
		return err
	}
	defer raw.Close()
	if _, err := raw.WriteString(conditions); err != nil {
		return err
	}
	fmt.Fprintln(progress, "saving the samples in", o.raw)

	for pass := range o.passes {
		fmt.Fprintf(progress, "%s pass %d\n", time.Now().Format(time.TimeOnly), pass+1)
		out, err := s.run(dir, pass, o)
		if err != nil {
			return fmt.Errorf("pass %d: %w\n%s", pass+1, err, out)
		}
		if _, err := raw.Write(out); err != nil {
			return err
		}
	}
	return raw.Close()
}

// describe returns the conditions of a measurement, as configuration lines of Go's
// benchmark format. The benchmarks add the processor.
func describe(dir string, o options) (string, error) {
	toolchain, err := goCommand(dir, "env", "GOVERSION", "GOOS", "GOARCH")
	if err != nil {
		return "", err
	}

	peers := []string{"kmsg " + oldKmsg}
	for _, module := range []string{kmsgModule, franzModule, saramaModule} {
		version, err := moduleVersion(dir, module)
		if err != nil {
			return "", err
		}
		peers = append(peers, path.Base(module)+" "+version)
	}
	if o.before != "" {
		peers = append(peers, "kgen "+o.before)
	}

	return fmt.Sprintf(
		"date: %s\ngo: %s\nbenchtime: %v\npeers: %s\n",
		time.Now().Format(time.DateOnly),
		strings.Join(strings.Fields(toolchain), " "),
		o.benchtime,
		strings.Join(peers, ", "),
	), nil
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

// run returns the output of one pass.
func (s suite) run(dir string, pass int, o options) ([]byte, error) {
	if err := s.link(dir, pass); err != nil {
		return nil, err
	}

	cmd := exec.Command(s.binary, "-test.run", "^$", "-test.bench", o.pattern, "-test.cpu", "1",
		"-test.benchtime", o.benchtime.String(), "-test.timeout", "2h")
	// The collections between samples make the runtime return memory that a busy program
	// would keep. madvdontneed=0 lets Linux leave it mapped, so that the codec that allocates
	// more does not pay for page faults.
	cmd.Env = append(os.Environ(),
		"GOMAXPROCS=1", "GOGC=100", "GODEBUG=madvdontneed=0",
		fmt.Sprintf("KGEN_BENCH_PASS=%d", pass))
	return cmd.CombinedOutput()
}
