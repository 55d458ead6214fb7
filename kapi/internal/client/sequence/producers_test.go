package sequence

import (
	"math"
	"testing"

	"github.com/kgen-go/kgen/kapi/internal/client/routes"
	"github.com/kgen-go/kgen/kapi/internal/shared/rawbatch"
)

func producersWithOneID(t *testing.T) *Producers {
	p := new(Producers)
	if _, needsID := p.take(routes.LeaderKey("t", 0)); !needsID {
		t.Fatal("the first call needs no ID")
	}
	p.add(rawbatch.Numbers{ProducerID: 7})
	return p
}

// A series that started twice would repeat its numbers, and the broker would drop new batches.
func TestSeriesDoesNotStartAgainAfterTableIsCleared(t *testing.T) {
	p := producersWithOneID(t)
	for partition := range int32(routes.MaxRoutes + 1) {
		p.take(routes.LeaderKey("t", partition))
	}

	if s, _ := p.take(routes.LeaderKey("t", 0)); s != nil {
		t.Errorf("the series starts again with %+v", s.next)
	}
}

// A series in its last epoch could not fence a failed batch.
func TestSeriesRetiresBeforeItsEpochsRunOut(t *testing.T) {
	p := producersWithOneID(t)

	for s, _ := p.take(routes.LeaderKey("t", 0)); s != nil; s, _ = p.take(routes.LeaderKey("t", 0)) {
		if !s.raiseEpoch() {
			t.Fatalf("a call got a series that cannot leave epoch %d", s.next.Epoch)
		}
		s.advance(1)
	}
}

func TestSeries(t *testing.T) {
	numbers := func(epoch int16, sequence int32) rawbatch.Numbers {
		return rawbatch.Numbers{ProducerID: 7, Epoch: epoch, Sequence: sequence}
	}
	advance := func(s *series) { s.advance(3) }
	raise := func(s *series) { s.raiseEpoch() }

	for name, test := range map[string]struct {
		latest     int16 // the epoch of the ID in other partitions
		from, want rawbatch.Numbers
		event      func(*series)
	}{
		"the last sequence number":  {from: numbers(0, math.MaxInt32-3), event: advance, want: numbers(0, math.MaxInt32)},
		"the sequence wraps":        {from: numbers(0, math.MaxInt32-1), event: advance, want: numbers(0, 1)},
		"a new epoch starts at 0":   {from: numbers(0, 9), event: raise, want: numbers(1, 0)},
		"a new epoch catches up":    {latest: 5, from: numbers(1, 9), event: raise, want: numbers(5, 0)},
		"the last epoch has no end": {from: numbers(math.MaxInt16, 9), event: raise, want: numbers(math.MaxInt16, 9)},
	} {
		t.Run(name, func(t *testing.T) {
			s, _ := producersWithOneID(t).take(routes.LeaderKey("t", 0))
			s.next, s.first.Epoch = test.from, test.latest

			test.event(s)

			if s.next != test.want {
				t.Errorf("got %+v, want %+v", s.next, test.want)
			}
		})
	}
}

func TestPartitionsShareIDsAndTheirLatestEpochs(t *testing.T) {
	p := producersWithOneID(t)
	first, _ := p.take(routes.LeaderKey("t", 0))
	first.raiseEpoch()

	second, _ := p.take(routes.LeaderKey("t", 1))

	if want := (rawbatch.Numbers{ProducerID: 7, Epoch: 1}); second == nil || second.next != want {
		t.Errorf("the second partition has the series %+v, want %+v", second, want)
	}
}
