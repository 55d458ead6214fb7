package retry

import (
	"context"
	"io"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

const ms = time.Millisecond

func TestBackoffDoublesUntilPatienceRunsOut(t *testing.T) {
	for name, test := range map[string]struct {
		patience time.Duration
		brief    bool
		want     []time.Duration // before jitter, which the test does not subtract
	}{
		"no retries":                       {patience: -1},
		"no time for the first":            {patience: 49 * ms},
		"just enough time":                 {patience: 350 * ms, want: []time.Duration{50 * ms, 100 * ms, 200 * ms}},
		"the longest delay":                {patience: 4 * time.Second, want: []time.Duration{50 * ms, 100 * ms, 200 * ms, 400 * ms, 800 * ms, time.Second, time.Second}},
		"a brief retry":                    {brief: true, want: []time.Duration{50 * ms, 100 * ms, 200 * ms, 200 * ms, 200 * ms, 200 * ms}},
		"a brief retry with less patience": {brief: true, patience: 200 * ms, want: []time.Duration{50 * ms, 100 * ms}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				b := Backoff{brief: test.brief}

				var got []time.Duration
				for wait, ok := b.Next(test.patience); ok; wait, ok = b.Next(test.patience) {
					if wait > b.delay || wait <= b.delay*4/5 {
						t.Errorf("the delay %v is %v with jitter", b.delay, wait)
					}
					got = append(got, b.delay)
					time.Sleep(b.delay)
				}

				if !slices.Equal(got, test.want) {
					t.Errorf("got the delays %v, want %v", got, test.want)
				}
			})
		})
	}
}

func TestPatienceOmitsTheSlowestAttempt(t *testing.T) {
	for name, test := range map[string]struct {
		attempts []time.Duration // in seconds
		want     bool            // another follows
	}{
		"a slow first attempt":             {[]time.Duration{100, 29}, true},
		"a slow later attempt":             {[]time.Duration{20, 100, 9}, true},
		"the first attempt counts instead": {[]time.Duration{20, 100, 10}, false},
		"two slow attempts":                {[]time.Duration{1, 30, 30}, false},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var b Backoff
				var got bool

				for _, seconds := range test.attempts {
					time.Sleep(seconds * time.Second)
					b.Excuse(seconds*time.Second, nil)
					_, got = b.Next(0)
				}

				if got != test.want {
					t.Errorf("another attempt follows: %v, want %v", got, test.want)
				}
			})
		})
	}
}

func TestImproveKeepsTheLastAnswer(t *testing.T) {
	first, better := Outcome{From: "first", Retry: Extra}, Outcome{From: "better", Retry: Extra}
	lost, rejected := Outcome{Err: io.EOF}, Outcome{From: "rejected", Retry: Full}

	for name, test := range map[string]struct {
		attempts []Outcome
		want     string
		unused   int
	}{
		"no time":           {want: "first"},
		"a success":         {attempts: []Outcome{lost, {From: "success"}, better}, want: "success", unused: 1},
		"a lost connection": {attempts: []Outcome{better, lost}, want: "better"},
		"a rejection":       {attempts: []Outcome{rejected}, want: "first"},
	} {
		t.Run(name, func(t *testing.T) {
			item, done, left := first, Outcome{From: "done"}, test.attempts
			wait := func(context.Context, *Backoff) bool { return len(left) > 0 }
			resend := func(_ context.Context, items []*Outcome, _ Backoff) {
				for _, it := range items {
					*it = left[0]
				}
				left = left[1:]
			}

			Improve(t.Context(), []*Outcome{&done, &item}, itself, wait, resend)

			if item.From != test.want || done.From != "done" || len(left) != test.unused {
				t.Errorf("got %q and %q with %d attempts left, want %q and done with %d", item.From, done.From, len(left), test.want, test.unused)
			}
		})
	}
}

func itself(o *Outcome) Outcome { return *o }

func TestLimitsOfImprove(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
		defer cancel()
		since := time.Now().Add(-time.Second)

		for kind, want := range map[Kind]Backoff{Extra: {firstFailure: since}, Brief: {brief: true}} {
			var got Backoff
			var deadline time.Time
			Improve(ctx, []*Outcome{{Retry: kind, FailingSince: since}}, itself, func(ctx context.Context, b *Backoff) bool {
				got = *b
				deadline, _ = ctx.Deadline()
				return false
			}, nil)

			if left := time.Until(deadline); got != want || left != 9*time.Second {
				t.Errorf("kind %d: got %+v and %v, want %+v and 9s", kind, got, left, want)
			}
		}
	})
}

// On Windows, the clock stands still for up to 16 ms, so all calls on a lost connection fail at the same time.
func TestCallsThatFailInOneTickGetDifferentJitter(t *testing.T) {
	const calls = 100
	now := time.Now()

	jitters := map[time.Duration]bool{}
	for range calls {
		b := Backoff{delay: time.Second}
		jitters[b.jitter(now)] = true
	}

	if len(jitters) < calls/2 {
		t.Errorf("%d calls got %d different jitters", calls, len(jitters))
	}
}

func TestJitterRepeatsOnAFakeClock(t *testing.T) {
	var waits [2]time.Duration
	for i := range waits {
		synctest.Test(t, func(*testing.T) { waits[i], _ = new(Backoff).Next(0) })
	}

	if waits[0] != waits[1] {
		t.Errorf("two runs waited %v", waits)
	}
}
