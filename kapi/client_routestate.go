package kapi

import (
	"time"

	"github.com/kgen-go/kgen/kwire"
)

// This file holds the life cycle of one cached route, which is in one of five states:
//
//	state    what calls do                          stored as
//	unknown  each waits for a lookup                no entry in the cache
//	fresh    all use the route                      expires is in the future
//	old      one refreshes it, the others use it    expires has passed; see needsRefresh
//	suspect  each refreshes it                      old, and isSuspect
//	failed   each waits for a lookup                failed is set
//
// A refresh is a lookup with a time limit, after which the call uses the route anyway.
// For example, the route to the leader of a partition may go through these steps:
//
//	0:00  a lookup names broker A              fresh until 5:00    recordAnswer
//	5:10  a call finds it old, and claims it   fresh until 10:10   claimRefresh
//	5:11  that refresh gets no answer          fresh until 5:41    postponeRefresh
//	5:20  the connection to A breaks           failed              fail
//	5:21  a lookup names broker B              fresh until 10:21   recordAnswer

const (
	// maxRouteAge is the time after which a route is looked up again. A leader that is cut
	// off from the cluster serves reads without ever reporting an error.
	maxRouteAge = 5 * time.Minute
	// refreshPause is the time between a refresh that got no answer and the next one.
	refreshPause = 30 * time.Second
)

// A cachedRoute is a route and its state. It stays in the cache after it fails, because the
// next lookup needs its epoch and its source. The mutex of the routeCache guards it.
type cachedRoute struct {
	route
	expires  time.Time // zero after markSuspect
	failed   bool      // it has failed since the last lookup, or that lookup returned an error
	failures int       // how often it has failed since an answer last replaced it
}

func (r *cachedRoute) expired() bool { return time.Until(r.expires) <= 0 }

// markSuspect makes every call refresh the route, whatever its age.
func (r *cachedRoute) markSuspect() { r.expires = time.Time{} }

func (r *cachedRoute) isMarkedSuspect() bool { return r.expires.IsZero() }

// fail makes every call wait for a lookup. The route must not be failed already.
func (r *cachedRoute) fail() {
	r.failed = true
	r.failures++
}

// failedAgain reports whether the route failed, was kept because it outranked the answer of
// the lookup, and then failed once more.
func (r *cachedRoute) failedAgain() bool { return r.failures > 1 }

// needsRefresh reports whether the route is old or suspect. A route to a coordinator does not
// age: it has no epoch, so a refresh could bring back a former coordinator.
func (r *cachedRoute) needsRefresh(target Target) bool {
	return r.isMarkedSuspect() || (r.expired() && !isCoordinator(target))
}

func isCoordinator(t Target) bool { return t == GroupCoordinator || t == TransactionCoordinator }

// isSuspect reports, for a route that needs a refresh, whether its broker may be gone.
func (r *cachedRoute) isSuspect() bool {
	longUnused := time.Since(r.expires) > maxRouteAge // any call would have claimed it
	return r.isMarkedSuspect() || longUnused || r.failedAgain()
}

// claimRefresh reports whether the caller must refresh the route. Unless the route is suspect,
// the claim makes it fresh, so that other calls keep using it meanwhile.
func (r *cachedRoute) claimRefresh(target Target) bool {
	needed := r.needsRefresh(target)
	if needed && !r.isSuspect() {
		r.expires = time.Now().Add(maxRouteAge)
	}
	return needed
}

// postponeRefresh schedules another refresh after one that got no answer.
func (r *cachedRoute) postponeRefresh(target Target) {
	r.unanswered++
	r.expires = time.Now().Add(refreshPause)
	if isCoordinator(target) {
		r.markSuspect() // it does not age, so the pause would never end
	}
}

// recordAnswer applies the answer of a lookup, and returns the route to use: the answer, or
// the cached route if that outranks it. expires is when a route confirmed now becomes old.
func (r *cachedRoute) recordAnswer(answer route, expires time.Time) route {
	r.source = answer.source
	r.unanswered = 0

	switch {
	case r.outranks(answer):
		// No claim has renewed a suspect route, so every call would refresh it again.
		if wasSuspect := !r.failed && r.expired(); wasSuspect {
			r.expires = expires
		}
		r.failed = false
		return r.route
	case answer.err != nil:
		r.failed = true
	default:
		*r = cachedRoute{route: answer, expires: expires}
	}
	return answer
}

// outranks reports whether to keep the route, because answer has a lower leader epoch and so
// comes from a broker with stale metadata.
//
// Epochs also start over when a topic is recreated, which only its ID would reveal. A route
// that keeps failing therefore yields. With epoch 7 in the cache and 6 in the answer:
//
//	failures   topic ID         result
//	any        differs          the answer wins
//	0 or 1     same or unknown  the route stays
//	2 or more  unknown          the answer wins
//	2 or more  same             the route stays until it expires
func (r *cachedRoute) outranks(answer route) bool {
	sameTopic := answer.topicID == r.topicID
	answerIsStale := sameTopic && answer.epoch != noEpoch && answer.epoch < r.epoch

	mayBeRecreated := r.topicID == kwire.UUID{}
	yields := r.failedAgain() && (mayBeRecreated || r.expired())
	return answerIsStale && !yields
}
