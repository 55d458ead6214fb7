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
			ctx, cancel := context.WithTimeout(context.Background(), o.limit)
			defer cancel()
			w.count(call(ctx))
		})
	}
	calls.Wait()
	return w.rate() / o.capacity
}

// callRate returns the calls a second that succeed if each of the callers makes one after another.
func callRate(s *setup, callers int, span time.Duration) float64 {
	w := newWindow(span)
	ctx, cancel := context.WithCancel(context.Background()) // the calls have no deadline
	time.AfterFunc(time.Until(w.to), cancel)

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

// warmUp lets a client open its connections, and learn that the broker is fast.
func warmUp(s *setup) { callRate(s, 32, 500*ms) }
