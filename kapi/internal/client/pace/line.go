package pace

import (
	"cmp"
	"container/list"
	"context"
	"sync/atomic"
	"time"

	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
)

// This file orders the calls that wait for a connection, by their deadlines and the broker's pace.
// The caller supplies the lock.
//
// A free place normally goes to the oldest call. Under overload, that call is always about to give
// up, so the broker would work only for calls that have left. A call is therefore passed over unless
// it has a margin of time left.
//
// A call that was passed over gets only a place that no other call wants, so it usually fails. The
// margin must therefore not touch a load that fits its deadlines. It is the latency, plus the time by
// which a call at the end of the line would miss its deadline, and at most twice the latency. With a
// latency of 100 ms and deadlines of a second:
//
//	time to serve the whole line   margin
//	up to 900 ms                   100 ms
//	950 ms                         150 ms
//	a second or more               200 ms

// A Waiter is what a line knows of a call. Its exported fields are constant.
type Waiter struct {
	Ctx   context.Context
	API   *apis.API
	Since time.Time // when the call began to want a connection

	inLine  atomic.Bool
	call    lineMember
	list    *list.List
	element *list.Element
}

// IsInLine reports whether w has been added, and not removed. It needs no lock.
func (w *Waiter) IsInLine() bool { return w.inLine.Load() }

// A lineMember is a pointer to a struct that embeds a Waiter.
type lineMember interface{ waiter() *Waiter }

func (w *Waiter) waiter() *Waiter { return w }

// A Line holds the waiters of one lane. Each quota has its own queue, so that while the broker
// throttles CreateTopics, for example, those calls keep their order and heartbeats pass them.
type Line[W lineMember] struct {
	queues [apis.NumQuotas]queue
	length int

	// patience is the age at which a call was last canceled, or 0. A cancellation comes without
	// notice, so the line assumes that other calls are about to give up around that age too.
	patience time.Duration

	// The line measures its own speed, which throttles, dials and the mix of APIs all affect. It does
	// so in rounds of one call for each place, because responses can arrive in bursts.
	step       time.Duration // the moving average of the time for each call, or 0 in the first round
	roundStart time.Time
	served     int // in this round
}

// A queue has two lists of waiters, oldest first.
type queue struct{ passedOver, others list.List }

// Len returns the number of waiters.
func (l *Line[W]) Len() int { return l.length }

// Add puts a call at the end of the line.
func (l *Line[W]) Add(call W) {
	w := call.waiter()
	w.call = call
	if l.length++; l.length == 1 {
		l.step, l.roundStart, l.served = 0, time.Now(), 0
	}
	w.inLine.Store(true)
	w.list = &l.queues[w.API.Quota].others
	w.element = w.list.PushBack(w)
}

// Remove removes a call that gets no place. canceled means that it has given up before its deadline.
func (l *Line[W]) Remove(call W, canceled bool) {
	w := call.waiter()
	w.list.Remove(w.element)
	w.inLine.Store(false)
	if l.length--; l.length == 0 {
		l.patience = 0
	} else if canceled {
		l.patience = time.Since(w.Since)
	}
}

// Advance removes a call that has got one of the lane's places.
func (l *Line[W]) Advance(call W, places int) {
	l.Remove(call, false)
	if l.served++; l.served >= places {
		now := time.Now()
		step := now.Sub(l.roundStart) / time.Duration(l.served)
		l.step, l.roundStart, l.served = (cmp.Or(l.step, step)+step)/2, now, 0
	}
}

// Next returns the call that gets the next of the lane's places, unless all are throttled. The call stays in line.
func (l *Line[W]) Next(b *Broker, places int) (call W, found bool) {
	var best *Waiter
	for q := range apis.NumQuotas {
		if queue := &l.queues[q]; queue.passedOver.Len()+queue.others.Len() > 0 && !b.IsThrottled(q) {
			if w := l.nextIn(queue, b, places); best == nil || w.Since.Before(best.Since) {
				best = w
			}
		}
	}
	if best == nil {
		return call, false
	}
	return best.call.(W), true
}

// nextIn returns the oldest waiter in q that has time, or else the newest. It passes over each only
// once, so its cost does not grow with the queue.
func (l *Line[W]) nextIn(q *queue, b *Broker, places int) *Waiter {
	if e := q.passedOver.Front(); e != nil && l.hasTime(e.Value.(*Waiter), b, places) {
		return e.Value.(*Waiter) // the estimate was wrong
	}
	for e := q.others.Front(); e != nil; e = q.others.Front() {
		w := e.Value.(*Waiter)
		if l.hasTime(w, b, places) {
			return w
		}
		q.others.Remove(e)
		w.list, w.element = &q.passedOver, q.passedOver.PushBack(w)
	}
	return q.passedOver.Back().Value.(*Waiter)
}

// hasTime reports whether w would probably wait for its response if it were sent now.
func (l *Line[W]) hasTime(w *Waiter, b *Broker, places int) bool {
	now, p := time.Now(), b.Pace(w.API)
	latency := min(p.Latency, p.Last) // one slow response raises the average for long
	turn := l.timeToServe(now, latency, places) + latency
	margin := func(allowed time.Duration) time.Duration {
		return min(latency+max(0, turn-allowed), 2*(p.Latency+time.Millisecond)) // timers are no finer
	}

	deadline, limited := w.Ctx.Deadline()
	nearDeadline := limited && deadline.Sub(now) < margin(deadline.Sub(w.Since))
	nearCancellation := l.patience > 0 && (now.Sub(w.Since)-l.patience).Abs() < margin(l.patience)
	return !nearDeadline && !nearCancellation
}

// timeToServe estimates how long it would take to give every call in the line a place.
func (l *Line[W]) timeToServe(now time.Time, latency time.Duration, places int) time.Duration {
	step := cmp.Or(l.step, latency/time.Duration(places))
	step = max(step, now.Sub(l.roundStart)/time.Duration(places)) // this round may be slower already
	return time.Duration(l.length) * step
}
