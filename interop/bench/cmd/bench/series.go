package main

import (
	"math"
	"slices"
)

// A series has one value for each pass. It is nil if a benchmark was not measured in
// every pass, and so is every series that is computed from it.
type series []float64

func (res results) series(k key, unit string) series {
	if s := res.samples[k][unit]; len(s) == res.passes {
		return s
	}
	return nil
}

func (res results) times(k key) series { return res.series(k, "ns/op") }

// combine applies f to the values of each pass. Benchmarks that are compared run back to
// back, so a change in the speed of the machine between passes cancels out.
func combine(f func([]float64) float64, inputs ...series) series {
	if len(inputs) == 0 || slices.ContainsFunc(inputs, func(s series) bool { return s == nil }) {
		return nil
	}

	result, values := make(series, len(inputs[0])), make([]float64, len(inputs))
	for pass := range result {
		for i, s := range inputs {
			values[i] = s[pass]
		}
		result[pass] = f(values)
	}
	return result
}

func quotient(v []float64) float64 { return v[0] / v[1] }

func geometricMean(values []float64) float64 {
	logs := 0.0
	for _, v := range values {
		logs += math.Log(v)
	}
	return math.Exp(logs / float64(len(values)))
}

func median(values []float64) float64 { return quantile(values, 0.5) }

// quantile interpolates between the two nearest values. It returns NaN without values.
func quantile(values []float64, q float64) float64 {
	if len(values) == 0 {
		return math.NaN()
	}

	sorted := slices.Sorted(slices.Values(values))
	at := q * float64(len(sorted)-1)
	below := int(at)
	above := min(below+1, len(sorted)-1)
	return sorted[below] + (at-float64(below))*(sorted[above]-sorted[below])
}

// ratio returns the time of k relative to the codec in base that it compares worst with.
func (res results) ratio(k key, base ...string) (worst series) {
	for _, codec := range base {
		r := combine(quotient, res.times(k), res.times(k.with(codec)))
		if worst == nil || median(r) > median(worst) {
			worst = r
		}
	}
	return worst
}

// mean returns the geometric mean of the ratios of the benchmarks.
func (res results) mean(keys []key, base ...string) figure {
	var ratios []series
	for _, k := range keys {
		ratios = append(ratios, res.ratio(k, base...))
	}
	return ratioFigure(combine(geometricMean, ratios...))
}
