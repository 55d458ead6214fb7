package kapitest

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
)

// A StatsLog records the calls of Observe.
type StatsLog struct {
	mu  sync.Mutex
	all []kapi.RequestStats
}

func (l *StatsLog) Observe(_ context.Context, stats kapi.RequestStats) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.all = append(l.all, stats)
}

func (l *StatsLog) Stats() []kapi.RequestStats {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clone(l.all)
}

// Await waits until there are at least n stats, and returns the nth.
func (l *StatsLog) Await(t *testing.T, n int) kapi.RequestStats {
	t.Helper()
	Eventually(t, "Observe is called", func() bool { return len(l.Stats()) >= n })
	return l.Stats()[n-1]
}

// Want compares all stats with summaries such as "Heartbeat v4 NOT_COORDINATOR".
func (l *StatsLog) Want(t *testing.T, want ...string) {
	t.Helper()
	var got []string
	for _, s := range l.Stats() {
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

// NewObservedServer returns a server whose Heartbeat handler does what the group ID says, and whose
// Produce handler fails every partition.
func NewObservedServer() (*kapi.Server, *StatsLog) {
	seen := new(StatsLog)
	s := &kapi.Server{Lock: new(sync.Mutex), Log: func(error) {}, Observe: seen.Observe}
	kapi.HandleContext(s,
		func(ctx context.Context, _ *Header, req *kafka.HeartbeatRequest, resp *kafka.HeartbeatResponse) error {
			switch req.GroupId {
			case "throttle":
				resp.ThrottleTimeMs = 3
			case "refuse":
				return kerror.NotCoordinator.Err()
			case "hang up":
				return ErrHangUp
			case "panic":
				panic("secret")
			case "wait":
				<-ctx.Done()
				return ctx.Err()
			}
			return nil
		})
	kapi.Handle(s, func(_ *Header, req *kafka.ProduceRequest, _ *kafka.ProduceResponse) error {
		if len(req.TopicData) == 0 {
			return nil
		}
		return kerror.InvalidRecord.Err()
	})
	return s, seen
}
