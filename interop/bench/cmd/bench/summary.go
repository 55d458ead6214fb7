package main

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"

	"github.com/kgen-go/kgen/internal/testing/workload"
)

// mainOps are the operations in the summary and on the performance page.
var mainOps = []string{"Decode", "DecodeReused", "DecodeResized", "Encode", "EncodeNew"}

const mainOpHeadings = "decode | decode reused | decode resized | encode | encode new"

var allCases = sync.OnceValue(func() []workload.Case {
	cases, err := workload.Cases()
	if err != nil {
		panic(err) // the workloads are fixed, and tested
	}
	return cases
})

// A group is a set of cases that share a geometric mean.
type group struct {
	name     string
	contains func(workload.Case) bool
}

var (
	small  = group{"small", func(c workload.Case) bool { return c.Small }}
	groups = []group{
		small,
		{"small, flexible versions", func(c workload.Case) bool { return c.Small && c.Flexible() }},
		{"small, classic versions", func(c workload.Case) bool { return c.Small && !c.Flexible() }},
		{"other", func(c workload.Case) bool { return !c.Small }},
		{"all", func(workload.Case) bool { return true }},
	}
)

// goals limit the geometric means of the small workloads, relative to kmsg.
var goals = []struct {
	op    string
	ratio float64
}{{"Decode", 0.70}, {"Encode", 0.90}}

// No message of more than tinyBytes should take more than worstRatio of kmsg's time.
const (
	tinyBytes  = 50
	worstRatio = 1.05
)

// A baseline lists the codecs that kgen is compared with. The fastest one counts.
type baseline []string

var (
	fasterKmsg  = baseline{"kmsg", "kmsg-1.14"}
	earlierKgen = baseline{"before"}
)

// ratio returns kgen's time relative to base, or NaN if either was not measured.
func (res results) ratio(op string, c workload.Case, base baseline) float64 {
	worst := math.NaN()
	for _, codec := range base {
		r := res.relativeTime(key{op, c.Name, c.Version, "kgen"}, codec)
		if math.IsNaN(worst) || r > worst {
			worst = r
		}
	}
	return worst
}

// mean returns the geometric mean of the ratios in g, or NaN if one is missing.
func (res results) mean(op string, g group, base baseline) float64 {
	cases := g.cases()
	sum := 0.0
	for _, c := range cases {
		sum += math.Log(res.ratio(op, c, base))
	}
	return math.Exp(sum / float64(len(cases)))
}

func (g group) cases() []workload.Case {
	return slices.DeleteFunc(slices.Clone(allCases()), func(c workload.Case) bool { return !g.contains(c) })
}

// summary returns the geometric means and the goals that were missed, as Markdown.
func summary(res results) string {
	var b strings.Builder
	fmt.Fprintf(&b, "Time relative to the faster kmsg:\n\n%s\n", meansTable(res, fasterKmsg))
	if len(changesSince(res)) > 0 {
		fmt.Fprintf(&b, "Time relative to the commit given with -before:\n\n%s\n", meansTable(res, earlierKgen))
	}
	for _, goal := range goals {
		if mean := res.mean(goal.op, small, fasterKmsg); exceeds(mean, goal.ratio) {
			fmt.Fprintf(&b, "- missed: %s of the small workloads takes %.2f, goal %.2f\n", goal.op, mean, goal.ratio)
		}
	}
	for _, op := range mainOps {
		for _, c := range allCases() {
			if r := res.ratio(op, c, fasterKmsg); len(c.Wire) > tinyBytes && exceeds(r, worstRatio) {
				fmt.Fprintf(&b, "- missed: %s of %v takes %.2f, goal %.2f\n", op, c, r, worstRatio)
			}
		}
	}
	return b.String()
}

// exceeds compares ratios as they are printed, with two decimals.
func exceeds(ratio, limit float64) bool { return math.Round(ratio*100) > math.Round(limit*100) }

func meansTable(res results, base baseline) string {
	t := newTable("workloads | cases | " + mainOpHeadings)
	for _, g := range groups {
		cells := []any{g.name, len(g.cases())}
		for _, op := range mainOps {
			cells = append(cells, ratioText(res.mean(op, g, base)))
		}
		t.row(cells...)
	}
	return t.String()
}

func ratioText(ratio float64) string {
	if math.IsNaN(ratio) {
		return "–"
	}
	return fmt.Sprintf("%.2f", ratio)
}

// A table builds a Markdown table with a column of labels and columns of numbers.
type table struct{ strings.Builder }

func newTable(headings string) *table {
	t := new(table)
	fmt.Fprintf(t, "| %s |\n|---|%s\n", headings, strings.Repeat("--:|", strings.Count(headings, "|")))
	return t
}

func (t *table) row(cells ...any) {
	for _, cell := range cells {
		fmt.Fprintf(t, "| %v ", cell)
	}
	t.WriteString("|\n")
}
