package kapi

import (
	"context"
	"errors"
	"net"
	"time"

	"github.com/kgen-go/kgen/kwire"
)

// An observeFunc is Config.Observe.
type observeFunc = func(context.Context, RequestStats)

// observeFailures returns a function like dial that passes each failure to observe.
func observeFailures(dial dialFunc, clientID string, observe observeFunc) dialFunc {
	return func(ctx context.Context, addr string) (net.Conn, error) {
		stats := RequestStats{Version: unknownVersion, Broker: addr, ClientID: clientID, Start: time.Now()}
		nc, err := dial(ctx, addr)
		if err != nil {
			stats.Duration, stats.Err = time.Since(stats.Start), err
			observe(ctx, stats)
		}
		return nc, err
	}
}

// observeExchange passes the last exchange on c to Config.Observe. It needs exclusive use of c.
// frame is nil if no response arrived, and resp is valid only if err is nil.
func (c *Conn) observeExchange(ctx context.Context, out outgoing, frame []byte, resp kwire.Message, err error) {
	if c.observe == nil {
		return
	}

	stats := RequestStats{
		API:      apiName(out.name),
		Version:  out.version,
		Broker:   c.addr,
		ClientID: c.header.ClientId.Value,
		Start:    c.lastUsed,
		Duration: time.Since(c.lastUsed),
	}
	if !errors.Is(err, errNotSent) {
		stats.RequestBytes = len(out.frame)
	}
	if frame != nil {
		stats.ResponseBytes = sizePrefix + len(frame)
	}

	if err == nil {
		stats.setResponse(resp)
	} else {
		stats.Err = withCause(ctx.Err(), err) // after a cancellation, err only says that c was closed
	}

	// Nobody may use c after a panic. It may be halfway through a handshake, and canceling this
	// call would still close it; see session.use.
	panicked := true
	defer func() {
		if panicked {
			c.broken = true
			c.Close()
		}
	}()
	c.observe(ctx, stats)
	panicked = false
}
