package position

import (
	"slices"
	"testing"

	"github.com/kgen-go/kgen/kapi/internal/client/routes"
)

func TestPositionHasTheEpochBeforeEachOffset(t *testing.T) {
	records := slices.Concat(batchOf(0, 2, 9), batchOf(2, 4, 0), batchOf(4, 5, 0), batchOf(5, 9, 3), batchOf(9, 10, 4)[:60])
	p := position{start: 2}.extend(routes.Route{Epoch: 4}, records)

	for offset, want := range map[int64]epochEnd{
		1:  {routes.NoEpoch, 1, true},
		2:  {4, 2, true},
		3:  {0, 3, false},
		5:  {0, 5, false},
		6:  {3, 6, false},
		9:  {3, 9, false},
		10: {routes.NoEpoch, 10, true}, // that batch is incomplete
	} {
		if got := p.upTo(offset).last(); got != want {
			t.Errorf("before offset %d: got %+v, want %+v", offset, got, want)
		}
	}
	if want := []epochEnd{{4, 2, true}, {0, 5, false}, {3, 9, false}}; !slices.Equal(p.epochs, want) {
		t.Errorf("the position has %+v, want %+v", p.epochs, want)
	}
}

// A server that stores batches as they arrive has the epochs that their writers have set.
func TestPositionStaysSmallIfEpochsAlternate(t *testing.T) {
	const batches = 10 * maxEpochs
	var p position
	for offset := range int64(batches) {
		p = p.upTo(offset).extend(routes.Route{}, batchOf(offset, offset+1, int32(offset%2)))
	}

	if len(p.epochs) > maxEpochs {
		t.Errorf("the position has %d entries, want at most %d", len(p.epochs), maxEpochs)
	}
	for offset := int64(1); offset <= batches; offset++ {
		got, want := p.upTo(offset).last().epoch, int32(offset-1)%2
		if offset <= batches-maxEpochs {
			want = routes.NoEpoch
		}
		if got != want {
			t.Fatalf("the epoch before offset %d is %d, want %d", offset, got, want)
		}
	}
}
