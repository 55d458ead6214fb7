package retry

import (
	"cmp"
	"errors"
	"math/rand/v2"
	"time"

	"github.com/kgen-go/kgen/kapi/internal/shared/fault"
)

const (
	defaultPatience = 30 * time.Second // see Cluster.Patience
	briefPatience   = time.Second
	maxBriefBackoff = briefPatience / 5 // leaves time for several attempts
)

// The backoff doubles from minBackoff to maxBackoff.
const minBackoff, maxBackoff = 50 * time.Millisecond, time.Second

// A Backoff paces the retries of a request. Patience leaves out the slowest attempt, because
// one attempt alone can outlast it: in a queue, in a rebalance or dialing a dead host. It also leaves out
// one wait on a dead connection that the client has kept after a timeout, which says nothing about the cluster.
// More of those could make a call endless, because a broker that hangs can look the same.
type Backoff struct {
	firstFailure time.Time     // zero until the first Next; Excuse moves it
	slowest      time.Duration // of the attempts that were passed to Excuse
	delay        time.Duration // of the last Next, without jitter
	wasSpared    bool          // Excuse has left out a wait on such a connection
	brief        bool          // give up after briefPatience
}

// Excuse takes the duration and the error of each failed attempt, before Next is called for it.
func (b *Backoff) Excuse(took time.Duration, err error) {
	excused := took
	if !b.wasSpared && errors.Is(err, fault.ErrSpared) {
		b.wasSpared = true
	} else {
		excused = max(0, took-b.slowest)
		b.slowest += excused
	}
	if !b.firstFailure.IsZero() {
		b.firstFailure = b.firstFailure.Add(excused)
	}
}

// FailingSince returns when Patience began to count, or the zero time before the first call of Next.
func (b *Backoff) FailingSince() time.Time { return b.firstFailure }

// Next returns how long to wait before a retry, unless that would exceed patience, for which zero means
// the default.
func (b *Backoff) Next(patience time.Duration) (wait time.Duration, ok bool) {
	now := time.Now()
	if b.firstFailure.IsZero() {
		b.firstFailure = now
	}

	b.delay = min(max(2*b.delay, minBackoff), maxBackoff)
	patience = cmp.Or(patience, defaultPatience)
	if b.brief {
		patience = min(patience, briefPatience)
		b.delay = min(b.delay, maxBriefBackoff)
	}

	return b.delay - b.jitter(now), now.Sub(b.firstFailure)+b.delay <= patience
}

// jitter returns up to a fifth of the delay. On the fake clock of package synctest, the time is its only
// source of chance, so that a simulation repeats. A real clock can be too coarse to tell calls apart.
func (b *Backoff) jitter(now time.Time) time.Duration {
	seed := uint64(now.UnixNano())
	if isReal := now != now.Round(0); isReal { // only a real clock has a monotonic reading
		seed = rand.Uint64()
	}

	dice := rand.New(rand.NewPCG(seed, uint64(b.slowest)))
	return time.Duration(dice.Int64N(int64(b.delay / 5)))
}
