package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// A key identifies a benchmark.
type key struct {
	op       string
	workload string
	version  int16
	codec    string
}

// A figure has the medians of a benchmark's results in all passes, for one
// operation.
type figure struct {
	ns     float64
	spread float64 // of ns; see the function spread
	bytes  float64 // allocated memory
	allocs float64 // number of allocations

	frameBytes float64 // size of the result, for Produce
}

// results has the figures of all benchmarks.
type results struct {
	figures map[key]figure
	times   map[key][]float64 // ns in each pass
	keys    []key             // in the order of the first pass
	cpu     string
	passes  int
}

// benchmarkName matches names such as
// BenchmarkEncode/apiversions-70/v=3/codec=kgen. There is no suffix such as -8,
// because GOMAXPROCS is 1.
var benchmarkName = regexp.MustCompile(`^Benchmark(\w+)/([^/]+)/v=(\d+)/codec=(\S+)$`)

// parse reads the output of one or more passes. It ignores lines without a
// benchmark.
func parse(r io.Reader) (results, error) {
	res := results{figures: map[key]figure{}, times: map[key][]float64{}}
	samples := map[key]map[string][]float64{}
	in := bufio.NewScanner(r)
	for in.Scan() {
		line := in.Text()
		if cpu, ok := strings.CutPrefix(line, "cpu: "); ok {
			res.cpu = cpu
		}
		fields := strings.Fields(line)
		if len(fields) < 2 {
			continue
		}
		m := benchmarkName.FindStringSubmatch(fields[0])
		if m == nil {
			continue
		}
		version, err := strconv.ParseInt(m[3], 10, 16)
		if err != nil {
			return res, fmt.Errorf("%s: %w", fields[0], err)
		}
		k := key{m[1], m[2], int16(version), m[4]}
		if samples[k] == nil {
			samples[k] = map[string][]float64{}
			res.keys = append(res.keys, k)
		}
		if err := addSamples(samples[k], fields[2:]); err != nil {
			return res, fmt.Errorf("%s: %w", fields[0], err)
		}
	}
	if len(res.keys) == 0 {
		return res, errors.New("the output has no benchmarks; check the flag -bench")
	}
	for k, s := range samples {
		f := figure{bytes: median(s["B/op"]), allocs: median(s["allocs/op"]), frameBytes: median(s["frame-bytes"])}
		f.ns, f.spread = median(s["ns/op"]), spread(s["ns/op"])
		res.figures[k], res.times[k] = f, s["ns/op"]
		res.passes = max(res.passes, len(s["ns/op"]))
	}
	return res, in.Err()
}

// addSamples adds the values in fields to the samples of their unit. fields has
// pairs of a value and a unit.
func addSamples(to map[string][]float64, fields []string) error {
	for pair := range slices.Chunk(fields, 2) {
		if len(pair) < 2 {
			return fmt.Errorf("missing unit after %s", pair[0])
		}
		value, err := strconv.ParseFloat(pair[0], 64)
		if err != nil {
			return err
		}
		to[pair[1]] = append(to[pair[1]], value)
	}
	return nil
}

// relativeTime returns the median, over all passes, of the time of k divided by that of
// the same benchmark with another codec. The two run back to back, so a change in the
// speed of the machine cancels out. It returns NaN if either was not measured.
func (res results) relativeTime(k key, codec string) float64 {
	own := res.times[k]
	k.codec = codec
	other := res.times[k]
	var ratios []float64
	for pass := range min(len(own), len(other)) {
		ratios = append(ratios, own[pass]/other[pass])
	}
	if len(ratios) == 0 {
		return math.NaN()
	}
	return median(ratios)
}

func median(values []float64) float64 { return quantile(values, 0.5) }

// spread returns half the distance between the quartiles, divided by the median.
func spread(values []float64) float64 {
	m := median(values)
	if m == 0 {
		return 0
	}
	return (quantile(values, 0.75) - quantile(values, 0.25)) / 2 / m
}

// quantile interpolates between the two nearest values. It returns 0
// without values.
func quantile(values []float64, q float64) float64 {
	if len(values) == 0 {
		return 0
	}
	sorted := slices.Sorted(slices.Values(values))
	at := q * float64(len(sorted)-1)
	below := int(at)
	above := min(below+1, len(sorted)-1)
	return sorted[below] + (at-float64(below))*(sorted[above]-sorted[below])
}
