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
//
// # Sizes
//
// Each pool has half of Server.MemoryBudget, or 256 MiB by default. Without that setting, a MaxFrame below
// 64 MiB shrinks the pools. The first then holds four such frames, but at least 32 MiB. The other two hold
// 512 bytes for each of MaxElements, up to 244 MiB, but no less than the first. A share that exceeds one
// of the first two pools gets that pool alone.
//
// # Charges
//
// A large frame pays its size. A small one that overlaps pays its memory, 16 KiB more, and up to 2 MiB for what is not records.
//
// Decoding costs 512 bytes for each element that it allows, and three for each byte that is not in records.
// The allowance doubles from 4,096 until it suffices, and the header may have as many elements again for free.
// An ordinary Produce request pays nothing, so it does not wait behind long polls.
//
// A response pays for the server's own copy beyond its first MiB. A Fetch gets that MiB or one batch, plus at
// most half of the room that is left. The server cannot cut other responses, such as ShareFetch, so they may
// exceed the pool. Once unsent responses hold twice the pool and at least 512 MiB, another large one fails.
//
// A gateway reserves room before it forwards a request for records, for at most eight times the connection's
// last response. The request keeps that room while it waits for a stalled broker, so other consumers may get
// less. A response in a reused buffer pays for the whole buffer, which can be a quarter larger, and a broker
// sends its first batch whatever the size. So responses that arrive together can exceed the pool.
//
// # Outside the budget
//
// A small request is free. By the costs above, it can take about 6 MiB. Neither does the budget count spare
// buffers, which each garbage collection frees, nor the second response that the server builds if a handler
// sets a field that the client's version lacks. TestIdleConnectionKeepsNoResponse bounds an idle connection.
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
