package main

import (
	"fmt"

	"github.com/kgen-go/kgen/interop/bench/traffic"
)

// trafficTable compares the codecs on the recorded frames. Its times and bytes are means for one frame.
func trafficTable(res results) *table {
	t := newTable("traffic", "frames", "decode", "decode reused", "encode", "decode time",
		"bytes, kgen", "bytes, kmsg", "bytes with reuse, kgen", "bytes with reuse, kmsg")
	allocated := func(k key) figure { return exactFigure(perFrame(res, k, "B/op"), 0) }

	for _, g := range traffic.Groups {
		decode, reused := key{"TrafficDecode", g.ID(), "kgen"}, key{"TrafficReused", g.ID(), "kgen"}
		t.row(
			g.Name,
			exactFigure(res.series(decode, "frames/op"), 0),
			kmsgRatio(res, decode),
			kmsgRatio(res, reused),
			kmsgRatio(res, key{"TrafficEncode", g.ID(), "kgen"}),
			timeFigure(perFrame(res, decode, "ns/op")),
			allocated(decode),
			allocated(res.fastestKey(decode, bothKmsg...)),
			allocated(reused),
			allocated(res.fastestKey(reused, bothKmsg...)),
		)
	}
	return t
}

// liveHeapTable is like the first row of trafficTable, in a process with many small objects.
func liveHeapTable(res results) *table {
	t := newTable("live heap", "decode", "decode reused", "decode time", "time with an arena")
	decode, reused := key{"TrafficLiveHeap", "decode", "kgen"}, key{"TrafficLiveHeap", "reused", "kgen"}
	t.row(
		"64 MiB of small objects",
		kmsgRatio(res, decode),
		kmsgRatio(res, reused),
		timeFigure(perFrame(res, decode, "ns/op")),
		timeFigure(perFrame(res, reused, "ns/op")),
	)
	return t
}

func kmsgRatio(res results, k key) figure { return ratioFigure(res.ratio(k, bothKmsg...)).boldAbove(1) }

func perFrame(res results, k key, unit string) series {
	return combine(quotient, res.series(k, unit), res.series(k, "frames/op"))
}

// trafficConditions returns a paragraph for both tables, which can come from a run of their own.
func trafficConditions(res results) string {
	c := res.conditions
	return fmt.Sprintf("Replayed on %s with %s on %s, in %d passes with samples of at least %s.\n",
		c["date"], c["go"], c["cpu"], res.passes, c["benchtime"])
}
