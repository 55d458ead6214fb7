package main

import (
	"github.com/kgen-go/kgen/interop/bench/datapath"
	"github.com/kgen-go/kgen/kwire/records"
)

// comparisons are the columns for record batches. Each divides the time of one of kgen's
// clients by that of the other client whose work it matches.
var comparisons = []struct{ heading, op, own, other string }{
	{"consume / franz-go", "Consume", "kgen", "franz-go"},
	{"consume / sarama", "Consume", "kgen", "sarama"},
	{"produce / franz-go", "Produce", "kgen", "franz-go-producer"},
	{"produce / sarama", "Produce", "kgen-new", "sarama"},
}

// batchesTable has a row for each compression codec, and one for all.
func batchesTable(res results) *table {
	t := newTable("compression")
	for _, c := range comparisons {
		t.headings = append(t.headings, c.heading)
	}

	for _, codec := range datapath.Codecs {
		t.row(batchesRow(res, codec.String(), codec)...)
	}
	t.row(batchesRow(res, "all", datapath.Codecs...)...)
	return t
}

func batchesRow(res results, label string, codecs ...records.Codec) []any {
	cells := []any{label}
	for _, c := range comparisons {
		var keys []key
		for _, w := range datapath.Workloads(codecs...) {
			keys = append(keys, key{c.op, w.String() + "/v=2", c.own})
		}
		cells = append(cells, res.mean(keys, c.other).boldAbove(1))
	}
	return cells
}
