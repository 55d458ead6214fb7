// Package pace measures a broker, records its throttles, and decides how many requests may follow each other
// on a connection, and which waiting call is next. It reads responses, deadlines and the clock, and never waits.
//
// A broker serves one request of a connection at a time, so pipelining gains only the time in
// transit. With a round trip of 150 ms:
//
//	time at the broker   requests in flight on a connection
//	1 ms                 64
//	20 ms                8
//	200 ms               1
//
// An overloaded broker takes longer for each request, and so does one that throttles. The excess then
// stays in the client's [Line], where a call can still leave or be passed over.
package pace

import (
	"sync"
	"time"

	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
)

// A Broker holds the paces and throttles of one broker. It is safe for concurrent use.
type Broker struct {
	throttles [apis.NumQuotas]Throttle

	mu    sync.Mutex
	rtt   time.Duration // the fastest exchange; valid unless paces is nil
	paces map[*apis.API]Pace
}

// A Pace says how long the requests of one API take at one broker. It is zero before the first response.
type Pace struct {
	Latency time.Duration // the moving average from queueing a request to its response
	Service time.Duration // the part of it during which the broker serves no other request of the connection
	RTT     time.Duration // of the broker
	Last    time.Duration // the latency of the last response
}

// Record adds a response that took latency in all, and came after its connection was quiet for gap.
func (b *Broker) Record(a *apis.API, latency, gap time.Duration) {
	b.mu.Lock()
	defer b.mu.Unlock()

	if b.paces == nil {
		b.paces, b.rtt = map[*apis.API]Pace{}, latency
	}
	b.rtt = min(b.rtt, latency)

	next := Pace{Latency: latency, Service: max(0, min(latency-b.rtt, gap)), RTT: b.rtt, Last: latency}
	if old, found := b.paces[a]; found {
		next.Latency = old.Latency + (next.Latency-old.Latency)/8
		if change := next.Service - old.Service; change > 0 {
			next.Service = old.Service + change/8
		} else { // a deeper pipeline shows its effect only a round trip later, and must not overshoot meanwhile
			next.Service = old.Service + change/32
		}
	}
	b.paces[a] = next
}

// RecordThrottle pauses the requests under the quota of a. It also counts the pause as time at the broker,
// which serves no request of the connection meanwhile. That takes effect at once, or a full pipeline would
// wait out one throttle for each request.
func (b *Broker) RecordThrottle(a *apis.API, pause time.Duration) {
	b.throttles[a.Quota].Extend(pause)

	b.mu.Lock()
	defer b.mu.Unlock()
	if p, found := b.paces[a]; found {
		p.Service = max(p.Service, pause)
		b.paces[a] = p
	}
}

// Throttle returns the throttle of a quota.
func (b *Broker) Throttle(q apis.Quota) *Throttle { return &b.throttles[q] }

// IsThrottled reports whether the requests under q must wait.
func (b *Broker) IsThrottled(q apis.Quota) bool { return b.throttles[q].Remaining() > 0 }

// Pace returns the pace of a.
func (b *Broker) Pace(a *apis.API) Pace {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.paces[a]
}

const maxDepth = 64

// minTransit is the shortest round trip at which requests are pipelined. Below it, there is little
// to gain, and a disconnect leaves the outcome of each change in flight unknown.
const minTransit = 2 * time.Millisecond

// Depth returns how many requests of a can be in flight on a connection, so that none waits at the
// broker for more than about a round trip.
func (p Pace) Depth(a *apis.API) int {
	if p.RTT < minTransit || !a.IsKafkas() { // an unknown API may be a long poll
		return 1
	}
	return int(min(maxDepth, 1+p.RTT/max(p.Service, 1)))
}
