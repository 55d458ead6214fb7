package main

import (
	"context"
	"net"
	"sync"
	"time"
)

// A quota limits the rate of requests as Kafka's do. The broker executes a request that exceeds it, tells
// the client to pause, and serves no other request of that connection meanwhile. The zero value has no limit.
type quota struct {
	mu     sync.Mutex
	cost   time.Duration // of each request
	paidAt time.Time     // when the requests so far are within the quota
}

// quotaWindow is the time over which a quota averages, so that unused capacity is not lost at once.
const quotaWindow = 100 * ms

func (q *quota) limit(perSecond int) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.cost = time.Second / time.Duration(perSecond)
}

type mutedKey struct{}

// withMute gives the context of a connection the time until which that connection is muted.
func withMute(ctx context.Context, _ net.Conn) context.Context {
	return context.WithValue(ctx, mutedKey{}, new(time.Time))
}

// charge waits until the connection of ctx is no longer muted, counts a request, and returns its throttle time.
func (q *quota) charge(ctx context.Context) time.Duration {
	mutedUntil := ctx.Value(mutedKey{}).(*time.Time)
	time.Sleep(time.Until(*mutedUntil))

	q.mu.Lock()
	defer q.mu.Unlock()
	now := time.Now()
	debt := max(q.paidAt.Sub(now), -quotaWindow) + q.cost
	q.paidAt = now.Add(debt)
	*mutedUntil = q.paidAt
	return max(0, debt)
}
