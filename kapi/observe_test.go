package kapi_test

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
)

// A statsLog records the calls of Observe.
type statsLog struct {
	mu  sync.Mutex
	all []kapi.RequestStats
}

func (l *statsLog) observe(_ context.Context, stats kapi.RequestStats) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.all = append(l.all, stats)
}

func (l *statsLog) stats() []kapi.RequestStats {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clone(l.all)
}

// await waits until there are at least n stats, and returns the nth.
func (l *statsLog) await(t *testing.T, n int) kapi.RequestStats {
	t.Helper()
	eventually(t, "Observe is called", func() bool { return len(l.stats()) >= n })
	return l.stats()[n-1]
}

// want compares all stats with summaries such as "Heartbeat v4 NOT_COORDINATOR".
func (l *statsLog) want(t *testing.T, want ...string) {
	t.Helper()
	var got []string
	for _, s := range l.stats() {
		summary := fmt.Sprintf("%s v%d", s.API, s.Version)
		if s.Code != kerror.None {
			summary += " " + s.Code.String()
		}
		if s.Throttle != 0 {
			summary += " " + s.Throttle.String()
		}
		if s.Err != nil {
			summary += " failed"
		}
		if s.Broker != "" {
			summary += " at " + s.Broker
		}
		got = append(got, summary)
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("stats (-want +got):\n%s", diff)
	}
}
