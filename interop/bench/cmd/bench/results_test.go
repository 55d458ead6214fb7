package main

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func mustParse(t *testing.T, output string) results {
	t.Helper()
	res, err := parse(output)
	if err != nil {
		t.Fatalf("parse: %v", err)
	}
	return res
}

func decodeKey(codec string) key { return key{"Decode", "apiversions-70/v=3", codec} }

const twoPasses = `cpu: Some CPU @ 2.30GHz
BenchmarkDecode/apiversions-70/v=3/codec=kgen      	100	 300.0 ns/op	2 allocs/op
BenchmarkDecode/apiversions-70/v=3/codec=kmsg-1.14 	100	1000 ns/op
PASS
BenchmarkDecode/apiversions-70/v=3/codec=kgen      	100	 340.0 ns/op	2 allocs/op
`

func TestParse(t *testing.T) {
	want := results{
		samples: map[key]map[string][]float64{
			decodeKey("kgen"):      {"ns/op": {300, 340}, "allocs/op": {2, 2}},
			decodeKey("kmsg-1.14"): {"ns/op": {1000}},
		},
		keys:       []key{decodeKey("kgen"), decodeKey("kmsg-1.14")},
		conditions: map[string]string{"cpu": "Some CPU @ 2.30GHz"},
		passes:     2,
	}

	if diff := cmp.Diff(want, mustParse(t, twoPasses), cmp.AllowUnexported(results{}, key{})); diff != "" {
		t.Errorf("parse (-want +got):\n%s", diff)
	}
}

func TestParseErrors(t *testing.T) {
	for name, text := range map[string]string{
		"no benchmarks": "PASS\n",
		"not a number":  "BenchmarkDecode/a/v=3/codec=kgen 100 many ns/op\n",
		"no unit":       "BenchmarkDecode/a/v=3/codec=kgen 100 1 ns/op 2\n",
	} {
		t.Run(name, func(t *testing.T) {
			if _, err := parse(text); err == nil {
				t.Errorf("parse(%q) succeeded", text)
			}
		})
	}
}

func TestRatioNeedsEveryPass(t *testing.T) {
	if got := mustParse(t, twoPasses).ratio(decodeKey("kgen"), "kmsg-1.14"); got != nil {
		t.Errorf("ratio = %v, want nil", got)
	}
}

func TestRatioComparesWithFasterCodecInEachPass(t *testing.T) {
	res := results{passes: 3, samples: map[key]map[string][]float64{
		decodeKey("kgen"):      {"ns/op": {80, 80, 160}},
		decodeKey("kmsg"):      {"ns/op": {900, 900, 900}},
		decodeKey("kmsg-1.14"): {"ns/op": {100, 200, 200}},
	}}
	if diff := cmp.Diff(series{0.8, 0.4, 0.8}, res.ratio(decodeKey("kgen"), bothKmsg...)); diff != "" {
		t.Errorf("ratio (-want +got):\n%s", diff)
	}
}

func TestFiguresHaveNoDigitsBelowNoise(t *testing.T) {
	// With three values, the noise is 40% of the distance between the outer ones.
	for _, test := range []struct {
		name string
		got  figure
		want string
	}{
		{"constant ratio", ratioFigure(series{0.5, 0.5, 0.5}), "0.50 ±0.01"},
		{"steady ratio", ratioFigure(series{0.60, 0.643, 0.70}), "0.64 ±0.04"},
		{"noisy ratio", ratioFigure(series{1, 1.27, 1.5}), "1.3 ±0.2"},
		{"noise that rounds up", ratioFigure(series{0.4, 0.51, 0.645}), "0.5 ±0.1"},
		{"time that rounds up", timeFigure(series{700, 970, 1200}), "1.0 µs"},
		{"noisy count", wholeFigure(series{80, 104, 130}), "100 ±20"},
		{"steady time", timeFigure(series{26_700, 26_700, 26_700}), "27 µs"},
		{"short time", timeFigure(series{1410, 1410, 1410}), "1.4 µs"},
		{"noisy time", timeFigure(series{200, 342, 600}), "300 ns"},
		{"noise above the time", timeFigure(series{2e6, 2.4e6, 90e6}), "2 ms"},
		{"not measured", ratioFigure(nil), "–"},
		{"slower", ratioFigure(series{1.1, 1.2, 1.3}).boldAbove(1), "**1.20 ±0.08**"},
		{"slower within the noise", ratioFigure(series{0.9, 1.05, 1.1}).boldAbove(1), "1.05 ±0.08"},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := test.got.String(); got != test.want {
				t.Errorf("got %q, want %q", got, test.want)
			}
		})
	}
}

func TestReportListsChanges(t *testing.T) {
	got := report(mustParse(t, `
BenchmarkDecode/slower/v=3/codec=kgen 1 400 ns/op 64 B/op 2 allocs/op
BenchmarkDecode/slower/v=3/codec=before 1 100 ns/op 64 B/op 2 allocs/op
BenchmarkDecode/wasteful/v=3/codec=kgen 1 100 ns/op 3 allocs/op
BenchmarkDecode/wasteful/v=3/codec=before 1 100 ns/op 2 allocs/op
`))

	for _, want := range []string{
		"| Decode | 2 | **2.00 ±?** |",
		"| Decode/slower/v=3 | 4.00 ±? | 2 | 2 |",
		"| Decode/wasteful/v=3 | 1.00 ±? | 2 | 3 |",
	} {
		if !strings.Contains(got, want) {
			t.Errorf("missing %q in the report:\n%s", want, got)
		}
	}
}

func TestPublishNeedsTenPasses(t *testing.T) {
	if _, err := parseFlags([]string{"-publish", "-passes=9"}); err == nil {
		t.Error("parseFlags accepts -publish with 9 passes")
	}
}
