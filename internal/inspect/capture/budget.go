package capture

import (
	"cmp"
	"maps"
	"slices"

	"github.com/kgen-go/kgen/internal/text/phrase"
)

const (
	// maxHeld limits the memory for incomplete frames, unanswered requests and
	// out-of-order packets of all connections together, in bytes.
	// Beyond it, data is dropped and reported.
	maxHeld = 512 << 20
	// The memory overhead of a call, a TCP segment and a packet boundary, in
	// bytes.
	callCost    = 384
	segmentCost = 64
	startCost   = 32
)

// A budget limits the memory of reassembly buffers and pending calls.
type budget struct {
	held, limit int // in bytes
	open        map[*conversation]bool
}

func newBudget(limit int) budget { return budget{limit: limit, open: map[*conversation]bool{}} }

// addHeld records that the conversation holds n more bytes, or fewer if n is
// negative.
func (c *conversation) addHeld(n int) {
	c.held += n
	c.out.held += n
}

// enforceLimit frees memory if more is in use than allowed. The conversations
// that hold the most drop their data, until half of the budget is free.
func (o *output) enforceLimit() {
	if o.held <= o.limit {
		return
	}

	list := slices.SortedFunc(maps.Keys(o.open), func(a, b *conversation) int {
		return cmp.Or(
			b.held-a.held,
			cmp.Compare(a.sides[0].address, b.sides[0].address),
			cmp.Compare(a.sides[1].address, b.sides[1].address),
		)
	})
	n := 0
	for ; n < len(list) && o.held > o.limit/2; n++ {
		list[n].dropHeld()
	}
	o.note("more than %d MiB of frames and packets in memory; dropped those of %s",
		o.limit>>20, phrase.Count(n, "connection"))
}

// dropHeld drops all data and continues without it, as after a gap.
func (c *conversation) dropHeld() {
	if c.flushPackets != nil {
		c.flushPackets()
	}
	for i := range c.sides {
		s := &c.sides[i]
		s.gaps++
		if _, inFrame := s.restOfFrame(); inFrame {
			c.abandonFrame(s, 0)
		} else {
			if len(s.data) > 0 {
				s.synced = false // the frame's size is incomplete, so its end is unknown
			}
			c.discard(s, len(s.data))
		}
	}
	c.endCalls(GivenUp)
	c.removeUnmatched(0, len(c.unmatched))
}
