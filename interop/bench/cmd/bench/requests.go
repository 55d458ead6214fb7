package main

import "fmt"

// requestsTable compares kapi with franz-go. BenchmarkAsk in interop/franzgo measures them.
func requestsTable(res results) *table {
	t := newTable(
		"request",
		"1 goroutine",
		"64 goroutines; franz-go pipelines, kapi has a pool",
		"allocations, kapi",
		"allocations, franz-go",
	)
	for _, api := range []string{"Metadata", "Heartbeat", "ListOffsets"} {
		one, many := key{"Ask", api + "/goroutines=1", "kapi"}, key{"Ask", api + "/goroutines=64", "kapi"}
		t.row(
			api,
			ratioFigure(res.ratio(one, "franz-go")).boldAbove(1),
			ratioFigure(res.ratio(many, "franz-go")).boldAbove(1),
			res.allocations(one),
			res.allocations(one.with("franz-go")),
		)
	}

	sockets := res.ratio(key{"Ask", "Heartbeat/goroutines=64", "sockets"}, "franz-go")
	t.row("Heartbeat, with bare sockets in place of kapi", "", ratioFigure(sockets).boldAbove(1), "", "")
	return t
}

// requestsConditions returns the paragraph below that table, which can be measured without the others.
func requestsConditions(res results) string {
	c := res.conditions
	return fmt.Sprintf("These figures are from %s, in %d passes with %s on %s.\n", c["cpu"], res.passes, c["go"], c["date"])
}
