package budget

import (
	"context"
	"fmt"
	"net"
	"slices"
	"sync"
	"time"
)

// patience is how long a request waits for its line to move.
const patience = 30 * time.Second

var errHeld = fmt.Errorf("other requests have held Server.MemoryBudget for %v", patience)

// A pool hands out bytes in order of arrival. It grants a claim above its limit once nothing else is in use.
type pool struct {
	limit int64
	whole *pool // the pool that this one is a part of, or nil; a claim takes from the part first

	mu      sync.Mutex
	used    int64
	line    []*claim
	movedAt time.Time // when a claim in the line was last granted
}

type claim struct {
	size    int64
	granted chan struct{}
}

// tryTake takes size bytes if that needs no wait, and reports whether it did.
func (p *pool) tryTake(size int64) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.line) > 0 || !p.fits(size) || p.whole != nil && !p.whole.tryTake(size) {
		return false
	}
	p.used += size
	return true
}

// take waits for size bytes. It gives up if the line stands still, because the handlers that hold the
// pool may be waiting for this request, as when two servers forward to each other.
func (p *pool) take(ctx context.Context, size int64) error {
	if p.tryTake(size) {
		return nil
	}

	c := &claim{size: size, granted: make(chan struct{})}
	p.change(func() { p.line = append(p.line, c) })
	for wait := patience; wait > 0 && ctx.Err() == nil; wait = patience - p.timeSinceMove() {
		select {
		case <-c.granted:
			return p.takeFromWhole(ctx, size)
		case <-ctx.Done():
		case <-time.After(wait):
		}
	}

	p.change(func() {
		if i := slices.Index(p.line, c); i >= 0 {
			p.line = slices.Delete(p.line, i, i+1)
		} else {
			p.used -= size // it has just been granted
		}
	})
	if ctx.Err() != nil {
		return net.ErrClosed
	}
	return errHeld
}

// takeFromWhole completes a claim that p has granted.
func (p *pool) takeFromWhole(ctx context.Context, size int64) error {
	if p.whole == nil {
		return nil
	}
	err := p.whole.take(ctx, size)
	if err != nil {
		p.change(func() { p.used -= size })
	}
	return err
}

// giveBack returns a share, and sets it to 0.
func (p *pool) giveBack(size *int64) {
	for ; p != nil && *size > 0; p = p.whole {
		p.change(func() { p.used -= *size })
	}
	*size = 0
}

// change calls f with p locked, and then grants the claims that fit.
func (p *pool) change(f func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	f()
	for len(p.line) > 0 && p.fits(p.line[0].size) {
		p.used += p.line[0].size
		close(p.line[0].granted)
		p.line, p.movedAt = slices.Delete(p.line, 0, 1), time.Now()
	}
}

func (p *pool) fits(size int64) bool { return p.used == 0 || size <= p.limit-p.used }

func (p *pool) hasLine() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return len(p.line) > 0 || p.whole != nil && p.whole.hasLine()
}

func (p *pool) timeSinceMove() time.Duration {
	p.mu.Lock()
	defer p.mu.Unlock()
	return time.Since(p.movedAt)
}
