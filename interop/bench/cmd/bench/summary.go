package main

import (
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/kgen-go/kgen/internal/testing/workload"
	"github.com/kgen-go/kgen/interop/bench/datapath"
)

// mainOps are the operations in the summary and on the performance page.
var mainOps = []string{"Decode", "DecodeReused", "DecodeResized", "Encode", "EncodeNew"}

const mainOpHeadings = "decode | decode reused | decode resized | encode | encode new"

// largeHeapOps are the operations on messages that also run with a large live heap.
var largeHeapOps = []string{"DecodeLargeHeap", "EncodeNewLargeHeap"}

var allCases = sync.OnceValue(func() []workload.Case {
	cases, err := workload.Cases()
	if err != nil {
		panic(err) // the workloads are fixed, and tested
	}
	return cases
})

// A group is a set of cases that share a geometric mean.
type group struct {
	name     string
	contains func(workload.Case) bool
}

// tinyBytes is the size up to which a message is small, whatever its API.
const tinyBytes = 50

// isSmall reports whether the fixed costs per message dominate the time of c.
func isSmall(c workload.Case) bool { return c.Small || len(c.Wire) <= tinyBytes }

var (
	small       = group{"small", isSmall}
	large       = group{"large", func(c workload.Case) bool { return !isSmall(c) }}
	allMessages = group{"all", func(workload.Case) bool { return true }}
	groups      = []group{small, large, allMessages}
)

// No message of more than tinyBytes should take more than worstRatio of kmsg's time.
const worstRatio = 1.05

var (
	currentKmsg = baseline{"kmsg"}
	fasterKmsg  = baseline{"kmsg", "kmsg-1.14"}
	earlierKgen = baseline{"before"}
)

func caseKey(op string, c workload.Case) key { return key{op, c.Name, c.Version, "kgen"} }

func (g group) cases() []workload.Case {
	return slices.DeleteFunc(slices.Clone(allCases()), func(c workload.Case) bool { return !g.contains(c) })
}

// keys returns kgen's benchmarks of op.
func (g group) keys(op string) []key {
	var keys []key
	for _, c := range g.cases() {
		keys = append(keys, caseKey(op, c))
	}
	return keys
}

// workloads returns the number of workloads. Each has a case for each of its versions.
func (g group) workloads() int {
	return len(slices.CompactFunc(g.cases(), func(a, b workload.Case) bool { return a.Name == b.Name }))
}

// summary returns the geometric means and the goals, as Markdown.
func summary(res results) string {
	var b strings.Builder
	fmt.Fprintf(&b, "Time of the data path, relative to each column:\n\n%s\n%s\n%s\n", consumeTable(res), produceTable(res), checkTable(res))
	fmt.Fprintf(&b, "Time of messages, relative to the faster kmsg:\n\n%s\n%s\n", allAPIsTable(res, fasterKmsg), meansTable(res, fasterKmsg))
	if len(changesSince(res)) > 0 {
		fmt.Fprintf(&b, "Time relative to the commit given with -before:\n\n%s\n%s\n", allAPIsTable(res, earlierKgen), meansTable(res, earlierKgen))
	}
	fmt.Fprintf(&b, "%s\n", goalsTable(res))
	for _, op := range mainOps {
		for _, c := range allCases() {
			if r := res.ratio(caseKey(op, c), fasterKmsg); len(c.Wire) > tinyBytes && exceeds(r, worstRatio) {
				fmt.Fprintf(&b, "- missed: %s of %v takes %.2f, goal %.2f\n", op, c, r, worstRatio)
			}
		}
	}
	return b.String()
}

func meansTable(res results, base baseline) string {
	t := newTable("messages | workloads | cases | " + mainOpHeadings)
	for _, g := range groups {
		cells := []any{g.name, g.workloads(), len(g.cases())}
		for _, op := range mainOps {
			cells = append(cells, res.mean(g.keys(op), base))
		}
		t.row(cells...)
	}
	return t.String()
}

// largeHeapTable shows how much of kgen's lead is left when collections are rare.
func largeHeapTable(res results) string {
	t := newTable("live heap | small | 256 MiB")
	row := func(name, op string, base baseline, keys func(op string) []key) {
		t.row(name, res.mean(keys(op), base), res.mean(keys(op+"LargeHeap"), base))
	}
	consume := func(op string) []key { return pathKeys(op, datapath.Codecs...) }
	row("consume, both reuse", "Consume", franzGoPools, consume)
	row("consume, neither reuses", "Consume", franzGo, func(op string) []key { return withCodec(consume(op), "kgen-default") })
	row("decode, all workloads", "Decode", fasterKmsg, allMessages.keys)
	row("encode new, all workloads", "EncodeNew", fasterKmsg, allMessages.keys)
	return t.String()
}

// A table builds a Markdown table with a column of labels and columns of numbers.
type table struct{ strings.Builder }

func newTable(headings string) *table {
	t := new(table)
	fmt.Fprintf(t, "| %s |\n|---|%s\n", headings, strings.Repeat("--:|", strings.Count(headings, "|")))
	return t
}

func (t *table) row(cells ...any) {
	for _, cell := range cells {
		fmt.Fprintf(t, "| %v ", cell)
	}
	t.WriteString("|\n")
}
