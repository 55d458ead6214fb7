package main

import (
	"fmt"
	"math"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/kgen-go/kgen/internal/testing/workload"
	"github.com/kgen-go/kgen/interop/bench/datapath"
)

// publish rewrites the measured parts of the performance page, and of the page with every workload.
func publish(performance, workloads string, res results, a about) error {
	if err := checkComplete(res); err != nil {
		return err
	}
	conditions := fmt.Sprintf("Measured on %s with %s on %s; medians of %d passes of %v each.",
		a.date.Format(time.DateOnly), a.goVersion, strings.TrimSpace(a.cpu), a.passes, a.benchtime)
	err := rewrite(performance, conditions, consumeTable(res), produceTable(res), checkTable(res),
		allAPIsTable(res, fasterKmsg), meansTable(res, fasterKmsg), largeHeapTable(res), fieldTable(res))
	if err != nil {
		return err
	}
	return rewrite(workloads, pathWorkloadsTable(res), smallTable(res), largeTable(res))
}

// rewrite keeps the prose of a page. Each part replaces the paragraph that starts with the
// same two words.
func rewrite(path string, parts ...string) error {
	page, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	paragraphs := strings.Split(strings.TrimSpace(strings.ReplaceAll(string(page), "\r\n", "\n")), "\n\n")
	for _, part := range parts {
		start := strings.Join(strings.Fields(part)[:2], " ") + " "
		i := slices.IndexFunc(paragraphs, func(p string) bool { return strings.HasPrefix(p, start) })
		if i < 0 {
			return fmt.Errorf("%s has no paragraph that starts with %q", path, start)
		}
		paragraphs[i] = strings.TrimSpace(part)
	}
	return os.WriteFile(path, []byte(strings.Join(paragraphs, "\n\n")+"\n"), 0o666)
}

// checkComplete returns an error if the page would lack one of its main figures.
func checkComplete(res results) error {
	bases := map[string]baseline{"Consume": franzGo, "ConsumeLargeHeap": franzGo, "Produce": fasterProducer, "Check": franzGoPools}
	for op, base := range bases {
		if math.IsNaN(res.mean(pathKeys(op, datapath.Codecs...), base).value) {
			return fmt.Errorf("cannot publish: %s was not measured for every workload", op)
		}
	}
	for _, g := range sampleGroups {
		if len(g.ratios(res, fasterKmsg)) == 0 {
			return fmt.Errorf("cannot publish: %s was not measured", g.op)
		}
	}
	for _, op := range slices.Concat(mainOps, largeHeapOps) {
		if math.IsNaN(res.mean(allMessages.keys(op), fasterKmsg).value) {
			return fmt.Errorf("cannot publish: %s was not measured for every workload", op)
		}
	}
	return nil
}

// smallTable states differences in nanoseconds. The benchmark's own calls are a large
// part of these times, and would distort a ratio.
func smallTable(res results) string {
	return casesTable(res, "small message", small.cases(), func(k key) string {
		difference := int(math.Round(res.figures[k].ns * (1 - 1/res.ratio(k, fasterKmsg))))
		return boldUnless(difference <= 0, fmt.Sprintf("%+d ns", difference))
	})
}

func largeTable(res results) string {
	return casesTable(res, "large message", large.cases(), func(k key) string { return boldIfSlower(res.ratio(k, fasterKmsg)) })
}

func casesTable(res results, heading string, cases []workload.Case, compare func(key) string) string {
	t := newTable(heading + " | version | bytes | " + mainOpHeadings + " | decode time | allocations | encode time")
	for _, c := range cases {
		cells := []any{c.Name, c.Version, len(c.Wire)}
		for _, op := range mainOps {
			cells = append(cells, compare(caseKey(op, c)))
		}
		decode, encode := res.figures[caseKey("Decode", c)], res.figures[caseKey("Encode", c)]
		t.row(append(cells, duration(decode.ns), math.Round(decode.allocs), duration(encode.ns))...)
	}
	return t.String()
}

func fieldTable(res results) string {
	t := newTable("task | kframe | allocations | generated code")
	for _, k := range res.keys {
		if k.codec != "decode-again" {
			continue
		}
		own := res.figures[key{k.op, k.workload, k.version, "kgen"}]
		task := fmt.Sprintf("%s %s v%d", strings.ToLower(k.op), strings.Replace(k.workload, ",", " in ", 1), k.version)
		t.row(task, duration(own.ns), math.Round(own.allocs), duration(res.figures[k].ns))
	}
	return t.String()
}

func boldIfSlower(ratio float64) string { return boldUnless(!exceeds(ratio, 1), ratioText(ratio)) }
