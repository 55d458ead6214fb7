package main

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

// suite has the tests of one package, compiled with all mutants.
type suite struct {
	path   string
	dir    string // the working directory of the tests
	binary string
	sum    string // checksum of the binary and the files in testdata
	tests  []*test
}

// test is a test, an example, or a fuzz target with its seed corpus.
type test struct {
	suite   *suite
	Name    string
	CPU     time.Duration
	Reached []int // IDs of the mutants in code that the test runs
}

// buildSuites compiles the tests of the packages in tested. It skips tests that
// do not depend on any of the mutated packages.
func buildSuites(dir, overlay string, packages []*pkg, tested []string) ([]*suite, error) {
	all, err := goList(append([]string{"-test"}, tested...)...)
	if err != nil {
		return nil, err
	}
	dirs := map[string]string{}
	var suites []*suite
	for _, l := range all {
		dirs[l.ImportPath] = l.Dir
	}
	for _, l := range all {
		path, isTest := strings.CutSuffix(l.ImportPath, ".test")
		if isTest && slices.ContainsFunc(l.Deps, func(dep string) bool { return isOneOf(packages, dep) }) {
			binary := filepath.Join(dir, strconv.Itoa(len(suites))+".test")
			suites = append(suites, &suite{path: path, dir: dirs[path], binary: binary})
		}
	}
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return nil, err
	}
	for _, s := range suites {
		out, err := exec.Command("go", "test", "-c", "-overlay", overlay, "-o", s.binary, s.path).CombinedOutput()
		if err != nil {
			return nil, fmt.Errorf("go test -c %s: %v\n%s", s.path, err, out)
		}
		s.sum, err = sum(s)
		if err != nil {
			return nil, err
		}
	}
	return suites, nil
}

// isOneOf reports whether the path is one of the packages. In paths of packages
// that are compiled for a test, "go list" adds the name of the test, as in
// "kwire [kwire.test]".
func isOneOf(packages []*pkg, path string) bool {
	path, _, _ = strings.Cut(path, " ")
	return slices.ContainsFunc(packages, func(p *pkg) bool { return p.path == path })
}

func sum(s *suite) (string, error) {
	hash := sha256.New()
	add := func(path string) error {
		f, err := os.Open(path)
		if err != nil {
			return err
		}
		defer f.Close()
		_, err = io.Copy(hash, f)
		return err
	}
	if err := add(s.binary); err != nil {
		return "", err
	}
	data := filepath.Join(s.dir, "testdata")
	if _, err := os.Stat(data); err == nil {
		err := filepath.WalkDir(data, func(path string, d fs.DirEntry, err error) error {
			if err != nil || !d.Type().IsRegular() {
				return err
			}
			return add(path)
		})
		if err != nil {
			return "", err
		}
	}
	return hex.EncodeToString(hash.Sum(nil)), nil
}

// list finds the names of the tests.
func (s *suite) list(env []string) error {
	cmd := exec.Command(s.binary, "-test.list", ".")
	cmd.Dir, cmd.Env = s.dir, env
	out, err := cmd.Output()
	if err != nil {
		return fmt.Errorf("%s: %v", s.path, err)
	}
	for _, name := range strings.Fields(string(out)) {
		s.tests = append(s.tests, &test{suite: s, Name: name})
	}
	return nil
}

// baseline runs each test without a mutant, to record its time and the mutants
// that it reaches. It removes tests that fail, for example because they inspect
// the source code.
func (r *runner) baseline() error {
	for _, s := range r.suites {
		if r.cache.loadTests(s) {
			continue
		}
		if err := s.list(r.env(0)); err != nil {
			return err
		}
		passed := make([]bool, len(s.tests))
		r.each(len(s.tests), func(i int) { passed[i] = r.record(s.tests[i]) })
		var kept []*test
		for i, t := range s.tests {
			if passed[i] {
				kept = append(kept, t)
			} else {
				fmt.Fprintf(r.out, "skipped: %s of %s fails without a mutant\n", t.Name, s.path)
			}
		}
		s.tests = kept
		r.cache.storeTests(s)
	}
	return nil
}

func (r *runner) record(t *test) bool {
	reached, err := os.CreateTemp(r.work, "reached")
	if err != nil {
		return false
	}
	reached.Close()
	cmd, cancel := r.command(t.suite, []string{t.Name}, 0)
	defer cancel()
	cmd.Env = append(r.env(-1), "KGEN_MUTANT_REACHED="+reached.Name())
	if cmd.Run() != nil {
		// Recording allocates, so tests that count allocations can fail.
		again, cancel := r.command(t.suite, []string{t.Name}, 0)
		defer cancel()
		again.Env = r.env(0)
		if again.Run() != nil {
			return false
		}
	}
	t.CPU = cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
	data, err := os.ReadFile(reached.Name())
	if err != nil {
		return false
	}
	for _, field := range strings.Fields(string(data)) {
		id, _ := strconv.Atoi(field)
		t.Reached = append(t.Reached, id)
	}
	slices.Sort(t.Reached)
	t.Reached = slices.Compact(t.Reached) // each process of a test writes its own list
	return true
}

// each calls f for 0 to n-1, with at most r.parallel concurrent calls.
func (r *runner) each(n int, f func(i int)) {
	var group sync.WaitGroup
	slots := make(chan bool, r.parallel)
	for i := range n {
		slots <- true
		group.Add(1)
		go func() {
			defer group.Done()
			f(i)
			<-slots
		}()
	}
	group.Wait()
}
