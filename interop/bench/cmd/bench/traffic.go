package main

import (
	"fmt"

	"github.com/kgen-go/kgen/interop/bench/traffic"
)

// trafficTable compares the codecs on the recorded frames. Its times and bytes are means for one frame.
func trafficTable(res results) *table {
	t := newTable("traffic", "frames", "decode", "decode reused", "encode", "decode time",
		"bytes, kgen", "bytes, kmsg", "bytes with reuse, kgen", "bytes with reuse, kmsg")
	ratio := func(k key) figure { return ratioFigure(res.ratio(k, bothKmsg...)).boldAbove(1) }
	perFrame := func(k key, unit string) series {
		return combine(quotient, res.series(k, unit), res.series(k, "frames/op"))
	}
	allocated := func(k key) figure { return exactFigure(perFrame(k, "B/op"), 0) }

	for _, g := range traffic.Groups {
		decode, reused := key{"TrafficDecode", g.ID(), "kgen"}, key{"TrafficReused", g.ID(), "kgen"}
		t.row(
			g.Name,
			exactFigure(res.series(decode, "frames/op"), 0),
			ratio(decode),
			ratio(reused),
			ratio(key{"TrafficEncode", g.ID(), "kgen"}),
			timeFigure(perFrame(decode, "ns/op")),
			allocated(decode),
			allocated(res.fastestKey(decode, bothKmsg...)),
			allocated(reused),
			allocated(res.fastestKey(reused, bothKmsg...)),
		)
	}
	return t
}

// trafficConditions returns a paragraph for the table, which can come from a run of its own.
func trafficConditions(res results) string {
	c := res.conditions
	return fmt.Sprintf("Replayed on %s with %s on %s, in %d passes with samples of at least %s.\n",
		c["date"], c["go"], c["cpu"], res.passes, c["benchtime"])
}
