package routes

import (
	"cmp"
	"context"
	"errors"
	"time"
)

// This file turns keys into addresses. If the cache has no fresh route, it does a lookup, and caches
// all routes in the answer.
//
// If the cache still has a usable address for every key, the lookup is only a refresh, and gets
// a short time limit. For example, a call needs the leader of orders-3:
//
//	cached    the lookup                        the call gets
//	nothing   names broker B                    B
//	nothing   gets no answer                    the error of the lookup
//	A, old    names broker B                    B, unless A has a higher leader epoch
//	A, old    says that the topic is unknown    that error, which is an answer too
//	A, old    gets no answer within the limit   A

// A Fetch sends the request of a lookup. There is at least one key, and all have the same target.
// Unless it fails as a whole, the result has an entry for each key. lastSource is the address that
// answered the previous lookup, if any.
type Fetch = func(ctx context.Context, keys []Key, lastSource string) (map[Key]Route, error)

// Resolve returns the route for key, and looks it up with fetch if necessary.
func (c *Cache) Resolve(ctx context.Context, key Key, fetch Fetch) Route {
	if r, fresh := c.getOrClaim(key, time.Now()); fresh {
		return r
	}
	return c.lookUp(ctx, []Key{key}, fetch)[0]
}

// A Destination is the address or the error of a route.
type Destination struct {
	Addr string
	Err  error
}

// ResolveAll is like Resolve for keyAt(0) to keyAt(n-1), which may repeat. It does at most one lookup.
func (c *Cache) ResolveAll(ctx context.Context, n int, keyAt func(i int) Key, fetch Fetch) []Destination {
	all := make([]Destination, n)
	var missing []Key
	positions := map[Key]int{} // in missing
	now := time.Now()
	for i := range all {
		key := keyAt(i)
		if _, listed := positions[key]; listed {
			continue // the topics of a CreateTopics request, for example, share one route
		}
		if r, fresh := c.getOrClaim(key, now); fresh {
			all[i].Addr = r.Addr
		} else {
			positions[key] = len(missing)
			missing = append(missing, key)
		}
	}
	if len(missing) == 0 {
		return all
	}

	found := c.lookUp(ctx, missing, fetch)
	for i := range all {
		if at, listed := positions[keyAt(i)]; listed {
			all[i] = Destination{found[at].Addr, found[at].Err}
		}
	}
	return all
}

// lookUp fetches and caches the route for each key. There is at least one key, all have the
// same target, and each can fail on its own.
func (c *Cache) lookUp(callCtx context.Context, keys []Key, fetch Fetch) []Route {
	previous := c.claimRoutes(keys)
	lookupCtx, cancel := limitRefresh(callCtx, previous) // callCtx, unless this is a refresh
	defer cancel()

	results, err := fetch(lookupCtx, keys, previous[0].Source)
	c.Reconcile(results) // also replaces stale results with cached routes

	routes := make([]Route, len(keys))
	for i, key := range keys {
		result := results[key]
		result.Err = cmp.Or(err, result.Err)

		if cached, ok := c.fallBack(key, previous[i], result); ok {
			routes[i] = cached
			continue
		}
		if hitRefreshLimit(callCtx, lookupCtx, result.Err) {
			// The limit relied on a fallback, but the cache was reset meanwhile. With no address
			// for this key, the next lookup is not a refresh, so it cannot get here again.
			return c.lookUp(callCtx, keys, fetch)
		}
		routes[i] = result
	}
	return routes
}

// claimRoutes returns what the cache holds now for each key, and claims the refresh of those that
// are old. A route that is unknown or has failed has no address. It is harmless if the call has
// claimed a route already, because that has made it fresh.
func (c *Cache) claimRoutes(keys []Key) []Route {
	routes := make([]Route, len(keys))
	for i, key := range keys {
		routes[i], _ = c.getOrClaim(key, time.Now())
	}
	return routes
}

// fallBack returns the cached route to use instead of result, and postpones its refresh. It does
// so only if no broker answered, the route was usable before the lookup, and it is still cached.
func (c *Cache) fallBack(key Key, previous, result Route) (cached Route, ok bool) {
	unanswered := result.Err != nil && !result.wasAnswered()
	if unanswered && previous.hasAddress() {
		return c.postponeRefresh(key)
	}
	return Route{}, false
}

// hitRefreshLimit reports whether err says that the lookup ran out of time, while the call has not.
func hitRefreshLimit(callCtx, lookupCtx context.Context, err error) bool {
	onlyLookupEnded := lookupCtx.Err() != nil && callCtx.Err() == nil
	return onlyLookupEnded && errors.Is(err, lookupCtx.Err())
}

// Names returns the groups, transactional IDs or topics of keys, each once.
func Names(keys []Key) []string {
	names, seen := []string{}, map[string]bool{}
	for _, key := range keys {
		if !seen[key.Name] {
			names, seen[key.Name] = append(names, key.Name), true
		}
	}
	return names
}
