package main

import (
	"fmt"
	"math"
	"slices"
	"strings"
)

// A sampleGroup is one operation on the samples of all APIs whose arrays have the same length.
type sampleGroup struct {
	name, op string
	elements int
	// maxBehind is the goal for the number of cases in which the current kmsg is faster, or -1.
	maxBehind int
}

var sampleGroups = []sampleGroup{
	{"decode, 1 element", "AllDecode", 1, 30},
	{"decode, 10 elements", "AllDecode", 10, 0},
	{"encode, 1 element", "AllEncode", 1, 30},
	{"encode, 10 elements", "AllEncode", 10, -1},
	{"encode new, 1 element", "AllEncodeNew", 1, 36},
	{"encode new, 10 elements", "AllEncodeNew", 10, -1},
}

// ratios returns kgen's time relative to base, for each sample that both have.
func (g sampleGroup) ratios(res results, base baseline) []float64 {
	var ratios []float64
	for _, k := range res.keys {
		if k.op == g.op && k.codec == "kgen" && strings.HasSuffix(k.workload, fmt.Sprintf("-x%d", g.elements)) {
			ratios = append(ratios, res.ratio(k, base))
		}
	}
	return slices.DeleteFunc(ratios, math.IsNaN)
}

// countBehind returns the number of cases in which kgen is slower, by however little.
func countBehind(ratios []float64) (n int) {
	for _, r := range ratios {
		if r > 1 {
			n++
		}
	}
	return n
}

func allAPIsTable(res results, base baseline) string {
	t := newTable("all APIs | cases | median | 90th percentile | cases behind")
	for _, g := range sampleGroups {
		if ratios := g.ratios(res, base); len(ratios) > 0 {
			t.row(g.name, len(ratios), ratioText(median(ratios)), ratioText(quantile(ratios, 0.9)), countBehind(ratios))
		}
	}
	return t.String()
}

func allAPIsGoals(res results) []goal {
	var goals []goal
	for _, g := range sampleGroups {
		if ratios := g.ratios(res, currentKmsg); g.maxBehind >= 0 && len(ratios) > 0 {
			n := countBehind(ratios)
			goals = append(goals, goal{
				name: "All APIs, " + g.name + ": cases behind the current kmsg", figure: fmt.Sprint(n), limit: fmt.Sprint(g.maxBehind),
				isMeasured: true, isMet: n <= g.maxBehind,
			})
		}
	}
	return goals
}
