package main

import (
	"bytes"
	"fmt"
	"math"
	"strings"
)

// A fieldLimit is the highest acceptable time for reading or changing single fields with
// package kframe. It must not allocate.
type fieldLimit struct {
	op       string
	fields   string  // the start of the workload's name
	relative string  // the column that ratio refers to, or ""
	ratio    float64 // 0 means no limit
	ns       float64 // 0 means no limit
}

var fieldLimits = []fieldLimit{
	{op: "Find", fields: "addresses", ns: 1000},
	{op: "Find", fields: "topics,metadata", relative: "decode-again", ratio: 0.35},
	{op: "Find", fields: "acks", relative: "by-hand", ratio: 5},
	{op: "Find", fields: "group", relative: "by-hand", ratio: 5},
	{op: "Change", fields: "addresses", ns: 2000},
}

// A fieldVerdict compares a result with a limit.
type fieldVerdict struct {
	fieldLimit
	key
	own, other figure
}

func (v fieldVerdict) met() bool {
	isFast := v.ns == 0 || v.own.ns <= v.ns
	if v.ratio > 0 {
		isFast = math.Round(v.own.ns/v.other.ns*100) <= math.Round(v.ratio*100)
	}
	return isFast && v.own.allocs == 0
}

// checkFields returns a verdict for each limit and workload that was measured.
func checkFields(res results) []fieldVerdict {
	var verdicts []fieldVerdict
	for _, k := range res.keys {
		for _, l := range fieldLimits {
			if k.codec != "kgen" || k.op != l.op || !strings.HasPrefix(k.workload, l.fields) {
				continue
			}
			other := k
			other.codec = l.relative
			verdicts = append(verdicts, fieldVerdict{l, k, res.figures[k], res.figures[other]})
		}
	}
	return verdicts
}

func reportFields(b *bytes.Buffer, verdicts []fieldVerdict) {
	if len(verdicts) == 0 {
		return
	}
	fmt.Fprint(b, "\n## Single fields\n\nPackage kframe reads and changes fields without decoding the message.\n\n"+
		"| operation | fields and workload | v | time | limit | allocations |\n|---|---|--:|--:|--:|--:|\n")
	for _, v := range verdicts {
		measured, limit := duration(v.own.ns), duration(v.ns)
		if v.ratio > 0 {
			measured, limit = fmt.Sprintf("%.2f × %s", v.own.ns/v.other.ns, v.relative), fmt.Sprintf("%.2f", v.ratio)
		}
		fmt.Fprintf(b, "| %s | %s | %d | %s | %s | %.0f |\n", v.key.op, v.workload, v.version, boldUnless(v.met(), measured), limit, v.own.allocs)
	}
}
