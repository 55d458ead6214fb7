package main

import (
	"fmt"
	"math"
)

// A baseline lists the codecs that kgen is compared with. The fastest one counts.
type baseline []string

// fastest returns the codec in base that k compares worst with. ok is false if none
// was measured.
func (res results) fastest(k key, base baseline) (codec string, ok bool) {
	worst := 0.0
	for _, c := range base {
		if r := res.relativeTime(k, c); r > worst {
			worst, codec = r, c
		}
	}
	return codec, codec != ""
}

// ratio returns the time of k relative to base, or NaN if either was not measured.
func (res results) ratio(k key, base baseline) float64 {
	codec, ok := res.fastest(k, base)
	if !ok {
		return math.NaN()
	}
	return res.relativeTime(k, codec)
}

// A mean is a geometric mean of ratios.
type mean struct {
	value float64 // NaN if a ratio is missing
	// spread is half the distance between the quartiles of the means of single passes.
	spread float64
}

func (m mean) String() string {
	if math.IsNaN(m.value) {
		return ratioText(m.value)
	}
	return fmt.Sprintf("%.2f ±%.2f", m.value, m.spread)
}

// mean returns the mean time of the benchmarks relative to base.
func (res results) mean(keys []key, base baseline) mean {
	m := mean{value: geometricMean(keys, func(k key) float64 { return res.ratio(k, base) })}
	if math.IsNaN(m.value) {
		return m
	}
	passes := make([]float64, res.passes)
	for pass := range passes {
		passes[pass] = geometricMean(keys, func(k key) float64 {
			other := k
			other.codec, _ = res.fastest(k, base)
			own, theirs := res.times[k], res.times[other]
			i := min(pass, len(own)-1, len(theirs)-1) // the last pass may be incomplete
			return own[i] / theirs[i]
		})
	}
	m.spread = spread(passes) * median(passes)
	return m
}

func geometricMean(keys []key, value func(key) float64) float64 {
	sum := 0.0
	for _, k := range keys {
		sum += math.Log(value(k))
	}
	return math.Exp(sum / float64(len(keys)))
}

// exceeds compares ratios as they are printed, with two decimals.
func exceeds(ratio, limit float64) bool { return math.Round(ratio*100) > math.Round(limit*100) }

func ratioText(ratio float64) string {
	if math.IsNaN(ratio) {
		return "–"
	}
	return fmt.Sprintf("%.2f", ratio)
}
