package bench

import (
	"errors"
	"iter"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/workload"
	"github.com/kgen-go/kgen/interop/bench/peer"
)

// eachCase yields every workload in each of its versions. Only the current one is
// in memory, so a benchmark does not pay for marking the others.
func eachCase(tb testing.TB) iter.Seq[workload.Case] {
	return func(yield func(workload.Case) bool) {
		for _, workloads := range []iter.Seq[workload.Workload]{workload.Each, workload.Uneven} {
			for w := range workloads {
				for _, version := range w.Versions {
					c, err := w.In(version)
					if err != nil {
						tb.Fatal(err)
					}
					if !yield(c) {
						return
					}
				}
			}
		}
	}
}

// load loads a case into a codec library. It returns false if the library does
// not support the message or version.
func load(tb testing.TB, p peer.Peer, c workload.Case) (codec peer.Codec, ok bool) {
	tb.Helper()
	codec, err := p.Load(c)
	if errors.Is(err, peer.ErrUnsupported) {
		return codec, false
	}
	if err != nil {
		tb.Fatalf("%s: %v: %v", p.Name, c, err)
	}
	return codec, true
}
