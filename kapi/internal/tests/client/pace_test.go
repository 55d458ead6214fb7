package client_test

import (
	"context"
	"net"
	"sync/atomic"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/slowlink"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
)

// These tests change a broker after the client has learned that it is fast, and fills its pipelines.

// A changingBroker serves Produce at once, until a test sets its fields. The simulation's mutex guards them.
type changingBroker struct {
	*simulation
	service  time.Duration // for each request
	cost     time.Duration // the part of a quota that each request uses up
	paidAt   time.Time     // when the requests so far are within that quota
	work     time.Duration // for each request, by one worker that all connections share
	freeAt   time.Time     // of that worker
	executed int
}

func (b *changingBroker) produce(ctx context.Context, _ *Header, _ *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
	mutedUntil := ctx.Value(mutedKey{}).(*time.Time)
	time.Sleep(time.Until(*mutedUntil))

	var service time.Duration
	b.update(func() {
		b.executed++
		b.paidAt = time.Now().Add(max(0, time.Until(b.paidAt)) + b.cost)
		b.freeAt = time.Now().Add(max(0, time.Until(b.freeAt)) + b.work)
		service, *mutedUntil = time.Until(b.freeAt)+b.service, b.paidAt
	})
	resp.Responses[0].PartitionResponses[0].BaseOffset = -1
	resp.ThrottleTimeMs = int32(time.Until(*mutedUntil).Milliseconds())
	time.Sleep(service)
	return nil
}

// A tcpLikeConn is a slow link that closes like TCP. The broker can still read what was sent, and its
// writes fail only once the first has provoked a reset.
type tcpLikeConn struct {
	net.Conn
	far            net.Conn
	resets, closed atomic.Bool
}

func newTCPLikeConn(far net.Conn, rtt time.Duration) *tcpLikeConn {
	c := &tcpLikeConn{far: far}
	c.Conn = slowlink.Delay(farEnd{far, rtt, &c.closed}, rtt)
	return c
}

func (c *tcpLikeConn) SetLinger(seconds int) error {
	c.resets.Store(seconds == 0)
	return nil
}

func (c *tcpLikeConn) Close() error {
	if c.closed.Store(true); c.resets.Load() {
		c.far.Close()
	}
	return c.Conn.Close()
}

// A farEnd leads from a tcpLikeConn to the broker.
type farEnd struct {
	net.Conn
	rtt    time.Duration
	closed *atomic.Bool // the client's end
}

func (c farEnd) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	if c.closed.Load() {
		c.closeAfter(c.rtt)
	}
	return n, err
}

func (c farEnd) Close() error {
	c.closeAfter(10 * time.Minute) // as the broker does if it has nothing to write
	return nil
}

func (c farEnd) closeAfter(d time.Duration) { time.AfterFunc(d, func() { c.Conn.Close() }) }

// A tlsLikeConn hides the methods of the connection that carries it.
type tlsLikeConn struct{ net.Conn }

func (c tlsLikeConn) NetConn() net.Conn { return c.Conn }

// simulateChange runs f with a cluster whose 16 connections each have room for 64 requests.
func simulateChange(t *testing.T, rtt time.Duration, f func(t *testing.T, b *changingBroker, c *kapi.Cluster)) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		b := &changingBroker{simulation: sim}
		kapi.HandleContext(&sim.brokers[0].server, b.produce)
		c := sim.connectWith(kapi.Config{
			Addrs: []string{"memory:0"},
			Dial: func(ctx context.Context, addr string) (net.Conn, error) {
				conn, err := sim.dial(ctx, addr)
				if err != nil {
					return nil, err
				}
				return tlsLikeConn{newTCPLikeConn(conn, rtt)}, nil
			},
		})
		wantAtMost(t, "failed calls", burst(100, time.Minute, c, callProduce), 0)
		sim.update(func() { b.executed = 0 })

		f(t, b, c)
	})
}

func TestQuotaGoesToCallsThatWait(t *testing.T) {
	const capacity, seconds = 20, 20
	for name, multiple := range map[string]int{"threefold": 3, "tenfold": 10} {
		t.Run(name, func(t *testing.T) {
			simulateChange(t, roundTrip, func(t *testing.T, b *changingBroker, c *kapi.Cluster) {
				b.update(func() { b.cost = time.Second / capacity })

				got := offer(multiple*capacity, seconds, c, callProduce)

				if want := capacity * seconds * 9 / 10; got < want {
					t.Errorf("%d calls succeeded, want at least %d", got, want)
				}
			})
		})
	}
}

// If the depth followed each round trip's responses, it would swing between an idle broker and a long
// queue at the broker.
func TestPipelinesSettleUnderSlightOverload(t *testing.T) {
	const capacity, seconds = 200, 10
	withinSecond := func(_ context.Context, c *kapi.Cluster) error { return within(time.Second, c, callProduce) }
	simulateChange(t, transit, func(t *testing.T, b *changingBroker, c *kapi.Cluster) {
		b.update(func() { b.work, b.service = time.Second/capacity, 15*time.Millisecond })
		offer(capacity*5/4, seconds/2, c, withinSecond)

		got := offer(capacity*5/4, seconds, c, withinSecond)

		if want := capacity * seconds * 9 / 10; got < want {
			t.Errorf("%d calls succeeded, want at least %d", got, want)
		}
	})
}

// The broker would need 100 s for the burst under the quota, and 19 s after the slowdown. After the
// single throttle, it would need less than a round trip.
func TestBrokerDoesNotWorkThroughBurstThatHasLeft(t *testing.T) {
	tests := map[string]func(*changingBroker){
		"quota":    func(b *changingBroker) { b.cost = 100 * time.Millisecond },
		"throttle": func(b *changingBroker) { b.paidAt = time.Now().Add(callTime * 3 / 2) },
		"slowdown": func(b *changingBroker) { b.service = 300 * time.Millisecond },
	}
	for name, change := range tests {
		t.Run(name, func(t *testing.T) {
			simulateChange(t, roundTrip, func(t *testing.T, b *changingBroker, c *kapi.Cluster) {
				const calls = 1000
				b.update(func() { change(b) })

				succeeded := calls - burst(calls, callTime, c, callProduce)

				WantError(t, within(2*callTime, c, callProduce), nil)
				time.Sleep(time.Hour)
				b.update(func() {
					wantAtMost(t, "requests executed for calls that had left", b.executed-succeeded-1, 2*defaultPlaces)
				})
			})
		})
	}
}
