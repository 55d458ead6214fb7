package jsonflag

import (
	"encoding/json"
	"runtime"
	"slices"
	"testing"
	"time"

	"github.com/kgen-go/kgen/internal/testing/alloc"
	"github.com/kgen-go/kgen/internal/testing/jsonfixtures/recipe"
	"github.com/kgen-go/kgen/internal/testing/jsonfixtures/snake"
	"github.com/kgen-go/kgen/kwire"
)

// BenchmarkRatios reports the cost of Unmarshal for a Fetch request of 100,000 partitions, relative to
// the recipe's time (the goal is at most 2), and to a tenth of the input (at most 12). Each ratio is a
// median over adjacent runs, so that a change in the machine's speed affects both of its terms.
func BenchmarkRatios(b *testing.B) {
	small, large := fetchJSON(b, 100), fetchJSON(b, 1000)

	ratios := map[string][]float64{}
	add := func(unit string, ratio float64) { ratios[unit] = append(ratios[unit], ratio) }
	for b.Loop() {
		baseline := measure(b, large, recipe.NewFetchRequest())
		whole := measure(b, large, snake.NewFetchRequest())
		tenth := measure(b, small, snake.NewFetchRequest())

		add("time/recipe", whole.seconds/baseline.seconds)
		add("time/tenth", whole.seconds/tenth.seconds)
		add("memory/tenth", whole.bytes/tenth.bytes)
	}

	b.ReportMetric(0, "ns/op") // omits it
	for unit, list := range ratios {
		slices.Sort(list)
		b.ReportMetric(list[len(list)/2], unit)
	}
}

type cost struct{ seconds, bytes float64 }

func measure(b *testing.B, input []byte, m any) cost {
	runtime.GC()

	var elapsed time.Duration
	allocated := alloc.Bytes(func() {
		start := time.Now()
		if err := json.Unmarshal(input, m); err != nil {
			b.Fatal(err)
		}
		elapsed = time.Since(start)
	})
	return cost{seconds: elapsed.Seconds(), bytes: float64(allocated)}
}

// fetchJSON returns a request with 100 partitions of each topic.
func fetchJSON(b *testing.B, topics int) []byte {
	req := recipe.NewFetchRequest()
	for range topics {
		topic := kwire.Add(&req.Topics)
		for i := range int32(100) {
			p := kwire.Add(&topic.Partitions)
			p.Partition = i
			p.FetchOffset = 123_456_789
			p.PartitionMaxBytes = 1 << 20
		}
	}

	text, err := json.Marshal(req)
	if err != nil {
		b.Fatal(err)
	}
	return text
}
