package budget

import (
	"context"
	"fmt"
	"net"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
)

func TestClaimsAreGrantedInOrderOfArrival(t *testing.T) {
	const s = time.Second
	type claimant struct {
		size         int64
		holds, waits time.Duration // waits is zero for as long as the pool lets it
	}
	for name, test := range map[string]struct {
		claimants []claimant // arrive in this order
		want      []string
	}{
		"exact_fit":        {[]claimant{{60, s, 0}, {40, s, 0}}, []string{"0s", "0s"}},
		"one_too_many":     {[]claimant{{60, s, 0}, {41, s, 0}}, []string{"0s", "1s"}},
		"no_overtaking":    {[]claimant{{60, s, 0}, {41, s, 0}, {1, s, 0}}, []string{"0s", "1s", "1s"}},
		"oversized_alone":  {[]claimant{{1, s, 0}, {500, s, 0}, {1, s, 0}}, []string{"0s", "1s", "2s"}},
		"canceled":         {[]claimant{{60, 9 * s, 0}, {41, s, 2 * s}, {1, s, 0}}, []string{"0s", "closed at 2s", "2s"}},
		"line_stands":      {[]claimant{{100, time.Hour, 0}, {1, s, 0}}, []string{"0s", "held at 30s"}},
		"line_moves":       {[]claimant{{100, 29 * s, 0}, {100, 29 * s, 0}, {1, s, 0}}, []string{"0s", "29s", "58s"}},
		"line_stops_later": {[]claimant{{100, 20 * s, 0}, {100, time.Hour, 0}, {1, s, 0}}, []string{"0s", "20s", "held at 50s"}},
	} {
		for _, isPart := range []bool{false, true} {
			t.Run(fmt.Sprint(name, "/part=", isPart), func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					whole := &pool{limit: 100}
					p := whole
					if isPart {
						p = &pool{limit: 1000, whole: whole}
					}

					var wg sync.WaitGroup
					got, started := make([]string, len(test.claimants)), time.Now()
					for i, c := range test.claimants {
						ctx, cancel := context.WithCancel(t.Context())
						defer cancel()
						if c.waits > 0 {
							time.AfterFunc(c.waits, cancel)
						}
						wg.Go(func() {
							err := p.take(ctx, c.size)
							got[i] = map[error]string{net.ErrClosed: "closed at ", errHeld: "held at "}[err] + time.Since(started).String()
							if err == nil {
								time.Sleep(c.holds)
								p.giveBack(&c.size)
							}
						})
						synctest.Wait()
					}
					wg.Wait()

					if diff := cmp.Diff(test.want, got); diff != "" {
						t.Errorf("grants (-want +got):\n%s", diff)
					}
					if p.used != 0 || whole.used != 0 || p.hasLine() {
						t.Errorf("in the end, the pool has %d bytes in use, and the whole has %d", p.used, whole.used)
					}
				})
			})
		}
	}
}
