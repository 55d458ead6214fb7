package kapitest

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// A Gate holds requests in their handlers until it is opened.
type Gate struct {
	Arrived atomic.Int32
	opened  chan struct{}
	Open    func()
}

func NewGate(t *testing.T) *Gate {
	g := &Gate{opened: make(chan struct{})}
	g.Open = sync.OnceFunc(func() { close(g.opened) })
	t.Cleanup(g.Open)
	return g
}

func (g *Gate) Hold() error {
	g.Arrived.Add(1)
	<-g.opened
	return nil
}

func (g *Gate) Await(t *testing.T, n int32) {
	t.Helper()
	Eventually(t, fmt.Sprint(n, " requests arrive"), func() bool { return g.Arrived.Load() >= n })
}

// ShortContext returns a context for a call that is expected to block.
func ShortContext(t *testing.T) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Millisecond)
	t.Cleanup(cancel)
	return ctx
}

// HangTimeout is how long a test waits before it concludes that something hangs.
const HangTimeout = time.Minute

func Eventually(t *testing.T, what string, done func() bool) {
	t.Helper()
	for start := time.Now(); !done(); time.Sleep(time.Millisecond) {
		if time.Since(start) > HangTimeout {
			t.Fatalf("timed out waiting until %s", what)
		}
	}
}

// Background calls f(0) to f(n-1) concurrently. The returned function waits for them.
func Background(t *testing.T, n int, f func(i int)) (wait func()) {
	var finished atomic.Int32
	for i := range n {
		go func() {
			defer finished.Add(1)
			f(i)
		}()
	}
	return func() {
		t.Helper()
		Eventually(t, "all calls return", func() bool { return int(finished.Load()) == n })
	}
}

// RunInBubble runs a subtest with synctest.
func RunInBubble(t *testing.T, name string, test func(*testing.T)) {
	t.Run(name, func(t *testing.T) { synctest.Test(t, test) })
}
