// Mutants is a mutation tester. It makes small changes to a package, one at a time, and
// prints those that no test detects: an off-by-one comparison, a constant condition, a
// dropped statement or an ignored error. A surviving mutant points to a missing test or
// to redundant code.
//
//	make mutants PKG=packages [FLAGS=flags]
//
// All mutants are compiled into one binary and selected by an environment variable, so
// each costs only the tests that cover it, in any package of the module. The mutated
// package's own tests run first, then the fastest ones, until one fails. Running out of
// time or memory counts as a failure.
//
// The noeffect directory lists equivalent mutants, which no test can detect, with the
// reasons. They are neither run nor counted. The -list flag reports stale entries
// without running any tests.
//
// The exit code is 1 if a mutant survives.
package main

import (
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"
)

type options struct {
	sample   int
	seed     uint64
	parallel int
	tests    string
	only     string
	cache    string
	under    time.Duration
	list     bool
}

func main() {
	var o options
	flag.IntVar(&o.sample, "sample", 0, "run only `N` random mutants of each package; 0 runs all")
	flag.Uint64Var(&o.seed, "seed", 1, "choose the sample with this seed")
	flag.IntVar(&o.parallel, "parallel", 2, "run `N` tests in parallel")
	flag.StringVar(&o.tests, "tests", "./...", "run the tests of these comma-separated `packages`")
	flag.StringVar(&o.only, "only", "", "run only the mutants listed in `file`, for example in the output of another run")
	flag.StringVar(&o.cache, "cache", "", "cache results in `dir`, and rerun only the tests that changed")
	flag.DurationVar(&o.under, "under", time.Hour, "skip tests that need more CPU time than this")
	flag.BoolVar(&o.list, "list", false, "list the mutants without running them")
	flag.Usage = func() {
		fmt.Fprintln(flag.CommandLine.Output(), "usage: mutants [flags] packages")
		flag.PrintDefaults()
	}
	flag.Parse()
	if flag.NArg() == 0 {
		flag.Usage()
		os.Exit(2)
	}
	survivors, err := run(os.Stdout, flag.Args(), o)
	if err != nil {
		fmt.Fprintln(os.Stderr, "mutants:", err)
		os.Exit(2)
	}
	if survivors > 0 {
		os.Exit(1)
	}
}

// run prints the surviving mutants and a table. It returns the number of
// surviving mutants.
func run(w io.Writer, patterns []string, o options) (survivors int, err error) {
	packages, err := load(patterns)
	if err != nil {
		return 0, err
	}
	var all []*mutant
	for _, p := range packages {
		all = append(all, p.mutate(len(all)+1)...)
	}
	equivalent, err := readNoEffect(noEffectFiles)
	if err != nil {
		return 0, err
	}
	for _, key := range equivalent.outdated(packages, all) {
		fmt.Fprintln(w, "outdated in noeffect, rename or remove it:", key)
	}
	chosen, err := choose(all, equivalent, o)
	if err != nil {
		return 0, err
	}
	if o.list {
		for _, m := range chosen {
			fmt.Fprintln(w, m)
		}
		return 0, nil
	}
	work, err := os.MkdirTemp("", "mutants")
	if err != nil {
		return 0, err
	}
	defer os.RemoveAll(work)
	overlay, err := instrument(work, packages)
	if err != nil {
		return 0, err
	}
	suites, err := buildSuites(filepath.Join(work, "bin"), overlay, packages, strings.Split(o.tests, ","))
	if err != nil {
		return 0, err
	}
	r := &runner{out: w, suites: suites, work: work, overlay: overlay, parallel: o.parallel, under: o.under, cache: newCache(o.cache)}
	if err := r.baseline(); err != nil {
		return 0, err
	}
	r.runAll(chosen)
	return report(w, packages, all, chosen, equivalent), r.cache.save()
}
