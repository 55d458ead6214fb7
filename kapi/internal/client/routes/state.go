package routes

import (
	"time"

	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
)

// This file decides when a cached route is looked up again.
//
// A route that has failed needs a lookup before its next use. One that may merely be outdated
// gets a refresh: a lookup with a time limit, after which the call uses the route anyway.
// For example, the route to the leader of a partition may go through these steps:
//
//	time  event                           method           state afterwards
//	0:00  a lookup names broker A         recordAnswer     fresh until 5:00
//	5:00                                                   old
//	5:10  a call starts a refresh         claimRefresh     fresh until 10:10
//	5:11  that refresh gets no answer     postponeRefresh  fresh until 5:41
//	5:20  the connection to A breaks      fail             failed
//	5:21  a lookup names broker B         recordAnswer     fresh until 10:21
//	6:00  the cluster's brokers change    markSuspect      suspect
//
// recordAnswer is in answer.go.

const (
	// maxRouteAge is the time after which a route is looked up again. A leader that is cut
	// off from the cluster serves reads without ever reporting an error. An outdated route stays
	// for another maxRouteAge if the broker that answers has older metadata, and until a
	// request on it fails if every lookup is too slow.
	maxRouteAge = 5 * time.Minute
	// refreshPause is the time between a refresh that got no answer and the next one.
	refreshPause = 30 * time.Second
)

// A routeState says what calls do with a cached route.
type routeState uint8

const (
	routeFresh   routeState = iota // all calls use it
	routeOld                       // one call refreshes it, while the others use it
	routeSuspect                   // its broker may be gone, so every call refreshes it first
	routeFailed                    // every call needs a lookup, as if the route were unknown
)

// A cachedRoute is a route and the facts that determine its state. It stays in the cache after
// it fails, because the next lookup needs its epoch and its source. The mutex of the Cache
// guards it.
type cachedRoute struct {
	Route

	refreshAt time.Time // when the next refresh is due
	agesAt    time.Time // maxRouteAge after the last answer; a postponed refresh can be due earlier
	suspect   bool      // it needs a refresh now, but is not therefore old enough to yield to a lower epoch

	failed   bool // it has failed since the last lookup, or that lookup returned an error code
	failures int  // calls of fail since an answer last replaced it
}

// state returns the state of a route to the given kind of target.
func (r *cachedRoute) state(target apis.Target, now time.Time) routeState {
	switch {
	case r.failed:
		return routeFailed
	case r.suspect:
		return routeSuspect
	case !r.isDue(now) || !routesAge(target):
		return routeFresh
	case r.isLongUnused(now) || r.failedAgain():
		return routeSuspect
	}
	return routeOld
}

// routesAge reports whether time alone makes the routes to target need a refresh. It does not for
// a coordinator, which has no epoch, so that a refresh could bring back a former one.
func routesAge(target apis.Target) bool {
	return target != apis.GroupCoordinator && target != apis.TransactionCoordinator
}

func (r *cachedRoute) isDue(now time.Time) bool { return !now.Before(r.refreshAt) }

// isLongUnused reports whether the refresh is long overdue. Any call would have claimed it.
func (r *cachedRoute) isLongUnused(now time.Time) bool { return now.Sub(r.refreshAt) > maxRouteAge }

// failedAgain reports whether the route failed, was kept because the answer of the lookup
// seemed stale, and then failed once more.
func (r *cachedRoute) failedAgain() bool { return r.failures > 1 }

// claimRefresh reports whether the caller must refresh the route, which must not be failed.
// An old route becomes fresh, so that only this caller does. A suspect route stays suspect.
func (r *cachedRoute) claimRefresh(target apis.Target, now time.Time) bool {
	state := r.state(target, now)
	if state == routeOld {
		r.refreshAt = now.Add(maxRouteAge)
	}
	return state != routeFresh
}

// postponeRefresh schedules another refresh after one that got no answer.
func (r *cachedRoute) postponeRefresh(target apis.Target) {
	r.unanswered++
	r.refreshAt = time.Now().Add(refreshPause)
	r.suspect = !routesAge(target) // or it would stay fresh after the pause
}

// markSuspect makes every call refresh the route, whatever its age.
func (r *cachedRoute) markSuspect() { r.suspect = true }

// fail makes every call wait for a lookup. The route must not be failed already.
func (r *cachedRoute) fail() {
	r.failed = true
	r.failures++
}
