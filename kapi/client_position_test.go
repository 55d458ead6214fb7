package kapi

import (
	"testing"

	"github.com/kgen-go/kgen/kapi/internal/tests/batches"
)

// A server that stores batches as they arrive has the epochs that their writers have set.
func TestPositionStaysSmallIfEpochsAlternate(t *testing.T) {
	const count = 10 * maxEpochs
	var p position
	for offset := range int64(count) {
		batch := batches.One(offset, int32(offset%2), "")
		p = p.upTo(offset).extend(route{}, batch)
	}

	if len(p.epochs) > maxEpochs {
		t.Errorf("the position has %d entries, want at most %d", len(p.epochs), maxEpochs)
	}
	for offset := int64(1); offset <= count; offset++ {
		got, want := p.upTo(offset).last().epoch, int32(offset-1)%2
		if offset <= count-maxEpochs {
			want = noEpoch
		}
		if got != want {
			t.Fatalf("the epoch before offset %d is %d, want %d", offset, got, want)
		}
	}
}
