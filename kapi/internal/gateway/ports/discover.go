package ports

import (
	"context"
	"fmt"
	"time"
)

// Clients remember fixed ports from before a restart, so those must open before any client has bootstrapped.
// Nobody remembers free ports.

// The pause between a starting gateway's questions grows from the first to the last of these.
const firstPause, lastPause = time.Second, time.Minute

// Discover calls ask for one bootstrap server after another, until any port is open or ctx is canceled. ask returns
// an error only if it has reached the server. Discover then backs off, because a broker that hangs up may log
// each attempt as a failed authentication.
func (t *Table) Discover(ctx context.Context, ask func(ctx context.Context, addr string) error) {
	pause := firstPause
	for attempt := 0; ctx.Err() == nil && !t.hasOpenPort(); attempt++ {
		if err := ask(ctx, t.bootstrap[attempt%len(t.bootstrap)]); err != nil && ctx.Err() == nil {
			if pause == firstPause {
				t.server.Log(fmt.Errorf("the brokers' ports stay closed until a client bootstraps; "+
					"if the brokers require SASL, list their IDs in Gateway.Nodes: %w", err))
			}
			pause = min(2*pause, lastPause)
		}

		select {
		case <-ctx.Done():
		case <-time.After(pause):
		}
	}
}

func (t *Table) hasOpenPort() bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, p := range t.ports {
		if p.isOpen() {
			return true
		}
	}
	return false
}
