package main

import "github.com/kgen-go/kgen/interop/bench/traffic"

// bothKmsg are the two versions of kmsg. Each ratio uses the faster one.
var bothKmsg = []string{"kmsg", "kmsg-1.14"}

// trafficTable compares the codecs on the recorded frames. Its times are means for one frame.
func trafficTable(res results) *table {
	t := newTable("traffic", "decode", "decode reused", "encode", "decode time")
	for _, g := range traffic.Groups {
		decode, reused := key{"TrafficDecode", g.ID(), "kgen"}, key{"TrafficReused", g.ID(), "kgen"}
		t.row(
			g.Name,
			kmsgRatio(res, decode),
			kmsgRatio(res, reused),
			kmsgRatio(res, key{"TrafficEncode", g.ID(), "kgen"}),
			timeFigure(combine(quotient, res.times(decode), res.series(decode, "frames/op"))),
		)
	}
	return t
}

func kmsgRatio(res results, k key) figure { return ratioFigure(res.ratio(k, bothKmsg...)).boldAbove(1) }
