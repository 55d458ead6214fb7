package bench

import (
	"bytes"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kgen-go/kgen/internal/testing/workload"
	"github.com/kgen-go/kgen/interop/bench/peer"
)

// commonSamples returns the samples of the APIs that kmsg has too, in the highest common
// version and in the highest classic one.
func commonSamples(tb testing.TB) []workload.Sample {
	samples, err := workload.Samples()
	if err != nil {
		tb.Fatal(err)
	}

	return slices.DeleteFunc(samples, func(s workload.Sample) bool {
		request := kmsg.RequestForKey(s.Info.APIKey)
		if request == nil {
			return true
		}
		highest := int(min(s.Info.Highest, request.MaxVersion()))
		return int(s.Version) != highest && int(s.Version) != min(highest, s.Info.FirstFlexible-1)
	})
}

// A loadedSample is a sample in one codec.
type loadedSample struct {
	peer.Codec
	name string
}

// loadSample loads c into the codecs that read and write it unchanged.
func loadSample(c workload.Case, from []peer.Peer) (codecs []loadedSample) {
	for _, p := range from {
		if codec, err := p.Load(c); err == nil && bytes.Equal(codec.EncodeNew(), c.Wire) {
			codecs = append(codecs, loadedSample{codec, p.Name})
		}
	}
	return codecs
}

func TestSamplesAreComparable(t *testing.T) {
	samples := commonSamples(t)
	if len(samples) < 400 {
		t.Fatalf("got %d samples, want at least 400", len(samples))
	}

	for _, s := range samples {
		c, err := s.Case()
		if err != nil {
			t.Fatal(err)
		}

		codecs := loadSample(c, peers)
		for _, name := range []string{"kgen", "kmsg"} {
			if !slices.ContainsFunc(codecs, func(l loadedSample) bool { return l.name == name }) {
				t.Errorf("%s does not read and write %v unchanged", name, c)
			}
		}
	}
}

// BenchmarkAllAPIs measures thousands of cases, which would take minutes as sub-benchmarks.
// It therefore times short runs itself, and prints the results in the format of package testing.
func BenchmarkAllAPIs(b *testing.B) {
	growHeap()
	order := inOrder(b, peers)
	for _, s := range commonSamples(b) {
		c, err := s.Case()
		if err != nil {
			b.Fatal(err)
		}

		codecs, dst := loadSample(c, order), make([]byte, 0, len(c.Wire))
		report := func(name string, op func(*peer.Codec)) {
			for i, ns := range timeInTurns(b, codecs, op) {
				fmt.Printf("Benchmark%s/%v/codec=%s 1 %.2f ns/op\n", name, c, codecs[i].name, ns)
			}
		}

		report("AllDecode", func(codec *peer.Codec) { _ = codec.Decode(c.Wire) }) // loadSample has checked the error
		report("AllEncode", func(codec *peer.Codec) { bytesSink = codec.Encode(dst) })
		report("AllEncodeNew", func(codec *peer.Codec) { bytesSink = codec.EncodeNew() })
	}
	b.Skip("the results are above")
}

// timeInTurns returns the CPU time of op for each codec, in nanoseconds. It is the median
// of short runs, so it includes allocation but omits most of the garbage collector's work.
func timeInTurns(b *testing.B, codecs []loadedSample, op func(*peer.Codec)) []float64 {
	const rounds, runTime = 7, 100 * time.Microsecond
	run := func(codec, n int) time.Duration {
		start := cpuTime(b)
		for range n {
			op(&codecs[codec].Codec)
		}
		return cpuTime(b) - start
	}

	n := 1
	for min(run(0, n), run(0, n)) < runTime { // twice, because a page fault can make one run seem slow
		n *= 2
	}

	times := make([][rounds]time.Duration, len(codecs))
	for round := range rounds {
		for i := range codecs {
			times[i][round] = run(i, n)
		}
		for i := range slices.Backward(codecs) { // the reverse order cancels drift
			times[i][round] += run(i, n)
		}
	}

	medians := make([]float64, len(codecs))
	for i := range times {
		slices.Sort(times[i][:])
		medians[i] = float64(times[i][rounds/2]) / float64(2*n)
	}
	return medians
}
