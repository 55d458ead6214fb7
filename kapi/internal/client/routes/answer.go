package routes

import (
	"time"

	"github.com/kgen-go/kgen/kwire"
)

// This file decides whether the answer of a lookup replaces a cached route.
//
// It usually does. But each new leader of a partition has a higher epoch, so an answer with a
// lower one probably comes from a broker with stale metadata, and the cached route outranks it.
// Epochs do go back when a topic is recreated, which only its ID would reveal, or when a cluster
// is restored from a backup. A route that keeps failing therefore yields. For example, with
// epoch 7 in the cache and 6 in the answer:
//
//	failures   topic IDs               result
//	any        differ, or one unknown  the answer wins
//	0 or 1     same, or both unknown   the route stays
//	2 or more  both unknown            the answer wins
//	2 or more  same                    the route stays until it is old
//
// An answer from another cluster always wins. A change of the brokers does not make a route old, even
// if its refresh is then postponed, because a broker with stale metadata often lists other brokers too.

// recordAnswer applies the answer of a lookup, and returns the route to use: the answer, or the
// cached route if that outranks it.
func (r *cachedRoute) recordAnswer(answer Route, now time.Time) Route {
	r.Source = answer.Source
	r.unanswered = 0

	switch {
	case r.outranks(answer, now):
		r.keep(now)
		return r.Route
	case answer.Err != nil:
		r.failed = true // not r.fail, which counts only failures at the route's address
	default:
		*r = cachedRoute{Route: answer}
		r.renew(now)
	}
	return answer
}

// outranks reports whether to keep the route and ignore answer, as in the table above.
func (r *cachedRoute) outranks(answer Route, now time.Time) bool {
	sameTopic := answer.TopicID == r.TopicID && !AreDifferentClusters(answer.ClusterID, r.ClusterID)
	answerIsStale := sameTopic && answer.Epoch != NoEpoch && answer.Epoch < r.Epoch

	mayBeRecreated := r.TopicID == kwire.UUID{}
	isOld := r.isDue(now) && !now.Before(r.agesAt)
	yields := r.failedAgain() && (mayBeRecreated || isOld)
	return answerIsStale && !yields
}

// keep leaves a route in use after it has outranked an answer.
func (r *cachedRoute) keep(now time.Time) {
	// A refresh that was due has now been done, and must not be repeated by every call. But a
	// failed route gets no more time, or one that keeps failing would never yield.
	switch {
	case r.failed || !r.isDue(now):
	case r.failedAgain():
		r.refreshAt = r.agesAt
	default:
		r.renew(now)
	}
	r.failed, r.suspect = false, false
}

// renew starts the age of a route anew.
func (r *cachedRoute) renew(now time.Time) {
	r.agesAt = now.Add(maxRouteAge)
	r.refreshAt = r.agesAt
}
