package main

import (
	"fmt"
	"math/rand/v2"
	"os"
	"strconv"
	"strings"
)

// mutant is one change to the code.
type mutant struct {
	id   int // the value of KGEN_MUTANT that turns it on, from 1
	pkg  *pkg
	file string
	line int
	fn   string // the function or variable that contains it
	op   string // the kind of change, such as "remove"
	text string // the changed source
	nth  int    // distinguishes mutants that are the same otherwise, from 1

	status  status
	killer  string // the package whose tests detected it
	reached bool   // a test runs the changed code
}

type status int

const (
	notRun status = iota
	killed
	survived
)

// key returns the name of the mutant in lists. It does not contain the file and
// the line, which change often.
func (m *mutant) key() string {
	key := fmt.Sprintf("%s: %s: %s %s", m.pkg.short, m.fn, m.op, strconv.Quote(m.text))
	if m.nth > 1 {
		key += " #" + strconv.Itoa(m.nth)
	}
	return key
}

// String returns the key with the position, as in "kwire/file.go:12: Func: ...".
func (m *mutant) String() string {
	return fmt.Sprintf("%s/%s:%d%s", m.pkg.short, m.file, m.line, strings.TrimPrefix(m.key(), m.pkg.short))
}

// number sets nth to distinguish mutants with the same key.
func number(mutants []*mutant) {
	seen := map[string]int{}
	for _, m := range mutants {
		key := m.key()
		seen[key]++
		m.nth = seen[key]
	}
}

// choose returns the mutants to run.
func choose(all []*mutant, equivalent noEffect, o options) ([]*mutant, error) {
	var only string
	if o.only != "" {
		data, err := os.ReadFile(o.only)
		if err != nil {
			return nil, err
		}
		only = stripPositions(string(data))
	}
	byPackage := map[*pkg][]*mutant{}
	var order []*pkg
	for _, m := range all {
		if equivalent.has(m) || (o.only != "" && !strings.Contains(only, m.key()+"\n")) {
			continue
		}
		if byPackage[m.pkg] == nil {
			order = append(order, m.pkg)
		}
		byPackage[m.pkg] = append(byPackage[m.pkg], m)
	}
	var chosen []*mutant
	for _, p := range order {
		of := byPackage[p]
		if o.sample > 0 && len(of) > o.sample {
			rand.New(rand.NewPCG(o.seed, 0)).Shuffle(len(of), func(i, j int) { of[i], of[j] = of[j], of[i] })
			of = of[:o.sample]
		}
		chosen = append(chosen, of...)
	}
	return chosen, nil
}
