// Package budget bounds the memory of a server's calls over all connections. It only counts: it sees
// no message, and touches a connection only through the timer and the function that a caller passes.
//
// A budget has three pools:
//
//	pool        pays for                                        without room, a call
//	frames      a large frame, or a small one that overlaps     waits, or does not overlap
//	decoded     many elements or much text, before decoding     waits
//	responses   a large response in the server's own memory     gets fewer records
//
// A call takes its shares in that order, and holds them in its [Account] until it ends. It never waits for a pool
// of which it holds a share, for an earlier pool, or under Server.Lock, so no two calls wait for each other.
package budget

import (
	"math"
	"sync"
)

const (
	defaultFrames  = 4
	minDefaultPool = 32 << 20 // so that requests can overlap even with a small MaxFrame
	maxDefaultPool = 256 << 20

	// maxDefaultElements is how many elements of one request the default pools grow for.
	maxDefaultElements = 500_000

	// parts is how many stalled brokers it takes to fill a gateway's budget with their requests.
	parts = 4
)

// A Budget is the memory that calls share. It is safe for concurrent use.
type Budget struct {
	frames, decoded pool
	responses       *responsePool
}

// New returns the budget of a server with the given MemoryBudget, and its limits for one request.
func New(limit int64, maxFrame, maxElements int) *Budget {
	frames, others := poolSizes(limit, maxFrame, maxElements)
	return &Budget{
		frames:    pool{limit: frames},
		decoded:   pool{limit: others},
		responses: &responsePool{limit: others},
	}
}

func poolSizes(limit int64, maxFrame, maxElements int) (frames, others int64) {
	switch {
	case limit < 0:
		return math.MaxInt64 / 2, math.MaxInt64 / 2
	case limit > 0:
		return limit / 2, limit / 2
	}
	frames = max(minDefaultPool, defaultFrames*int64(min(maxFrame, maxDefaultPool/defaultFrames)))
	return frames, max(frames, CostPerElement*int64(min(maxElements, maxDefaultElements)))
}

// A Part limits the requests at one port of a gateway. A broker that stops reading keeps its requests in the
// gateway. So that those for other brokers still find room, they may hold only a part of the pools for
// which they wait. The zero value is ready for use.
type Part struct {
	once   sync.Once
	budget *Budget
}

// Of returns the part as a budget. whole must be the same in each call.
func (p *Part) Of(whole *Budget) *Budget {
	p.once.Do(func() {
		p.budget = &Budget{
			frames:    pool{limit: whole.frames.limit / parts, whole: &whole.frames},
			decoded:   pool{limit: whole.decoded.limit / parts, whole: &whole.decoded},
			responses: whole.responses,
		}
	})
	return p.budget
}
