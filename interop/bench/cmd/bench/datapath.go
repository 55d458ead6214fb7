package main

import (
	"fmt"
	"math"
	"slices"

	"github.com/kgen-go/kgen/interop/bench/datapath"
	"github.com/kgen-go/kgen/kwire/records"
)

// The clients that kgen's data path is compared with.
var (
	franzGo         = baseline{"franz-go"}
	franzGoPools    = baseline{"franz-go-pools"}
	franzGoProducer = baseline{"franz-go-producer"}
	saramaClient    = baseline{"sarama"}
	fasterProducer  = slices.Concat(franzGoProducer, saramaClient)
	lowerBound      = baseline{"bound"}
)

// pathKeys returns kgen's benchmarks of op for the given compression codecs.
func pathKeys(op string, codecs ...records.Codec) []key {
	var keys []key
	for _, w := range datapath.Workloads(codecs...) {
		keys = append(keys, pathKey(op, w))
	}
	return keys
}

func pathKey(op string, w datapath.Workload) key { return key{op, w.String(), 2, "kgen"} }

// withCodec returns the same benchmarks for another client.
func withCodec(keys []key, codec string) []key {
	keys = slices.Clone(keys)
	for i := range keys {
		keys[i].codec = codec
	}
	return keys
}

// pathTable has a row for each compression codec and one for all of them.
func pathTable(op, headings string, cells func([]key) []any) string {
	t := newTable(headings)
	for _, codec := range datapath.Codecs {
		t.row(append([]any{codec}, cells(pathKeys(op, codec))...)...)
	}
	t.row(append([]any{"all"}, cells(pathKeys(op, datapath.Codecs...))...)...)
	return t.String()
}

// consumeTable compares like with like: kgen has a Buffer only beside the clients that reuse memory too.
func consumeTable(res results) string {
	const headings = "consume | franz-go, both reuse | franz-go, neither reuses | sarama, neither reuses | lower bound"
	return pathTable("Consume", headings, func(keys []key) []any {
		noReuse := withCodec(keys, "kgen-default")
		return []any{res.mean(keys, franzGoPools), res.mean(noReuse, franzGo), res.mean(noReuse, saramaClient), res.mean(keys, lowerBound)}
	})
}

func produceTable(res results) string {
	return pathTable("Produce", "produce | franz-go | sarama | lower bound | size", func(keys []key) []any {
		return []any{
			res.mean(keys, franzGoProducer), res.mean(keys, saramaClient), res.mean(keys, lowerBound), ratioText(res.relativeSize(keys)),
		}
	})
}

func checkTable(res results) string {
	return pathTable("Check", "check | franz-go with pools | sarama | lower bound", func(keys []key) []any {
		return []any{res.mean(keys, franzGoPools), res.mean(keys, saramaClient), res.mean(keys, lowerBound)}
	})
}

// pathWorkloadsTable shows how the size of values and headers affect the means.
func pathWorkloadsTable(res results) string {
	t := newTable("batches | consume, both reuse | consume, neither reuses | produce | check | consume time | produce time")
	for _, w := range datapath.Workloads(datapath.Codecs...) {
		consume, produce := pathKey("Consume", w), pathKey("Produce", w)
		perRecord := func(k key) string {
			return duration(res.figures[k].ns / float64(datapath.Partitions*w.BatchLen()))
		}
		noReuse := consume
		noReuse.codec = "kgen-default"
		t.row(w, boldIfSlower(res.ratio(consume, franzGoPools)), boldIfSlower(res.ratio(noReuse, franzGo)),
			boldIfSlower(res.ratio(produce, fasterProducer)), boldIfSlower(res.ratio(pathKey("Check", w), franzGoPools)),
			perRecord(consume), perRecord(produce))
	}
	return t.String()
}

// relativeSize returns the geometric mean of the size of kgen's frames, relative to the
// smaller frame of the other producers.
func (res results) relativeSize(keys []key) float64 {
	return geometricMean(keys, func(k key) float64 {
		own, smallest := res.figures[k].frameBytes, math.Inf(1)
		for _, k.codec = range fasterProducer {
			smallest = min(smallest, res.figures[k].frameBytes)
		}
		return own / smallest
	})
}

// A time within boundMargin of the lower bound meets any goal. Frames may be up to
// similarSize times as large as those of other producers.
const (
	boundMargin = 1.2
	similarSize = 1.05
)

// pathGoals returns the goals for the data path.
func pathGoals(res results) []goal {
	var goals []goal
	addTime := func(op string, codec records.Codec, name string, base baseline, limit float64) {
		keys := pathKeys(op, codec)
		g := res.timeGoal(fmt.Sprintf("%s, %v: time / %s", op, codec, name), keys, base, limit)
		if bound := res.mean(keys, lowerBound).value; !g.isMet {
			g.figure += fmt.Sprintf(", or %.2f of the lower bound", bound)
			g.isMet = !exceeds(bound, boundMargin)
		}
		goals = append(goals, g)
	}
	for _, codec := range []records.Codec{records.None, records.Snappy, records.LZ4} {
		addTime("Consume", codec, "franz-go", franzGo, 0.35)
	}
	for _, codec := range datapath.Codecs {
		addTime("Consume", codec, "franz-go with pools", franzGoPools, 0.99)
	}
	goals = append(goals, allocationGoal(res))
	addTime("Produce", records.None, "fastest peer", fasterProducer, 0.55)
	for _, codec := range datapath.Codecs[1:] {
		addTime("Produce", codec, "fastest peer", fasterProducer, 1)
		size := res.relativeSize(pathKeys("Produce", codec))
		goals = append(goals, newGoal(fmt.Sprintf("Produce, %v: size / smallest peer", codec), size, similarSize))
	}
	for _, op := range []string{"Consume", "Produce", "Check"} {
		goals = append(goals, res.timeGoal(op+", all codecs: time / before", pathKeys(op, datapath.Codecs...), earlierKgen, 1.03))
	}
	return goals
}

// allocationGoal allows one allocation for a response's header, and none for its batches.
func allocationGoal(res results) goal {
	most := 0.0
	for _, k := range pathKeys("Consume", datapath.Codecs...) {
		f, ok := res.figures[k]
		if !ok {
			f.allocs = math.NaN()
		}
		most = max(most, f.allocs)
	}
	return newGoal(fmt.Sprintf("Consume: most allocations for a frame of %d batches", datapath.Partitions), most, 1)
}
