package main

import (
	"fmt"
	"math"
)

// A figure is a series as a table prints it.
type figure struct {
	value float64 // the median; NaN if it was not measured
	noise float64 // half the distance between the 10th and the 90th percentile
	text  string
}

func (f figure) String() string { return f.text }

// newFigure summarizes s. If s was measured, format returns the text.
func newFigure(s series, format func(figure) string) figure {
	f := figure{value: median(s), noise: (quantile(s, 0.9) - quantile(s, 0.1)) / 2, text: "–"}
	if s != nil {
		f.text = format(f)
	}
	return f
}

func ratioFigure(s series) figure {
	return withNoise(s, -2)
}

// wholeFigure is for counts.
func wholeFigure(s series) figure {
	return withNoise(s, 0)
}

// exactFigure is for values without noise, such as sizes and allocations.
func exactFigure(s series) figure {
	return newFigure(s, func(f figure) string { return round(f.value, 0) })
}

// timeFigure prints nanoseconds in a suitable unit. It has two digits, or one if the noise
// exceeds the first.
func timeFigure(s series) figure {
	return newFigure(s, func(f figure) string {
		unit := "ns"
		for _, larger := range []string{"µs", "ms"} {
			if f.value >= 950 { // which may round to 1000
				f.value, f.noise, unit = f.value/1000, f.noise/1000, larger
			}
		}

		first := firstDigit(f.value)
		return round(f.value, min(f.lastDigit(first-1), first)) + " " + unit
	})
}

// withNoise prints the value and its noise, down to the digit for 10^finest at most. The
// noise is at least one in the last digit, so it never reads as zero.
func withNoise(s series, finest int) figure {
	return newFigure(s, func(f figure) string {
		digit := f.lastDigit(finest)
		if len(s) == 1 {
			return round(f.value, digit) + " ±?"
		}
		return round(f.value, digit) + " ±" + round(max(f.noise, math.Pow10(digit)), digit)
	})
}

// lastDigit returns the exponent of the last digit to print, which is the first digit of the
// rounded noise: 0.096 counts as 0.1.
func (f figure) lastDigit(finest int) int { return firstDigit(max(f.noise/0.95, math.Pow10(finest))) }

// firstDigit returns the decimal exponent of x. The margin keeps 0.1 from becoming 0.0999.
func firstDigit(x float64) int { return int(math.Floor(math.Log10(x) + 1e-9)) }

// round prints x as a multiple of 10^digit.
func round(x float64, digit int) string {
	step := math.Pow10(digit)
	return fmt.Sprintf("%.*f", max(-digit, 0), math.Round(x/step)*step)
}

// exceeds reports whether the figure is above limit by more than its noise.
func (f figure) exceeds(limit float64) bool { return f.value-f.noise > limit }

// boldAbove marks the figure if it exceeds limit.
func (f figure) boldAbove(limit float64) figure {
	if f.exceeds(limit) {
		f.text = "**" + f.text + "**"
	}
	return f
}
