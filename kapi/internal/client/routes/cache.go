// Package routes decides which broker a request is for, and remembers where that broker is. It reads
// messages and the clock, and sends no request: the caller of [Cache.Resolve] supplies a [Fetch].
//
// For example, after a lookup at broker a:9092 has named b:9092 as the leader of partition 3 of the
// topic orders, the cache maps
//
//	Key{Target: apis.PartitionLeader, Name: "orders", Number: 3}
//
// to
//
//	Route{Addr: "b:9092", Source: "a:9092", TopicID: ..., Epoch: 7}
//
// state.go defines the states of a route: fresh, old, suspect and failed.
package routes

import (
	"sync"
	"time"

	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kwire"
)

// AnyAddr stands for whichever broker is reachable.
const AnyAddr = ""

// A Route is the result of looking up a Key: an address or an error.
type Route struct {
	Addr string // where to send the request; may be AnyAddr
	Err  error  // why there is no such address

	Source     string // the address that answered the lookup
	unanswered int    // consecutive refreshes that got no answer

	// These are only for a partition leader.
	ClusterID string // empty if it is unknown
	TopicID   kwire.UUID
	Epoch     int32 // rises with each new leader; NoEpoch if it is unknown
}

// NoEpoch stands for an unknown leader epoch.
const NoEpoch = -1

// hasAddress reports whether r leads to a particular broker. A route to AnyAddr does not.
func (r Route) hasAddress() bool { return r.Addr != "" }

// wasAnswered reports whether a broker responded to the lookup, if only with an error code.
func (r Route) wasAnswered() bool { return r.Source != "" }

// MaxRoutes bounds the cache of a program that keeps using new groups or topics.
// Beyond it, the cache is cleared.
const MaxRoutes = 1 << 18

// A Cache holds the results of lookups. The zero value is empty. It is safe for concurrent use.
type Cache struct {
	mu     sync.Mutex
	routes map[Key]*cachedRoute
}

// Reset forgets all routes.
func (c *Cache) Reset() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.routes = nil
}

// getOrClaim returns the route for key, and reports whether it is fresh. If not, the caller
// must look it up: for an old route, the caller has claimed that job, and other calls will not
// do it. An unknown or failed route is returned without an address.
func (c *Cache) getOrClaim(key Key, now time.Time) (r Route, fresh bool) {
	if key.Target == apis.AnyBroker {
		return Route{Addr: AnyAddr}, true
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	switch cached := c.routes[key]; {
	case cached == nil:
		return Route{}, false
	case cached.failed:
		return Route{Source: cached.Source}, false // so that the lookup can avoid that source
	default:
		mustRefresh := cached.claimRefresh(key.Target, now)
		return cached.Route, !mustRefresh
	}
}

// Reconcile makes the cache and the answers of a lookup agree. It caches each answer, unless
// the cached route outranks it; then it overwrites the entry in answers with that route.
func (c *Cache) Reconcile(answers map[Key]Route) {
	c.mu.Lock()
	defer c.mu.Unlock()

	if c.routes == nil || len(c.routes) > MaxRoutes {
		c.routes = map[Key]*cachedRoute{}
	}

	now := time.Now()
	for key, answer := range answers {
		if !answer.wasAnswered() {
			continue
		}
		cached := c.routes[key]
		if cached == nil {
			cached = &cachedRoute{Route: Route{Epoch: NoEpoch}}
			c.routes[key] = cached
		}
		answers[key] = cached.recordAnswer(answer, now)
	}
}

// postponeRefresh records that a refresh got no answer, and returns the route to use meanwhile.
// There is none if the cache was reset during the refresh, unless another call has looked the
// route up since. A route that failed during the refresh is returned too, but stays failed for
// later calls.
func (c *Cache) postponeRefresh(key Key) (r Route, found bool) {
	c.mu.Lock()
	defer c.mu.Unlock()

	cached := c.routes[key]
	if cached == nil || !cached.hasAddress() {
		return Route{}, false
	}
	cached.postponeRefresh(key.Target)
	return cached.Route, true
}

// MarkAllSuspect makes calls refresh each route before they use it again.
func (c *Cache) MarkAllSuspect() {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, r := range c.routes {
		r.markSuspect()
	}
}

// Fail records that the routes to addr have failed. Until the next lookup, further failures of
// a route do not count, because all calls that are in flight report the same one.
// It scans all routes, so a large cache makes a failure slower to handle.
func (c *Cache) Fail(addr string) {
	if addr == AnyAddr {
		return
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	for _, r := range c.routes {
		if r.Addr == addr && !r.failed {
			r.fail()
		}
	}
}

// AreDifferentTopics reports whether two topic IDs are known, and differ.
func AreDifferentTopics(a, b kwire.UUID) bool {
	return a != b && a != kwire.UUID{} && b != kwire.UUID{}
}

// AreDifferentClusters is like AreDifferentTopics for cluster IDs.
func AreDifferentClusters(a, b string) bool { return a != b && a != "" && b != "" }
