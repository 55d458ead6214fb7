package main

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/testing/workload"
)

// A target limits the time and allocations of the generated code for some
// workloads. Ratios are relative to the better of the two kmsg with the same
// message version.
type target struct {
	op        string
	workloads []string // prefixes of names; nil means all workloads
	except    []string // prefixes of names
	classic   bool     // applies to versions that are not flexible, instead of the first one
	ratio     float64  // highest ratio of times; 0 means no limit
	ns        float64  // highest time; 0 means no limit
	allocs    allocLimit
}

// An allocLimit limits the number of allocations of an operation.
type allocLimit struct {
	text  string
	limit func(own, best figure) float64
}

// chunk is the size of the memory blocks that decoding allocates. A message
// needs one more allocation for each block.
const chunk = 16 << 10

func atMost(n float64) allocLimit {
	return allocLimit{fmt.Sprintf("≤ %.0f", n), func(own, best figure) float64 { return n }}
}

var (
	perChunk = allocLimit{"≤ 8 + 1 a 16 KB", func(own, best figure) float64 {
		return 8 + math.Floor(own.bytes/chunk)
	}}
	thirtieth = allocLimit{"≤ 1/30 + 1 a 16 KB", func(own, best figure) float64 {
		return math.Ceil(best.allocs/30) + math.Floor(own.bytes/chunk)
	}}
	asMany    = allocLimit{"≤ kmsg's", func(own, best figure) float64 { return best.allocs }}
	anyNumber = allocLimit{"", func(own, best figure) float64 { return math.Inf(1) }}
)

var (
	nested   = []string{"metadata-100", "listoffsets", "offsetcommit", "describeconfigs"}
	withTags = []string{"metadata-unknowntags", "fetch-knowntags"}
)

// targets has every workload once for each operation. Workloads with tagged
// fields have no targets, because these are rare in practice.
var targets = []target{
	{op: "Decode", workloads: nested, ratio: 0.40, allocs: thirtieth},
	{op: "Decode", workloads: []string{"fetch-10x10"}, ratio: 0.45, allocs: anyNumber},
	{op: "Decode", workloads: []string{"produce"}, ratio: 0.70, allocs: anyNumber},
	{op: "Decode", workloads: []string{"joingroup"}, ratio: 0.75, allocs: anyNumber},
	{op: "Decode", workloads: []string{"apiversions"}, ratio: 0.55, allocs: atMost(6)},
	{op: "Decode", workloads: []string{"deleterecords"}, ratio: 0.95, allocs: asMany},
	{op: "DecodeAlias", workloads: nested, ratio: 0.40, allocs: perChunk},
	{op: "DecodeAgain", except: []string{"produce", "apiversions", "deleterecords-0"}, ratio: 0.20, allocs: atMost(0)},
	{op: "DecodeAgain", workloads: []string{"produce", "apiversions"}, ratio: 0.30, allocs: atMost(0)},
	{op: "DecodeAgain", workloads: []string{"deleterecords-0"}, allocs: atMost(0)}, // too small for a limit of time
	{op: "Encode", workloads: []string{"listoffsets", "apiversions"}, ratio: 0.40, allocs: atMost(0)},
	{op: "Encode", workloads: []string{"metadata-100", "offsetcommit", "describeconfigs"}, ratio: 0.67, allocs: atMost(0)},
	{op: "Encode", workloads: []string{"fetch-10x10x1K"}, ratio: 0.90, allocs: atMost(0)},
	{op: "Encode", workloads: []string{"fetch-10x10x64K", "produce", "joingroup", "deleterecords"}, ratio: 1, allocs: atMost(0)},
	{op: "Encode", classic: true, ratio: 1, allocs: atMost(0)},
	{op: "EncodeNew", except: []string{"deleterecords-0"}, ratio: 0.50, allocs: atMost(1)},
	{op: "EncodeNew", workloads: []string{"deleterecords-0"}, allocs: atMost(1)},
	{op: "EncodeVectored", workloads: []string{"fetch-10x10", "produce"}, ns: 2000, allocs: atMost(3)},
}

// appliesTo reports whether the target applies to a workload with the given
// version.
func (t target) appliesTo(w workload.Workload, version int16) bool {
	hasPrefix := func(prefix string) bool { return strings.HasPrefix(w.Name, prefix) }
	switch {
	case w.Small: // see messageGoals
		return false
	case slices.ContainsFunc(withTags, hasPrefix) || slices.ContainsFunc(t.except, hasPrefix):
		return false
	case t.workloads != nil && !slices.ContainsFunc(t.workloads, hasPrefix):
		return false
	case t.classic:
		return !w.Message.Info().Flexible(version)
	}
	return version == w.Versions[0]
}

// A verdict compares the result of a workload with a target.
type verdict struct {
	target
	workload  string
	version   int16
	own, best figure // best is from bestKmsg, or zero if kmsg does not have the operation
}

// measuredRatio returns the time relative to the faster kmsg.
func (v verdict) measuredRatio() float64 { return v.own.ns / v.best.ns }

// timeMet reports whether the time meets the target. Ratios are rounded to two
// digits, as in the report.
func (v verdict) timeMet() bool {
	if v.ratio > 0 {
		return math.Round(v.measuredRatio()*100) <= math.Round(v.ratio*100)
	}
	return v.ns == 0 || v.own.ns <= v.ns
}

// allocsMet reports whether the number of allocations meets the target.
func (v verdict) allocsMet() bool { return v.own.allocs <= v.allocs.limit(v.own, v.best) }

func (v verdict) met() bool { return v.timeMet() && v.allocsMet() }

// checkTargets returns a verdict for each target and workload that was measured.
func checkTargets(res results) []verdict {
	var verdicts []verdict
	workloads := workload.All()
	for _, t := range targets {
		for _, w := range workloads {
			for _, version := range w.Versions {
				if !t.appliesTo(w, version) {
					continue
				}
				own, ok := res.figures[key{t.op, w.Name, version, "kgen"}]
				if !ok {
					continue
				}
				best, ok := bestKmsg(res, t.op, w.Name, version)
				if !ok && t.ratio > 0 {
					continue
				}
				verdicts = append(verdicts, verdict{t, w.Name, version, own, best})
			}
		}
	}
	return verdicts
}

// bestKmsg returns the lowest time and the lowest number of allocations of the
// two versions of kmsg.
func bestKmsg(res results, op, workload string, version int16) (best figure, ok bool) {
	for _, codec := range fasterKmsg {
		f, found := res.figures[key{op, workload, version, codec}]
		switch {
		case !found:
		case !ok:
			best, ok = f, true
		default:
			allocs := min(best.allocs, f.allocs)
			if f.ns < best.ns {
				best = f
			}
			best.allocs = allocs
		}
	}
	return best, ok
}
