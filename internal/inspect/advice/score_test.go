package advice_test

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"testing"
)

// This file adds up the outcomes of users, and has the limits for them. A row is a kind of input and
// what the user enters at first, such as "cut frame, name".

// expected has the percentages that the advice achieves for each row.
//
// Some users are always misled, because damage often makes a message valid in another version. Few
// are direct with a cut or damaged header, because the model tries the parts in order.
var expected = map[string]struct{ direct, misled float64 }{
	"whole frame, nothing":    {100, 0},
	"whole frame, name":       {100, 0},
	"whole frame, version":    {99.6, 0.4},
	"whole header, nothing":   {68, 1.8},
	"whole header, name":      {97, 2.2},
	"whole header, version":   {99, 0.3},
	"whole body, nothing":     {45, 0.4},
	"whole body, name":        {100, 0},
	"whole body, version":     {100, 0},
	"cut frame, nothing":      {100, 0},
	"cut frame, name":         {100, 0},
	"cut frame, version":      {99.5, 0.5},
	"cut header, nothing":     {51, 1.1},
	"cut header, name":        {29, 1.6},
	"cut header, version":     {29, 1.6},
	"cut body, nothing":       {48, 0.7},
	"cut body, name":          {98, 1.7},
	"cut body, version":       {98, 1.7},
	"damaged frame, nothing":  {88, 1.6},
	"damaged frame, name":     {83, 2.9},
	"damaged frame, version":  {86, 2.7},
	"damaged header, nothing": {14, 1.8},
	"damaged header, name":    {0, 2},
	"damaged header, version": {0, 2},
	"damaged body, nothing":   {47, 5.2},
	"damaged body, name":      {64, 5},
	"damaged body, version":   {71, 5},
}

// A score has the percentages of users with each [outcome].
type score struct{ arrived, direct, misled, stuck, deceived float64 }

func (s score) String() string {
	return fmt.Sprintf("%8.1f %8.1f %8.1f %8.1f %8.1f", s.arrived, s.direct, s.misled, s.stuck, s.deceived)
}

// A scoreboard has, for each row, the outcomes of each sample.
type scoreboard map[string][][]outcome

func (b scoreboard) add(row string, outcomes []outcome) { b[row] = append(b[row], outcomes) }

func (b scoreboard) rows() []string { return slices.Sorted(maps.Keys(b)) }

// score gives each of the rows the same weight.
func (b scoreboard) score(rows ...string) score {
	percent := func(happened func(outcome) bool) (mean float64) {
		for _, row := range rows {
			users := slices.Concat(b[row]...)
			for _, o := range users {
				if happened(o) {
					mean += 100 / float64(len(users)*len(rows))
				}
			}
		}
		return mean
	}

	return score{
		arrived:  percent(func(o outcome) bool { return o.arrived }),
		direct:   percent(func(o outcome) bool { return o.direct }),
		misled:   percent(func(o outcome) bool { return o.misled }),
		stuck:    percent(func(o outcome) bool { return !o.arrived && !o.misled }),
		deceived: percent(func(o outcome) bool { return o.deceived }),
	}
}

func (b scoreboard) String() string {
	table := fmt.Sprintf("\n%24s samples  arrived   direct   misled    stuck deceived\n", "")
	for _, row := range b.rows() {
		table += fmt.Sprintf("%-24s %7d %v\n", row, len(b[row]), b.score(row))
	}
	return table + fmt.Sprintf("%-32s %v", "mean of the rows", b.score(b.rows()...))
}

// checkRows reports each row that is worse than expected, by more than other samples could explain.
func (b scoreboard) checkRows(t *testing.T) {
	t.Helper()
	for _, row := range b.rows() {
		got, want := b.score(row), expected[row]
		for _, c := range []struct {
			name      string
			got, want float64
		}{
			{"not direct", 100 - got.direct, 100 - want.direct},
			{"misled", got.misled, want.misled},
			{"stuck", got.stuck, 0},
			{"deceived", got.deceived, 0},
		} {
			if limit := c.want + margin(c.want, len(b[row])); c.got > limit {
				t.Errorf("%s: %.1f%% are %s, want at most %.1f%%; see -show", row, c.got, c.name, limit)
			}
		}
	}
}

// margin returns how far another seed or other schemas can move a percentage: three standard errors,
// and one point for the error of the expectation.
func margin(percent float64, samples int) float64 {
	percent = max(percent, 0.5) // what was never seen can still happen
	return 1 + 3*math.Sqrt(percent*(100-percent)/float64(samples))
}

// checkMean catches a loss that is small in each row, but affects many.
func (b scoreboard) checkMean(t *testing.T) {
	t.Helper()
	if s := b.score(b.rows()...); s.arrived < 97 || s.stuck > 0.5 || s.misled > 2 {
		t.Errorf("on average, %.2f%% arrive, %.2f%% are stuck and %.2f%% are misled; want at least 97%%, at most 0.5%% and at most 2%%",
			s.arrived, s.stuck, s.misled)
	}
}
