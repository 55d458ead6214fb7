package main

import "strings"

// sampleGroups are operations on the samples of all APIs whose arrays have the same length.
var sampleGroups = []struct{ name, op, suffix string }{
	{"decode, 1 element", "AllDecode", "-x1/"},
	{"decode, 10 elements", "AllDecode", "-x10/"},
	{"encode, 1 element", "AllEncode", "-x1/"},
	{"encode, 10 elements", "AllEncode", "-x10/"},
	{"encode new, 1 element; kmsg grows its buffer", "AllEncodeNew", "-x1/"},
	{"encode new, 10 elements; kmsg grows its buffer", "AllEncodeNew", "-x10/"},
}

func allAPIsTable(res results) *table {
	t := newTable("all APIs", "cases", "median", "90th percentile", "cases behind")
	for _, g := range sampleGroups {
		var ratios []series
		for _, k := range res.keysOf(g.op, "kgen") {
			if r := res.ratio(k, bothKmsg...); r != nil && strings.Contains(k.name, g.suffix) {
				ratios = append(ratios, r)
			}
		}

		ninetieth := combine(func(v []float64) float64 { return quantile(v, 0.9) }, ratios...)
		t.row(
			g.name,
			len(ratios),
			ratioFigure(combine(median, ratios...)),
			ratioFigure(ninetieth),
			wholeFigure(combine(countBehind, ratios...)),
		)
	}
	return t
}

// countBehind returns the number of cases in which kgen is slower, by however little.
func countBehind(ratios []float64) (n float64) {
	for _, r := range ratios {
		if r > 1 {
			n++
		}
	}
	return n
}
