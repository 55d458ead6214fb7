package client_test

import (
	"context"
	"net"
	"sync/atomic"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
)

// A forgottenConn loses what is written to it while lost is set.
type forgottenConn struct {
	net.Conn
	lost *atomic.Bool
}

func (c forgottenConn) Write(b []byte) (int, error) {
	if c.lost.Load() {
		return len(b), nil
	}
	return c.Conn.Write(b)
}

// The open connections go silent, as when a broker gets a new IP address, but new ones work.
func TestSilentIdleConnsDoNotFailCallsInTurn(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		var moved atomic.Bool
		dial := func(ctx context.Context, addr string) (net.Conn, error) {
			conn, err := sim.dial(ctx, addr)
			if err != nil || moved.Load() {
				return conn, err
			}
			return forgottenConn{conn, &moved}, nil
		}
		c := sim.connectWith(kapi.Config{Addrs: []string{"memory:0"}, Dial: dial})
		burst(16, time.Minute, c, callProduce)

		moved.Store(true)
		failed := 0
		for range 20 {
			failed += burst(1, 5*time.Second, c, callProduce)
		}

		wantAtMost(t, "failed calls", failed, 2)
	})
}

// The heartbeats depend on the idle connections, because they cannot get new ones.
func TestSlowRequestSparesIdleConns(t *testing.T) {
	tests := map[string]func(*simulation){
		"slowDials":    func(sim *simulation) { sim.handshake = time.Second },
		"refusedDials": func(sim *simulation) { sim.brokers[0].refusing = true },
	}
	for name, hinderDials := range tests {
		t.Run(name, func(t *testing.T) {
			simulate(t, 1, func(t *testing.T, sim *simulation) {
				c := sim.connect("memory:0")
				burst(8, time.Minute, c, callHeartbeat)
				sim.update(func() { hinderDials(sim) })
				sim.setDelays(map[kafka.Key]time.Duration{kafka.KeyProduce: time.Minute})
				WantError(t, within(2*time.Second, c, callProduce), context.DeadlineExceeded)

				wantAtMost(t, "failed calls", burst(4, 5*roundTrip, c, callHeartbeat), 0)
			})
		})
	}
}

// Metadata is slow, so the calls succeed only as long as they need no lookup.
func TestFailedReplacementKeepsRoutes(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connect("memory:0")
		burst(8, time.Minute, c, callProduce)
		sim.update(func() { sim.brokers[0].refusing = true })
		sim.setDelays(map[kafka.Key]time.Duration{kafka.KeyMetadata: time.Minute})
		WantError(t, within(2*time.Second, c, callMetadata), context.DeadlineExceeded)
		time.Sleep(time.Second)

		WantError(t, within(2*time.Second, c, callProduce), nil)
	})
}

// A burst arrives while the replacements of three connections are being dialed.
func TestReplacementsCountTowardTheLimit(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		const limit, lost = 4, 3
		var opened atomic.Int32
		dial := func(ctx context.Context, addr string) (net.Conn, error) {
			conn, err := sim.dial(ctx, addr)
			if err == nil {
				opened.Add(1)
			}
			return conn, err
		}
		c := sim.connectWith(kapi.Config{Addrs: []string{"memory:0"}, Dial: dial, MaxConnsPerBroker: limit})
		burst(limit, time.Minute, c, callProduce)
		sim.update(func() { sim.handshake = 20 * time.Second })
		sim.setDelays(map[kafka.Key]time.Duration{kafka.KeyProduce: 5 * time.Second})
		opened.Store(0)
		for range lost {
			WantError(t, within(2*time.Second, c, callProduce), context.DeadlineExceeded)
		}

		burst(limit, time.Minute, c, callProduce)

		wantAtMost(t, "new connections", int(opened.Load()), lost)
	})
}

// The replacements were started during an outage, and still hang after it.
func TestReplacementsYieldTheirPlaces(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		const limit = 4
		c := sim.connectWith(kapi.Config{Addrs: []string{"memory:0"}, MaxConnsPerBroker: limit})
		burst(limit, time.Minute, c, callProduce)
		time.Sleep(time.Second)
		sim.freeze(0)
		burst(limit-1, 2*time.Second, c, callProduce)
		time.Sleep(time.Second)
		sim.update(func() { sim.brokers[0].dead, sim.brokers[0].frozen = false, false })
		mustCall(t, c, callProduce)
		sim.setDelays(map[kafka.Key]time.Duration{kafka.KeyProduce: 1200 * time.Millisecond})

		wantAtMost(t, "failed calls", burst(limit, 2*time.Second, c, callProduce), 0)
	})
}

// New dials reach another cluster, but the open connections still work.
func TestMisroutedReplacementSparesOpenConns(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connect("memory:0")
		burst(8, time.Minute, c, callProduce)
		sim.update(func() { sim.brokers[0].conns = nil }) // so that giveAway does not close them
		sim.giveAway(0)
		sim.setDelays(map[kafka.Key]time.Duration{kafka.KeyProduce: time.Minute})
		WantError(t, within(2*time.Second, c, callProduce), context.DeadlineExceeded)
		sim.setDelays(nil)
		time.Sleep(time.Second)

		WantError(t, within(2*time.Second, c, callProduce), nil)
	})
}

// A replacement must not take the only place of Cluster.Any.
func TestReplacementDoesNotDelayAny(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connectWith(kapi.Config{Addrs: []string{"memory:0"}, MaxConnsPerBroker: 1})
		mustCall(t, c, callProduce)
		go within(time.Minute, c, callProduce)
		mustCall(t, c, callMetadata) // at the same time, so there are two connections
		time.Sleep(time.Second)
		sim.update(func() { sim.handshake = time.Second })
		sim.setDelays(map[kafka.Key]time.Duration{kafka.KeyProduce: time.Minute})
		WantError(t, within(2*time.Second, c, callProduce), context.DeadlineExceeded)

		ctx, cancel := context.WithTimeout(t.Context(), 5*roundTrip)
		defer cancel()
		_, err := c.Any(ctx)

		WantError(t, err, nil)
	})
}
