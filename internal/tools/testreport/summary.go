package main

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
)

// noReason stands for the reason of a test that gave none. It is listed, because a tool may be missing.
const noReason = "no reason given"

// A summary collects what is printed after the output of the tests.
type summary struct {
	passed    int
	failed    []test
	misnamed  []test         // tests that -run cannot select
	lacking   map[string]int // the number of skipped tests, by what they need
	elsewhere int            // the number of all other skipped tests

	started    bool     // whether go test got as far as any package
	tested     bool     // whether a package with test files passed
	unfinished []string // packages
	unbuilt    []string // packages, with or without tests
}

func newSummary() *summary {
	return &summary{lacking: map[string]int{}}
}

// trackPackage records how far a package got, if e is about a whole package.
func (s *summary) trackPackage(e event) {
	if e.Test != "" {
		return
	}
	switch e.Action {
	case "start":
		s.started = true
		s.unfinished = append(s.unfinished, e.Package)
	case "pass", "fail", "skip":
		s.tested = s.tested || e.Action == "pass"
		s.unfinished = slices.DeleteFunc(s.unfinished, func(pkg string) bool { return pkg == e.Package })
	case "build-fail":
		s.unbuilt = append(s.unbuilt, e.ImportPath)
	}
}

// failUnfinished adds the failures that have no "fail" event, as when go test is killed or rejects a flag.
func (s *summary) failUnfinished() {
	for _, pkg := range s.unfinished {
		s.fail(test{pkg: pkg})
	}
	if len(s.failed) > 0 {
		return // go test normally reports a failed build again, for each package that needs it
	}

	for _, pkg := range s.unbuilt {
		s.fail(test{pkg: pkg})
	}
	if !s.started {
		s.fail(test{pkg: "go test"})
	}
}

// failIfEmpty adds a failure if there were test files but no test, as when -run names a test that is gone.
func (s *summary) failIfEmpty() {
	hasResults := s.passed > 0 || s.failures() > 0 || s.elsewhere > 0 || len(s.lacking) > 0
	if s.tested && !hasResults {
		s.fail(test{pkg: "go test, which selected no test"})
	}
}

func (s *summary) pass(t test) {
	if !slices.Contains(s.misnamed, t) {
		s.passed++
	}
}

// fail adds a failed test, unless a subtest of it or a test of the package has
// failed before it.
func (s *summary) fail(t test) {
	if !slices.ContainsFunc(s.failed, func(f test) bool {
		return f.pkg == t.pkg && (t.name == "" || strings.HasPrefix(f.name, t.name+"/"))
	}) {
		s.failed = append(s.failed, t)
	}
}

// misname adds a test that -run cannot select, unless its parent is the reason.
func (s *summary) misname(t test) {
	isParent := func(m test) bool { return m.pkg == t.pkg && strings.HasPrefix(t.name, m.name+"/") }
	if !slices.ContainsFunc(s.misnamed, isParent) {
		s.misnamed = append(s.misnamed, t)
	}
}

func (s *summary) skip(reason string) {
	if !strings.HasPrefix(reason, "needs ") && reason != noReason {
		s.elsewhere++
		return
	}
	cause, _, _ := strings.Cut(reason, ": ")
	s.lacking[cause]++
}

func (s *summary) failures() int { return len(s.failed) + len(s.misnamed) }

func (s *summary) print(w io.Writer) {
	skipped := s.elsewhere
	for _, cause := range slices.Sorted(maps.Keys(s.lacking)) {
		skipped += s.lacking[cause]
		printSkipped(w, s.lacking[cause], cause)
	}
	if s.elsewhere > 0 {
		printSkipped(w, s.elsewhere, "for other targets, such as make check, or other platforms")
	}

	for _, t := range s.misnamed {
		fmt.Fprintf(w, "RENAME %s %s: as a pattern for -run, the name does not select the test\n", t.pkg, t.name)
	}
	for _, t := range s.failed {
		fmt.Fprintln(w, strings.TrimSpace("FAILED "+t.pkg+" "+t.name))
	}

	fmt.Fprintf(w, "%d passed, %d failed, %d skipped\n", s.passed, s.failures(), skipped)
}

func printSkipped(w io.Writer, count int, cause string) {
	noun := "tests"
	if count == 1 {
		noun = "test"
	}
	fmt.Fprintf(w, "SKIP %d %s: %s\n", count, noun, cause)
}
