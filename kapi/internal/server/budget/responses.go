package budget

import (
	"fmt"
	"sync"
	"sync/atomic"
)

// minUnsent is how much unsent responses may hold even with a small budget, before the server refuses
// those that it cannot make smaller.
const minUnsent = 2 * maxDefaultPool

// A responsePool bounds the responses that the server holds in its own memory until their clients have read them.
// They cannot wait for room: under Server.Lock that would stop every handler, and elsewhere a few slow readers
// would stop all consumers. So consumers get fewer records instead, as if they had asked for fewer.
type responsePool struct {
	limit     int64
	shortages atomic.Uint64 // counts the calls that have got less than they wanted

	mu   sync.Mutex
	used int64
}

// grant takes up to wanted bytes. It leaves half of the room, so that busy consumers end up with equal shares.
func (p *responsePool) grant(wanted int64) int64 {
	if wanted <= 0 {
		return 0
	}

	p.mu.Lock()
	defer p.mu.Unlock()
	granted := min(wanted, max(0, p.limit-p.used)/2)
	if granted < wanted {
		p.shortages.Add(1)
	}
	p.used += granted
	return granted
}

// resize sets a share to the memory that its response really has, even beyond the limit. It fails only far beyond it.
func (p *responsePool) resize(held *int64, size int64) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	others, grows := p.used-*held, size > *held
	if grows && others+size > p.limit {
		p.shortages.Add(1)
	}
	if grows && others >= max(2*p.limit, minUnsent) {
		return fmt.Errorf("large response dropped, because unsent ones hold %d MiB; see Server.MemoryBudget", others>>20)
	}

	p.used, *held = others+size, size
	return nil
}

// giveBack returns a share, and sets it to 0.
func (p *responsePool) giveBack(held *int64) {
	if *held > 0 {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.used, *held = p.used-*held, 0
	}
}
