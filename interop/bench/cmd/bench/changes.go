package main

import "slices"

// changesTable compares each operation with the commit that was given with -before.
func changesTable(res results) *table {
	t := newTable("operation", "cases", "time / before")
	for _, op := range operations(res) {
		var keys []key
		for _, k := range res.keysOf(op, "before") {
			keys = append(keys, k.with("kgen"))
		}
		if len(keys) > 0 {
			t.row(op, len(keys), res.mean(keys, "before").boldAbove(1))
		}
	}
	return t
}

// regressionsTable lists the cases that allocate more than before, or whose time has grown
// by more than 5% plus the noise.
func regressionsTable(res results) *table {
	t := newTable("slower than before", "time / before", "allocations before", "allocations now")
	for _, k := range res.keys {
		if k.codec != "before" {
			continue
		}

		now := k.with("kgen")
		ratio := ratioFigure(res.ratio(now, "before"))
		if ratio.exceeds(1.05) || res.allocations(now).value > res.allocations(k).value {
			t.row(k.op+"/"+k.name, ratio, res.allocations(k), res.allocations(now))
		}
	}
	return t
}

func (res results) allocations(k key) figure { return exactFigure(res.series(k, "allocs/op")) }

// operations returns the operations in the order in which they ran.
func operations(res results) (ops []string) {
	for _, k := range res.keys {
		if !slices.Contains(ops, k.op) {
			ops = append(ops, k.op)
		}
	}
	return ops
}
