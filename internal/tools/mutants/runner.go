package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

// runner runs tests with mutants.
type runner struct {
	out      io.Writer
	suites   []*suite
	work     string // temporary directory
	overlay  string
	parallel int
	under    time.Duration // skip tests that take longer
	cache    *cache

	printing sync.Mutex
}

// batch is a list of tests that run in one process.
type batch struct {
	suite *suite
	names []string
	cpu   time.Duration
	own   bool // the tests are in the same package as the mutant
}

// cheap is the time up to which tests run together in one process.
const cheap = 100 * time.Millisecond

func (r *runner) runAll(mutants []*mutant) {
	done := 0
	r.each(len(mutants), func(i int) {
		m := mutants[i]
		r.run(m)
		r.printing.Lock()
		defer r.printing.Unlock()
		done++
		if m.status == survived {
			note := ""
			if !m.reached {
				note = "\n\tno test reaches it"
			}
			fmt.Fprintf(r.out, "survives: %s%s\n", m, note)
		}
		if done%100 == 0 {
			fmt.Fprintf(os.Stderr, "%d of %d mutants\n", done, len(mutants))
		}
	})
}

func (r *runner) run(m *mutant) {
	m.status = survived
	for _, b := range r.batches(m) {
		m.reached = true
		if !r.passes(m, b) {
			m.status, m.killer = killed, b.suite.path
			return
		}
	}
}

// batches returns the tests that reach a mutant. Tests of its own package come
// first, then the fastest ones.
func (r *runner) batches(m *mutant) []batch {
	var all []batch
	for _, s := range r.suites {
		together := batch{suite: s, own: s.path == m.pkg.path}
		for _, t := range s.tests {
			switch _, reached := slices.BinarySearch(t.Reached, m.id); {
			case reached && t.CPU <= cheap:
				together.names = append(together.names, t.Name)
				together.cpu += t.CPU
			case reached && t.CPU < r.under:
				all = append(all, batch{suite: s, names: []string{t.Name}, cpu: t.CPU, own: together.own})
			}
		}
		if len(together.names) > 0 {
			all = append(all, together)
		}
	}
	slices.SortStableFunc(all, func(a, b batch) int {
		if a.own != b.own {
			if a.own {
				return -1
			}
			return 1
		}
		return int(a.cpu - b.cpu)
	})
	return all
}

func (r *runner) passes(m *mutant, b batch) bool {
	if passed, known := r.cache.result(m, b); known {
		return passed
	}
	cmd, cancel := r.command(b.suite, b.names, max(b.cpu, time.Millisecond))
	defer cancel()
	cmd.Env = r.env(m.id)
	passed := cmd.Run() == nil
	r.cache.setResult(m, b, passed)
	return passed
}

// Limits for a test with a mutant.
const (
	maxSlowdown = 10 // multiple of the time without a mutant
	minCPU      = 3 * time.Second
	minTimeout  = 15 * time.Second
	maxMemory   = 4 << 20 // KiB of virtual memory
)

// command returns a command that runs the named tests under resource limits. The CPU
// limit stops infinite loops regardless of machine load, and the timeout stops
// deadlocks. If cpu is 0, there is no CPU limit and the timeout is an hour.
func (r *runner) command(s *suite, names []string, cpu time.Duration) (cmd *exec.Cmd, cancel context.CancelFunc) {
	limit, timeout := "", time.Hour
	if cpu > 0 {
		timeout = minTimeout + maxSlowdown*cpu
		limit = fmt.Sprintf("ulimit -t %d; ", int((minCPU + maxSlowdown*cpu).Seconds()))
	}
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	cmd = exec.CommandContext(ctx, "sh", "-c", fmt.Sprintf(`%sulimit -v %d; exec "$@"`, limit, maxMemory), "sh",
		s.binary, "-test.run=^("+strings.Join(names, "|")+")$", "-test.failfast")
	cmd.Dir = s.dir
	cmd.WaitDelay = time.Second // for processes that the test has started
	return cmd, cancel
}

// env returns the environment for tests with a mutant turned on. Programs that
// a test builds contain the mutants, too.
func (r *runner) env(id int) []string {
	env := slices.DeleteFunc(os.Environ(), func(v string) bool { return strings.HasPrefix(v, "KGEN_") })
	return append(env, "GOFLAGS="+strings.TrimSpace(os.Getenv("GOFLAGS")+" -overlay="+r.overlay), "KGEN_MUTANT="+strconv.Itoa(id))
}
