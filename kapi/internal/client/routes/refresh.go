package routes

import (
	"context"
	"slices"
	"time"
)

// This file limits the time that a call spends on a refresh: the lookup of routes that are
// old but have not failed. The call can use them if the lookup is slow, so it does not wait
// long. Each refresh that gets no answer gives the next one more time:
//
//	unanswered refreshes so far   0   1   2   3   4
//	call without a deadline       1s  2s  4s  8s  8s
//	call with 6s left             1s  2s  3s  3s  3s
//
// These limits have two costs. A call with a second or less left can spend all of it at a
// broker that hangs, and so can further calls while lookups hang. And a client that has been
// idle must connect first, so on a slow network it is likelier to keep the old route.

const (
	minRefreshTime      = time.Second
	maxRefreshDoublings = 3
)

// limitRefresh returns the context for looking up the given routes again. It ends early only
// if all of them have an address to fall back on. There must be at least one route.
func limitRefresh(ctx context.Context, previous []Route) (context.Context, context.CancelFunc) {
	needsAnswer := func(r Route) bool { return !r.hasAddress() }
	if slices.ContainsFunc(previous, needsAnswer) {
		return ctx, func() {}
	}

	// The routes share one lookup, so the first one stands for all.
	limit := refreshTime(ctx, previous[0].unanswered)
	refresh, cancel := context.WithTimeout(ctx, limit)
	return refreshContext{Context: refresh, caller: ctx}, cancel
}

// refreshTime returns the limit for a refresh after a number of unanswered ones. It leaves
// half of the call's time for the request itself, but is never below minRefreshTime.
func refreshTime(ctx context.Context, unanswered int) time.Duration {
	limit := minRefreshTime << min(unanswered, maxRefreshDoublings)
	if deadline, limited := ctx.Deadline(); limited {
		half := time.Until(deadline) / 2
		limit = max(minRefreshTime, min(limit, half))
	}
	return limit
}

// A refreshContext ends at the limit of the refresh, but reports the caller's deadline.
//
// It hides the limit from package dialrace, which divides the time until the deadline among the
// addresses that it tries. With twelve brokers, one second would leave 83 ms for a dial. The
// broker that is already connected would then always answer, although the point of a refresh
// is to hear from another one.
type refreshContext struct {
	context.Context
	caller context.Context
}

func (c refreshContext) Deadline() (time.Time, bool) { return c.caller.Deadline() }
