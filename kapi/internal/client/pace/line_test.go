package pace

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
)

type call struct {
	Waiter
	name string
}

// A fixture is the line of a broker that has one place, and a latency of 100 ms.
type fixture struct {
	t      *testing.T
	line   Line[*call]
	broker Broker
}

var metadata, createTopics = apis.ByKey(kafka.KeyMetadata), apis.ByKey(kafka.KeyCreateTopics)

// add adds a call that has a timeout, unless that is 0.
func (f *fixture) add(name string, a *apis.API, timeout time.Duration) *call {
	ctx := f.t.Context()
	if timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, timeout)
		f.t.Cleanup(cancel)
	}
	c := &call{Waiter: Waiter{Ctx: ctx, API: a, Since: time.Now()}, name: name}
	f.line.Add(c)
	return c
}

// addAged adds a call with a timeout of a second, and the given time left.
func (f *fixture) addAged(name string, left time.Duration) {
	f.add(name, metadata, left).Since = time.Now().Add(left - time.Second)
}

func (f *fixture) addOthers(n int) {
	for range n {
		f.add("other", metadata, 0)
	}
}

func TestWhoIsNext(t *testing.T) {
	for name, test := range map[string]struct {
		arrange func(*fixture)
		want    string
	}{
		"an empty line":   {func(*fixture) {}, ""},
		"the oldest call": {func(f *fixture) { f.add("a", metadata, 0); f.addOthers(1) }, "a"},
		"the oldest of all quotas": {func(f *fixture) {
			f.add("a", createTopics, 0)
			time.Sleep(ms)
			f.addOthers(1)
		}, "a"},
		"a throttled call": {func(f *fixture) {
			f.add("a", createTopics, 0)
			time.Sleep(ms)
			f.addOthers(1)
			f.broker.RecordThrottle(createTopics, time.Second)
		}, "other"},

		"a short line, within the margin":  {func(f *fixture) { f.addAged("a", 100*ms); f.addOthers(8) }, "a"},
		"a short line, beyond the margin":  {func(f *fixture) { f.addAged("a", 99*ms); f.addOthers(1) }, "other"},
		"a longer line, within the margin": {func(f *fixture) { f.addAged("a", 200*ms); f.addOthers(9) }, "a"},
		"a longer line, beyond the margin": {func(f *fixture) { f.addAged("a", 199*ms); f.addOthers(9) }, "other"},
		"the margin has a limit":           {func(f *fixture) { f.addAged("a", 202*ms); f.addOthers(50) }, "a"},
		"the newest if nobody has time":    {func(f *fixture) { f.addAged("a", ms); f.addAged("b", 2*ms) }, "b"},
		"a slow round widens the margin": {func(f *fixture) {
			f.addOthers(1)
			first, _ := f.line.Next(&f.broker, 1)
			f.add("b", createTopics, 0)
			f.broker.RecordThrottle(createTopics, time.Hour)
			time.Sleep(time.Second)
			f.line.Advance(first, 1)
			f.addAged("a", 150*ms)
			f.addOthers(1)
		}, "other"},
		"a call that was passed over in error": {func(f *fixture) {
			f.addAged("a", 50*ms)
			f.addOthers(1)
			f.line.Next(&f.broker, 1)
			f.broker.Record(metadata, 10*ms, 0)
		}, "a"},

		"a call at the age of a cancellation": {func(f *fixture) {
			canceled := f.add("canceled", metadata, 0)
			f.add("a", metadata, 0)
			time.Sleep(time.Second)
			f.addOthers(1)
			f.line.Remove(canceled, true)
		}, "other"},
		"a call at the age of a timeout": {func(f *fixture) {
			expired := f.add("expired", metadata, 0)
			f.add("a", metadata, 0)
			time.Sleep(time.Second)
			f.addOthers(1)
			f.line.Remove(expired, false)
		}, "a"},
		"an empty line forgets a cancellation": {func(f *fixture) {
			canceled, last := f.add("canceled", metadata, 0), f.add("last", metadata, 0)
			time.Sleep(time.Second)
			f.line.Remove(canceled, true)
			f.line.Remove(last, true)
			f.add("a", metadata, 0)
			time.Sleep(time.Second)
			f.addOthers(1)
		}, "a"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				f := &fixture{t: t}
				f.broker.Record(metadata, 100*ms, 0)
				test.arrange(f)

				got := ""
				if next, found := f.line.Next(&f.broker, 1); found {
					got = next.name
				}

				if got != test.want {
					t.Errorf("the next call is %q, want %q", got, test.want)
				}
			})
		})
	}
}

func TestWaiterKnowsWhetherItIsInLine(t *testing.T) {
	f := &fixture{t: t}
	served, left, waiting := f.add("a", metadata, 0), f.add("b", metadata, 0), f.add("c", metadata, 0)

	f.line.Advance(served, 1)
	f.line.Remove(left, false)

	if served.IsInLine() || left.IsInLine() || !waiting.IsInLine() || f.line.Len() != 1 {
		t.Errorf("in a line of %d: %v, %v and %v; want only the third", f.line.Len(), served.IsInLine(), left.IsInLine(), waiting.IsInLine())
	}
}

func TestLineMeasuresItsSpeedInRounds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const places = 2
		f := &fixture{t: t}
		serve := func(after time.Duration) {
			time.Sleep(after)
			next, _ := f.line.Next(&f.broker, places)
			f.line.Advance(next, places)
		}

		for _, step := range []struct {
			name string
			act  func()
			want time.Duration // for each call
		}{
			{"a guess from the latency", func() { f.addOthers(7) }, 50 * ms},
			{"half a round", func() { serve(20 * ms) }, 50 * ms},
			{"the first round", func() { serve(20 * ms) }, 20 * ms},
			{"a slow round, so far", func() { serve(160 * ms) }, 80 * ms},
			{"the average of both", func() { serve(0) }, 50 * ms},
			{"a quick round", func() { serve(0); serve(20 * ms) }, 30 * ms},
			{"a new line", func() { serve(0); time.Sleep(time.Hour); f.addOthers(3) }, 50 * ms},
			{"half of its first round", func() { serve(20 * ms) }, 50 * ms},
		} {
			step.act()

			if got := f.line.timeToServe(time.Now(), 100*ms, places) / time.Duration(f.line.Len()); got != step.want {
				t.Errorf("%s: got %v for each call, want %v", step.name, got, step.want)
			}
		}
	})
}
