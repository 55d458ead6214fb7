package main

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// A key identifies a benchmark.
type key struct {
	op    string
	name  string // of the case, such as "FetchRequest-x10/v=17"
	codec string
}

// with returns the same benchmark for another codec.
func (k key) with(codec string) key { return key{k.op, k.name, codec} }

// results has the samples of all benchmarks.
type results struct {
	samples    map[key]map[string][]float64 // for each unit, the value in each pass
	keys       []key                        // in the order of the first pass
	conditions map[string]string            // see describe
	passes     int
}

// benchmarkName matches names such as BenchmarkConsume/zstd-100/v=2/codec=kgen.
var benchmarkName = regexp.MustCompile(`^Benchmark(\w+)/(.+)/codec=(.+)$`)

// parse reads the output of one or more passes.
func parse(output string) (results, error) {
	res := results{samples: map[key]map[string][]float64{}, conditions: map[string]string{}}
	for line := range strings.Lines(output) {
		fields := strings.Fields(line)
		if len(fields) < 2 {
			continue
		}
		if name, ok := strings.CutSuffix(fields[0], ":"); ok {
			res.conditions[name] = strings.Join(fields[1:], " ")
		}

		m := benchmarkName.FindStringSubmatch(fields[0])
		if m == nil {
			continue
		}

		k := key{m[1], m[2], m[3]}
		if res.samples[k] == nil {
			res.samples[k] = map[string][]float64{}
			res.keys = append(res.keys, k)
		}
		if err := addSamples(res.samples[k], fields[2:]); err != nil {
			return res, fmt.Errorf("%s: %w", fields[0], err)
		}
		res.passes = max(res.passes, len(res.samples[k]["ns/op"]))
	}

	if res.passes == 0 {
		return res, errors.New("the output has no benchmarks; check the flag -bench")
	}
	return res, nil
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

// keysOf returns the benchmarks of an operation and a codec.
func (res results) keysOf(op, codec string) []key {
	return slices.DeleteFunc(slices.Clone(res.keys), func(k key) bool { return k.op != op || k.codec != codec })
}
