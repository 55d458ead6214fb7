package summary

import "math"

// A Histogram counts samples in logarithmic buckets, each about 9% wider than
// the last. Quantiles are accurate to 5%; the minimum and maximum are exact.
type Histogram struct {
	Count    int
	Sum      float64
	Min, Max float64
	classes  map[int]int
}

const (
	// PerDouble is the number of buckets per power of two.
	PerDouble = 8
	// Least is the value to which smaller samples are rounded up for bucketing.
	Least = 1e-9
)

// Add counts a number. Negative numbers count as zero; they occur if a clock
// was set back.
func (h *Histogram) Add(n float64) {
	n = max(n, 0)
	if h.Count == 0 {
		h.Min, h.Max, h.classes = n, n, map[int]int{}
	}

	h.Count++
	h.Sum += n
	h.Min, h.Max = min(h.Min, n), max(h.Max, n)
	h.classes[class(n)]++
}

// class returns the bucket index of a sample.
func class(n float64) int { return int(math.Floor(math.Log2(max(n, Least)) * PerDouble)) }

// Quantile returns the given quantile, from 0 to 1.
func (h *Histogram) Quantile(share float64) float64 {
	rank := int(math.Ceil(share * float64(h.Count)))
	seen := 0
	for _, c := range h.Classes() {
		seen += c.Count
		if seen >= rank {
			return min(max(c.Middle, h.Min), h.Max)
		}
	}
	return h.Max
}

// A Class is a histogram bucket.
type Class struct {
	Low, Middle float64
	Count       int
}

// Classes returns the non-empty buckets in ascending order.
func (h *Histogram) Classes() []Class {
	if h.Count == 0 {
		return nil
	}
	var list []Class
	for c := class(h.Min); c <= class(h.Max); c++ {
		if n := h.classes[c]; n > 0 {
			list = append(list, Class{
				Low:    math.Exp2(float64(c) / PerDouble),
				Middle: math.Exp2((float64(c) + 0.5) / PerDouble),
				Count:  n,
			})
		}
	}
	return list
}

// Quantiles are the figures of a histogram that tables show.
type Quantiles struct {
	Min    float64 `json:"min"`
	Median float64 `json:"p50"`
	P90    float64 `json:"p90"`
	P99    float64 `json:"p99"`
	Max    float64 `json:"max"`
}

// Quantiles returns the quantiles of h, or nil if h is empty.
func (h *Histogram) Quantiles() *Quantiles {
	if h.Count == 0 {
		return nil
	}
	return &Quantiles{
		Min:    h.Min,
		Median: h.Quantile(0.5),
		P90:    h.Quantile(0.9),
		P99:    h.Quantile(0.99),
		Max:    h.Max,
	}
}
