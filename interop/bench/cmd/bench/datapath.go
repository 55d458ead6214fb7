package main

import (
	"slices"

	"github.com/kgen-go/kgen/interop/bench/datapath"
	"github.com/kgen-go/kgen/kwire/records"
)

// A comparison is a column that divides the time of one of kgen's clients by that of
// another client. If their work differs, the heading says so.
type comparison struct {
	heading, op, own, other string
}

var (
	consume = []comparison{
		{"kgen / franz-go", "Consume", "kgen", "franz-go"},
		{"kgen / sarama", "Consume", "kgen", "sarama"},
	}
	consumeReused = []comparison{
		{"kgen collects / franz-go collects", "Consume", "kgen-buffer", "franz-go-pools"},
		{"kgen streams / franz-go collects", "Consume", "kgen-tuned", "franz-go-pools"},
		{"kgen streams / lower bound", "Consume", "kgen-tuned", "bound"},
	}
	produce = []comparison{
		{"kgen / franz-go, both reusing", "Produce", "kgen", "franz-go-producer"},
		{"kgen / sarama, neither reusing", "Produce", "kgen-new", "sarama"},
		{"kgen's several buffers / franz-go's one", "Produce", "kgen-tuned", "franz-go-producer"},
		{"kgen's several buffers / lower bound", "Produce", "kgen-tuned", "bound"},
	}
	check = []comparison{
		{"kgen streams / franz-go collects in pools", "Check", "kgen", "franz-go-pools"},
		{"kgen streams / sarama collects in new memory", "Check", "kgen", "sarama"},
		{"kgen / lower bound", "Check", "kgen", "bound"},
	}
)

func (c comparison) key(w datapath.Workload) key { return key{c.op, w.String() + "/v=2", c.own} }

func (c comparison) keys(codecs ...records.Codec) (keys []key) {
	for _, w := range datapath.Workloads(codecs...) {
		keys = append(keys, c.key(w))
	}
	return keys
}

// eachRow yields the name and the codecs of each row: one for each codec, and one for all.
func eachRow(yield func(string, []records.Codec) bool) {
	for _, codec := range datapath.Codecs {
		if !yield(codec.String(), []records.Codec{codec}) {
			return
		}
	}
	yield("all", datapath.Codecs)
}

func pathTable(res results, name string, columns []comparison) *table {
	t := newTable(name)
	for _, c := range columns {
		t.headings = append(t.headings, c.heading)
	}

	for label, codecs := range eachRow {
		cells := []any{label}
		for _, c := range columns {
			cells = append(cells, res.mean(c.keys(codecs...), c.other))
		}
		t.row(cells...)
	}
	return t
}

// produceTable adds the size of kgen's frames, relative to the smaller frame of the other
// producers, because weaker compression would be faster.
func produceTable(res results) *table {
	t := pathTable(res, "produce", produce)
	t.headings = append(t.headings, "size")

	size := func(k key) series { return res.series(k, "frame-bytes") }
	row := 0
	for _, codecs := range eachRow {
		var ratios []series
		for _, k := range produce[0].keys(codecs...) {
			smaller := combine(slices.Min, size(k.with("franz-go-producer")), size(k.with("sarama")))
			ratios = append(ratios, combine(quotient, size(k), smaller))
		}
		t.rows[row] = append(t.rows[row], exactFigure(combine(geometricMean, ratios...), 2))
		row++
	}
	return t
}

// batchesTable shows how the size of values and headers affect the means.
func batchesTable(res results) *table {
	t := newTable("batches",
		"consume", "consume, both reuse", "produce", "check, only kgen streams",
		"consume time", "produce time")
	for _, w := range datapath.Workloads(datapath.Codecs...) {
		cells := []any{w}
		for _, c := range []comparison{consume[0], consumeReused[0], produce[0], check[0]} {
			cells = append(cells, ratioFigure(res.ratio(c.key(w), c.other)).boldAbove(1))
		}

		perRecord := func(ns []float64) float64 { return ns[0] / float64(datapath.Partitions*w.BatchLen()) }
		for _, c := range []comparison{consume[0], produce[0]} {
			cells = append(cells, timeFigure(combine(perRecord, res.times(c.key(w)))))
		}
		t.row(cells...)
	}
	return t
}
