package main

import "github.com/kgen-go/kgen/internal/testing/workload"

// unevenTable has the messages whose topics differ in size. They are in no mean.
func unevenTable(res results) *table {
	t := newTable("uneven message", "version", "decode", "encode",
		"decode time, kgen", "decode time, kmsg", "bytes allocated, kgen", "bytes allocated, kmsg")

	for _, c := range unevenCases() {
		decode, encode := caseKey("Decode", c), caseKey("Encode", c)
		kmsg := res.fastestKey(decode, bothKmsg...)
		t.row(
			c.Name,
			c.Version,
			ratioFigure(res.ratio(decode, bothKmsg...)).boldAbove(1),
			ratioFigure(res.ratio(encode, bothKmsg...)).boldAbove(1),
			timeFigure(res.times(decode)),
			timeFigure(res.times(kmsg)),
			exactFigure(res.series(decode, "B/op"), 0),
			exactFigure(res.series(kmsg, "B/op"), 0),
		)
	}
	return t
}

// unevenCases returns the cases without their bytes, which the table does not need.
func unevenCases() []workload.Case {
	var cases []workload.Case
	for w := range workload.Uneven {
		for _, version := range w.Versions {
			cases = append(cases, workload.Case{Workload: w, Version: version})
		}
	}
	return cases
}
