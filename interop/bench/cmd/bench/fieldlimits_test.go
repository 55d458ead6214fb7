package main

import (
	"bytes"
	"strings"
	"testing"
)

// Times must be compared with the column of the limit, and allocations are not allowed.
func TestFieldLimits(t *testing.T) {
	res := results{figures: map[key]figure{}}
	add := func(op, workload, codec string, ns, allocs float64) {
		k := key{op, workload, 9, codec}
		res.keys = append(res.keys, k)
		res.figures[k] = figure{ns: ns, allocs: allocs}
	}
	add("Find", "acks,produce", "kgen", 50.04, 0)
	add("Find", "acks,produce", "by-hand", 10, 0)
	add("Find", "topics,metadata", "kgen", 36, 0)
	add("Find", "topics,metadata", "decode-again", 100, 0)
	add("Change", "addresses,metadata", "kgen", 1500, 1)
	var b bytes.Buffer
	reportFields(&b, checkFields(res))
	for _, want := range []string{"| 5.00 × by-hand | 5.00 | 0 |", "| **0.36 × decode-again** | 0.35 | 0 |", "| **1.5 µs** | 2 µs | 1 |"} {
		if !strings.Contains(b.String(), want) {
			t.Errorf("missing %q in the report:\n%s", want, b.String())
		}
	}
}
