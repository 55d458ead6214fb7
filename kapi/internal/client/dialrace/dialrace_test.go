package dialrace

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// A host responds to a dial after a delay.
type host struct {
	delay    time.Duration
	err      error
	stubborn bool // it ignores a cancellation
}

func TestRace(t *testing.T) {
	const ms = time.Millisecond
	refused, final := errors.New("refused"), errors.New("final")
	hangs := host{delay: time.Hour}
	type result struct {
		Winner, Err, Started, Released string
		After                          time.Duration
	}

	for name, test := range map[string]struct {
		a, b, c host
		reverse bool
		want    result
	}{
		"the first wins within its head start": {
			a:    host{delay: 499 * ms},
			want: result{Winner: "a", Started: "a", After: 499 * ms},
		},
		"a failure ends the head start": {
			a:    hangs,
			b:    host{delay: 10 * ms, err: refused},
			c:    host{delay: 20 * ms},
			want: result{Winner: "c", Started: "abc", After: 530 * ms},
		},
		"the first wins after its head start": {
			a:    host{delay: 600 * ms},
			b:    hangs,
			want: result{Winner: "a", Started: "ab", After: 600 * ms},
		},
		"a loser is released": {
			a:    host{delay: 600 * ms},
			b:    host{delay: 200 * ms, stubborn: true},
			want: result{Winner: "a", Started: "ab", Released: "b", After: 700 * ms},
		},
		"all fail": {
			a:    host{err: refused},
			b:    host{err: refused},
			c:    host{err: refused},
			want: result{Err: "a: refused\nb: refused\nc: refused", Started: "abc"},
		},
		"a final error ends the race": {
			a:    host{err: final},
			want: result{Err: "a: final", Started: "a"},
		},
		"the rest is reordered": {
			a:       host{err: refused},
			reverse: true,
			want:    result{Winner: "c", Started: "ac"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var mu sync.Mutex
				var got result
				hosts := map[string]host{"a": test.a, "b": test.b, "c": test.c}
				race := Race[string]{
					Connect: func(ctx context.Context, addr string) (*string, error) {
						mu.Lock()
						got.Started += addr
						mu.Unlock()
						return hosts[addr].connect(ctx, addr)
					},
					Release: func(conn *string) { got.Released += *conn },
					Order: func(addrs []string) []string {
						if test.reverse {
							slices.Reverse(addrs)
						}
						return addrs
					},
					IsFinal: func(ctx context.Context, err error) bool { return errors.Is(err, final) || ctx.Err() != nil },
					Stagger: 500 * ms,
				}
				start := time.Now()

				conn, err := race.Run(t.Context(), []string{"a", "b", "c"})

				got.After = time.Since(start)
				if conn != nil {
					got.Winner = *conn
				}
				if err != nil {
					got.Err = err.Error()
				}
				if got != test.want {
					t.Errorf("got %+v, want %+v", got, test.want)
				}
			})
		})
	}
}

func (h host) connect(ctx context.Context, addr string) (*string, error) {
	if h.stubborn {
		ctx = context.WithoutCancel(ctx)
	}
	select {
	case <-time.After(h.delay):
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}

	if h.err != nil {
		return nil, fmt.Errorf("%s: %w", addr, h.err)
	}
	return &addr, nil
}

func TestEachAddressStartsBeforeTheDeadline(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 2*time.Second)
		defer cancel()

		for n, want := range map[int]time.Duration{2: 500 * time.Millisecond, 5: 400 * time.Millisecond} {
			if got := StaggerFor(ctx, n); got != want {
				t.Errorf("the head start among %d addresses is %v, want %v", n, got, want)
			}
		}
	})
}
