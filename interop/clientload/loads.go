package main

import (
	"context"
	"sync"
	"sync/atomic"
	"time"
)

// A window counts the calls that succeed after a warmup, and until its end.
type window struct {
	from, to  time.Time
	succeeded atomic.Int64
}

// newWindow returns a window that has a warmup of span, and is then open for as long.
func newWindow(span time.Duration) *window {
	now := time.Now()
	return &window{from: now.Add(span), to: now.Add(2 * span)}
}

func (w *window) count(err error) {
	if now := time.Now(); err == nil && now.After(w.from) && now.Before(w.to) {
		w.succeeded.Add(1)
	}
}

func (w *window) rate() float64 { return float64(w.succeeded.Load()) / w.to.Sub(w.from).Seconds() }

// An overload starts calls at a steady rate, whether or not earlier ones have finished.
type overload struct {
	capacity    float64       // of the broker, in requests a second
	listOffsets bool          // instead of Produce
	limit       time.Duration // after which a call gives up
	cancels     bool          // instead of having a deadline
	multiple    float64       // of the broker's capacity
}

// goodput returns the rate of successful calls, as a share of the broker's capacity.
func (o overload) goodput(s *setup, span time.Duration) float64 {
	call := s.Produce
	if o.listOffsets {
		call = s.ListOffsets
	}
	interval := time.Duration(float64(time.Second) / o.multiple / o.capacity)

	var calls sync.WaitGroup
	w := newWindow(span)
	for next := time.Now(); next.Before(w.to); next = next.Add(interval) {
		time.Sleep(time.Until(next))
		calls.Go(func() {
			ctx, cancel := giveUpAfter(o.limit, o.cancels)
			defer cancel()
			w.count(call(ctx))
		})
	}
	calls.Wait()
	return w.rate() / o.capacity
}

func giveUpAfter(limit time.Duration, cancels bool) (context.Context, context.CancelFunc) {
	if !cancels {
		return context.WithTimeout(context.Background(), limit)
	}
	ctx, cancel := context.WithCancel(context.Background())
	time.AfterFunc(limit, cancel)
	return ctx, cancel
}

// callRate returns the calls a second that succeed if each of the callers makes one after another.
func callRate(s *setup, callers int, span time.Duration) float64 {
	w := newWindow(span)
	ctx, cancel := giveUpAfter(time.Until(w.to), true)
	defer cancel()

	var wg sync.WaitGroup
	for range callers {
		wg.Go(func() {
			for ctx.Err() == nil {
				w.count(s.Produce(ctx))
			}
		})
	}
	wg.Wait()
	return w.rate()
}

// amongOthers has 4 callers make 90 calls each, and a fifth make 60 that it may cancel in flight. It
// returns the number of dials, and of the other calls that fail.
func amongOthers(s *setup, rtt time.Duration, cancels bool) (dials, failed int64) {
	var failures atomic.Int64
	var others sync.WaitGroup
	for range 4 {
		others.Go(func() {
			for range 90 {
				if s.Produce(context.Background()) != nil {
					failures.Add(1)
				}
			}
		})
	}

	for range 60 {
		limit := time.Hour
		if cancels {
			limit = rtt / 2
		}
		ctx, cancel := giveUpAfter(limit, true)
		s.Produce(ctx)
		cancel()
	}
	others.Wait()
	return s.dials.Load(), failures.Load()
}

// produceWithin makes a call with a deadline, and reports whether it succeeded.
func produceWithin(s *setup, limit time.Duration) bool {
	ctx, cancel := context.WithTimeout(context.Background(), limit)
	defer cancel()
	return s.Produce(ctx) == nil
}

// burst makes as many concurrent calls as fill the pipelines of kapi.
func burst(s *setup, limit time.Duration) {
	var calls sync.WaitGroup
	for range 1000 {
		calls.Go(func() { produceWithin(s, limit) })
	}
	calls.Wait()
}

// warmUp lets a client open its connections, and learn that the broker is fast.
func warmUp(s *setup) { callRate(s, 32, 500*ms) }

// timeToSuccess makes one call after another, and returns when the first succeeded. It gives up after patience.
func timeToSuccess(s *setup, limit, patience time.Duration) (took time.Duration, succeeded bool) {
	start := time.Now()
	for !succeeded && time.Since(start) < patience {
		succeeded = produceWithin(s, limit)
	}
	return time.Since(start), succeeded
}

// A steadyLoad has callers that each make one call after another.
type steadyLoad struct {
	callers        int
	stagger, limit time.Duration // between the callers' starts, and for each call
}

// failures returns how many calls failed, and how many started within span.
func (l steadyLoad) failures(s *setup, span time.Duration) (failed, calls int64) {
	var failures, started atomic.Int64
	var callers sync.WaitGroup
	end := time.Now().Add(span)
	for range l.callers {
		callers.Go(func() {
			for time.Now().Before(end) {
				if started.Add(1); !produceWithin(s, l.limit) {
					failures.Add(1)
				}
			}
		})
		time.Sleep(l.stagger)
	}
	callers.Wait()
	return failures.Load(), started.Load()
}
