// Package retry decides whether Ask resends a request, and when any call does. It reads errors, messages
// and the clock. Its caller sends and sleeps.
//
// Ask retries in two phases. First it resends a request until it has an answer, which is a
// response that is fit to return. Then it may try to improve on that answer. For an OffsetCommit:
//
//	attempt  result             Kind   next step
//	1        NOT_COORDINATOR    Full   back off, and resend
//	2        REQUEST_TIMED_OUT  Extra  keep this answer, back off, and resend
//	3        a lost connection         go back to answer 2, back off, and resend
//	4        success            None   return it
//
// If the time had run out after attempt 3, Ask would have returned the response of attempt 2.
package retry

import (
	"context"
	"time"

	"github.com/kgen-go/kgen/kwire"
)

// A Kind says whether and how Ask resends a request.
type Kind uint8

const (
	None  Kind = iota
	Full       // the request has no answer yet
	Extra      // it has an answer, but another attempt may improve on it
	Brief      // like Extra, but only for briefPatience, because the answer may well be final
)

// CanImprove reports whether the request has an answer, and is still worth resending.
func (k Kind) CanImprove() bool { return k == Extra || k == Brief }

// An Outcome is what came of one attempt, for a whole request or for one of its items.
type Outcome struct {
	Resp   kwire.Message // the response to the request, or to the item's part of it, if any
	Failed bool          // Resp contains an error code, for this item or another
	Err    error         // why there is no result
	From   string        // the address that sent Resp
	Retry  Kind

	FailingSince time.Time // when the first attempt failed, if this is a later one
}

// Failure returns the outcome of an attempt that got no usable response.
func Failure(err error) Outcome {
	if IsTemporary(err) {
		return Outcome{Err: err, Retry: Full}
	}
	return Outcome{Err: err}
}

// Improve runs the second phase for the items of a request; one that is sent whole counts as a
// single item. Each item keeps its answer unless it gets a newer one.
//
// wait backs off, and reports whether to go on. resend runs the first phase for some items, and
// overwrites their outcomes.
func Improve[T any](
	ctx context.Context,
	items []*T,
	outcomeOf func(*T) Outcome,
	wait func(context.Context, *Backoff) bool,
	resend func(context.Context, []*T, Backoff),
) {
	var b Backoff
	for _, it := range items {
		if o := outcomeOf(it); o.Retry == Extra && !o.FailingSince.IsZero() {
			b.firstFailure = o.FailingSince // the first phase counts toward Patience
		}
	}

	// Stop early, so that the caller gets the answers instead of a missed deadline.
	if deadline, limited := ctx.Deadline(); limited {
		margin := time.Until(deadline) / 10
		var cancel context.CancelFunc
		ctx, cancel = context.WithDeadline(ctx, deadline.Add(-margin))
		defer cancel()
	}

	for {
		var pending []*T
		var previous []T // of the pending items
		for _, it := range items {
			if o := outcomeOf(it); o.Retry.CanImprove() {
				pending = append(pending, it)
				previous = append(previous, *it)
				// The items share b, so the last one decides. In practice they agree, because
				// brief retries are for Metadata and ElectLeaders, which are sent whole.
				b.brief = o.Retry == Brief
			}
		}
		if len(pending) == 0 || !wait(ctx, &b) {
			return
		}

		resend(ctx, pending, b)
		for i, it := range pending {
			if o := outcomeOf(it); o.Err != nil || o.Retry == Full { // it has no answer
				*it = previous[i]
			}
		}
	}
}
