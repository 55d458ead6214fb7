package stall

import (
	"runtime"
	"sync"
	"testing"
	"testing/synctest"
	"time"
	"weak"

	"github.com/google/go-cmp/cmp"
)

// A recorder notes when it is interrupted.
type recorder struct {
	started time.Time

	mu    sync.Mutex
	times []time.Duration
}

func (r *recorder) SetDeadline(deadline time.Time) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !deadline.IsZero() && deadline.Before(r.started) {
		r.times = append(r.times, time.Since(r.started))
	}
	return nil
}

func TestTimerInterruptsOnlyAtItsLatestLimit(t *testing.T) {
	const s = time.Second
	excusedFor := func(d time.Duration) func() bool {
		end := time.Now().Add(d)
		return func() bool { return time.Now().Before(end) }
	}

	for name, test := range map[string]struct {
		use  func(*Timer)
		want []time.Duration
	}{
		"new":      {func(*Timer) {}, nil},
		"started":  {func(t *Timer) { t.Start(5 * s) }, []time.Duration{5 * s}},
		"stopped":  {func(t *Timer) { t.Start(5 * s); time.Sleep(5*s - 1); t.Stop() }, nil},
		"released": {func(t *Timer) { t.Start(5 * s); t.Release() }, nil},
		"extended": {func(t *Timer) { t.Start(5 * s); time.Sleep(4 * s); t.Start(5 * s) }, []time.Duration{9 * s}},
		"shortened": {
			func(t *Timer) { t.Start(5 * s); t.Start(2 * s) },
			[]time.Duration{2 * s},
		},
		"shortened_after_an_extension": {
			func(t *Timer) { t.Start(2 * s); t.Start(9 * s); time.Sleep(3 * s); t.Start(s) },
			[]time.Duration{4 * s},
		},
		"started_after_a_long_stop": {
			func(t *Timer) { t.Start(s); t.Stop(); time.Sleep(5 * s); t.Start(s) },
			[]time.Duration{6 * s},
		},
		"started_after_an_interruption": {
			func(t *Timer) { t.Start(s); time.Sleep(5 * s); t.Start(s) },
			[]time.Duration{s, 6 * s},
		},
		"excused": {
			func(t *Timer) { t.StartUnless(5*s, excusedFor(7*s+1)) },
			[]time.Duration{8 * s},
		},
		"not_excused": {
			func(t *Timer) { t.StartUnless(5*s, excusedFor(0)) },
			[]time.Duration{5 * s},
		},
		"excuse_ends_with_its_limit": {
			func(t *Timer) { t.StartUnless(5*s, excusedFor(time.Minute)); t.Start(5 * s) },
			[]time.Duration{5 * s},
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				conn := &recorder{started: time.Now()}

				test.use(New(conn))
				time.Sleep(time.Hour)

				conn.mu.Lock()
				defer conn.mu.Unlock()
				if diff := cmp.Diff(test.want, conn.times); diff != "" {
					t.Errorf("interruptions (-want +got):\n%s", diff)
				}
			})
		})
	}
}

// The runtime can keep a stopped timer until it would have fired.
func TestReleasedTimerDoesNotKeepItsConnection(t *testing.T) {
	conn := new(recorder)
	isKept := weak.Make(conn)
	timer := New(conn)
	timer.StartUnless(time.Hour, func() bool { return conn.started.IsZero() })

	timer.Release()
	runtime.GC()

	if isKept.Value() != nil {
		t.Error("the connection is still reachable")
	}
	runtime.KeepAlive(timer)
}
