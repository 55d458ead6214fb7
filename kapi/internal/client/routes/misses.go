package routes

import (
	"math/bits"
	"sync"
	"sync/atomic"
	"time"
)

// missRound is the time within which missed deadlines count as one burst.
const missRound = 2500 * time.Millisecond

// Misses counts the consecutive calls that missed their deadlines at one broker, and
// decides which of them fail its routes.
//
// Not every miss does, or calls that have no time for both a lookup and a request would never
// succeed. Misses 1, 2, 4, 8... do. With that rule alone, a burst of 300 misses would keep the
// next 212 calls at a replaced leader. So misses are also grouped into rounds, and the first
// one after a round that spared the routes fails them too:
//
//	time  miss     fails the routes
//	0s    256      yes, a power of two; starts a round
//	0s    257-300  no
//	3s    301      no; starts a round
//	6s    302      yes, because no miss of the previous round did
type Misses struct {
	count atomic.Uint32 // atomic, so that successful calls take no lock

	mu         sync.Mutex // guards the fields below
	roundStart time.Time
	spared     bool // no miss of this round has failed the routes
}

// Reset records that a call has succeeded.
func (m *Misses) Reset() { m.count.Store(0) }

// Add counts a miss and reports whether it fails the routes.
func (m *Misses) Add() (fail bool) {
	m.mu.Lock()
	defer m.mu.Unlock()

	roundIsOver := time.Since(m.roundStart) > missRound
	isPowerOfTwo := bits.OnesCount32(m.count.Add(1)) == 1
	fail = isPowerOfTwo || (roundIsOver && m.spared)

	if fail || roundIsOver {
		m.roundStart = time.Now()
		m.spared = !fail
	}
	return fail
}
