package site_test

import (
	"strings"
	"testing"
	"time"

	"github.com/kgen-go/kgen/internal/inspect/site"
	"github.com/kgen-go/kgen/internal/inspect/summary"
)

// TestSummary: the page must have the tables, and a plot with a bar for each
// class of latencies. The highest bar must have the full height.
func TestSummary(t *testing.T) {
	at := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	calls := &summary.Calls{API: "Fe<tch", Version: 3, Count: 3, RequestBytes: 1371384, ResponseBytes: 12}
	for _, seconds := range []float64{1, 1, 4} {
		calls.Latency.Add(seconds)
	}
	calls.Seconds = calls.Latency.Quantiles()
	r := &summary.Report{
		First:  &at,
		Last:   &at,
		Calls:  []*summary.Calls{calls},
		Errors: []summary.Error{{API: "Fetch", Code: 1, Name: "OFFSET_OUT_OF_RANGE", Count: 2}},
	}

	var b strings.Builder
	if err := site.Summary(&b, "a <file>", r); err != nil {
		t.Fatal(err)
	}

	for _, want := range []string{
		site.Generator,
		"<title>a &lt;file&gt;</title>",
		">Fe&lt;tch</td>",
		"<td>1,371,384</td>",
		"<td>12</td>",
		"<td>4s</td>",
		"OFFSET_OUT_OF_RANGE",
		// From 1 s to 10 s there are 26.6 classes, of 18.06 each.
		`<rect x="0.0" y="0.0" width="17.1" height="80.0">`,
		`<rect x="289.0" y="40.0" width="17.1" height="40.0">`,
		"<span>1s</span><span>10s</span>",
	} {
		if !strings.Contains(b.String(), want) {
			t.Errorf("want %s in\n%s", want, b.String())
		}
	}
}
