package main

import (
	"fmt"
	"math"
	"os"
	"slices"
	"strings"
	"time"
)

// publish rewrites the measured parts of the performance page and keeps its prose.
// Each part replaces the paragraph that starts with the same two words.
func publish(path string, res results, a about) error {
	for _, op := range mainOps {
		for _, c := range allCases() {
			if math.IsNaN(res.ratio(op, c, fasterKmsg)) {
				return fmt.Errorf("cannot publish: %s of %v was not measured", op, c)
			}
		}
	}
	page, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	conditions := fmt.Sprintf("Measured on %s with %s on %s; medians of %d passes of %v each.",
		a.date.Format(time.DateOnly), a.goVersion, strings.TrimSpace(a.cpu), a.passes, a.benchtime)
	paragraphs := strings.Split(strings.TrimSpace(strings.ReplaceAll(string(page), "\r\n", "\n")), "\n\n")
	for _, part := range []string{conditions, meansTable(res, fasterKmsg), casesTable(res), batchTable(res), fieldTable(res)} {
		start := strings.Join(strings.Fields(part)[:2], " ") + " "
		i := slices.IndexFunc(paragraphs, func(p string) bool { return strings.HasPrefix(p, start) })
		if i < 0 {
			return fmt.Errorf("%s has no paragraph that starts with %q", path, start)
		}
		paragraphs[i] = strings.TrimSpace(part)
	}
	return os.WriteFile(path, []byte(strings.Join(paragraphs, "\n\n")+"\n"), 0o666)
}

func casesTable(res results) string {
	t := newTable("workload | version | bytes | " + mainOpHeadings + " | decode time | allocations | encode time")
	for _, c := range allCases() {
		cells := []any{c.Name, c.Version, len(c.Wire)}
		for _, op := range mainOps {
			cells = append(cells, boldIfSlower(res.ratio(op, c, fasterKmsg)))
		}
		decode := res.figures[key{"Decode", c.Name, c.Version, "kgen"}]
		encode := res.figures[key{"Encode", c.Name, c.Version, "kgen"}]
		t.row(append(cells, duration(decode.ns), math.Round(decode.allocs), duration(encode.ns))...)
	}
	return t.String()
}

func batchTable(res results) string {
	t := newTable("compression | read | read into a slice | write | read time | write time")
	for _, k := range res.keys {
		if k.op != "ReadBatch" || k.codec != "kgen" {
			continue
		}
		ns := func(op, codec string) float64 { return res.figures[key{op, k.workload, k.version, codec}].ns }
		ratio := func(op, codec string) string {
			return boldIfSlower(res.relativeTime(key{op, k.workload, k.version, codec}, "kmsg"))
		}
		t.row(k.workload, ratio("ReadBatch", "kgen"), ratio("ReadBatch", "kgen-slice"), ratio("WriteBatch", "kgen"),
			duration(ns("ReadBatch", "kgen")), duration(ns("WriteBatch", "kgen")))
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
