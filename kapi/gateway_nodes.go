package kapi

import (
	"context"
	"fmt"
	"time"
)

// Clients remember fixed ports from before a restart, so those must open before any client has bootstrapped.
// Nobody remembers free ports.

// The pause between a starting gateway's questions grows from the first to the last of these.
const firstNodesPause, lastNodesPause = time.Second, time.Minute

// openNodes opens the ports of Gateway.Nodes that are not open. g may be nil.
func (g *gateway) openNodes() {
	if g == nil {
		return
	}
	for _, node := range g.Nodes {
		g.portFor(node, Address{})
	}
}

// openFixedPorts opens those of Gateway.Nodes, or else starts to ask the cluster for its nodes.
func (g *gateway) openFixedPorts() (stop func()) {
	g.openNodes()
	ctx, stop := context.WithCancel(context.Background())
	if g.Listen != nil && len(g.Nodes) == 0 {
		go g.askForNodes(ctx)
	}
	return stop
}

// askForNodes asks anonymously, until it or a client has learned the brokers. It backs off from a
// broker that hangs up, because that may log each attempt as a failed authentication.
func (g *gateway) askForNodes(ctx context.Context) {
	pause := firstNodesPause
	for attempt := 0; ctx.Err() == nil && !g.hasPorts(); attempt++ {
		if err := g.askOnce(ctx, g.Addrs[attempt%len(g.Addrs)]); err != nil && ctx.Err() == nil {
			if pause == firstNodesPause {
				g.server.logError(fmt.Errorf("the brokers' ports stay closed until a client bootstraps; "+
					"if the brokers require SASL, list their IDs in Gateway.Nodes: %w", err))
			}
			pause = min(2*pause, lastNodesPause)
		}

		select {
		case <-ctx.Done():
		case <-time.After(pause):
		}
	}
}

// askOnce returns an error only if it has reached addr. Each client that cannot reach a broker is logged anyway.
func (g *gateway) askOnce(ctx context.Context, addr string) error {
	ctx, cancel := context.WithTimeout(ctx, gatewayDialTimeout)
	defer cancel() // which ends the link
	conn, err := g.dial(ctx, addr)
	if err != nil {
		return nil
	}
	return g.learnBrokers(ctx, newLink(ctx, conn, addr, func() {}))
}

// learnBrokers gives each broker that l names a port.
func (g *gateway) learnBrokers(ctx context.Context, l *link) error {
	brokers, err := l.brokers(ctx)
	for _, b := range brokers {
		g.portFor(b.NodeId, Address{&b.Host, &b.Port})
	}
	return err
}

func (g *gateway) hasPorts() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	for _, port := range g.ports {
		if g.server.listensOn(&port.registered) {
			return true
		}
	}
	return false
}
