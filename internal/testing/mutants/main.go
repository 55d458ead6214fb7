// Mutants finds code without tests. It changes a package in small ways, one at
// a time, and prints the changes that no test detects. Examples are a
// comparison that is off by one, a condition that is always true, a missing
// statement, or an ignored error. Such a surviving mutant shows a missing test
// or code without effect.
//
//	make mutants PKG=packages [FLAGS=flags]
//
// All mutants are compiled together, and an environment variable turns one of
// them on. So a mutant only costs the time of the tests that reach it. These
// can be tests of any package in the module. The tests of the mutated package
// and fast tests run first, until one fails. Endless loops and unlimited use of
// memory count as failures.
//
// Files in the folder noeffect list the mutants that no test can detect, with
// the reasons. These are neither run nor counted.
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
	flag.IntVar(&o.parallel, "parallel", 2, "run this many tests at the same time")
	flag.StringVar(&o.tests, "tests", "./...", "run the tests of these packages, separated by commas")
	flag.StringVar(&o.only, "only", "", "run only the mutants listed in `file`, for example in the output of another run")
	flag.StringVar(&o.cache, "cache", "", "keep results in `folder`, so that the next run repeats only tests that have changed")
	flag.DurationVar(&o.under, "under", time.Hour, "skip tests that need more processor time than this")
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
	without, err := readNoEffect(noEffectFiles)
	if err != nil {
		return 0, err
	}
	for _, key := range without.outdated(packages, all) {
		fmt.Fprintln(w, "outdated in noeffect, rename or remove it:", key)
	}
	chosen, err := choose(all, without, o)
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
	r := &runner{out: w, suites: suites, work: work, overlay: overlay, parallel: o.parallel, under: o.under, memory: newMemory(o.cache)}
	if err := r.baseline(); err != nil {
		return 0, err
	}
	r.runAll(chosen)
	return report(w, packages, all, chosen, without), r.memory.save()
}
