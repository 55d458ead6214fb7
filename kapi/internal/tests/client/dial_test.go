package client_test

import (
	"context"
	"net"
	"os"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
)

// These tests are about the dials of a pool: which calls they fail, and when they start and end.

// connectHindered is like connectLimited, but runs hinder before each later dial, and counts those.
func (sim *simulation) connectHindered(maxConns int, hinder func(context.Context) error) (*kapi.Cluster, *atomic.Int32) {
	var connected atomic.Bool
	dials := new(atomic.Int32)
	dial := func(ctx context.Context, addr string) (net.Conn, error) {
		if connected.Load() {
			dials.Add(1)
			if err := hinder(ctx); err != nil {
				return nil, err
			}
		}
		return sim.dial(ctx, addr)
	}

	c := sim.connectWith(kapi.Config{Addrs: []string{"memory:0"}, MaxConnsPerBroker: maxConns, Dial: dial})
	mustCall(sim.t, c, callProduce)
	mustCall(sim.t, c, callHeartbeat)
	connected.Store(true)
	return c, dials
}

func failAfter(d time.Duration, err error) func(context.Context) error {
	return func(context.Context) error {
		time.Sleep(d)
		return err
	}
}

func TestWhichFailedDialsFailTheLine(t *testing.T) {
	const calls = 3
	for name, test := range map[string]struct {
		after     time.Duration
		err       error
		wantDials int
	}{
		"a quick refusal": {time.Second - 1, errRefused, calls},
		"a slow refusal":  {time.Second, errRefused, 1},
		"a quick timeout": {roundTrip, os.ErrDeadlineExceeded, 1},
	} {
		t.Run(name, func(t *testing.T) {
			simulate(t, 1, func(t *testing.T, sim *simulation) {
				c, dials := sim.connectHindered(1, failAfter(test.after, test.err))
				c.Close()

				Background(t, calls, func(int) { WantError(t, within(time.Minute, c, callMetadata), test.err) })()

				wantCount(t, "dials", int(dials.Load()), test.wantDials)
			})
		})
	}
}

// A slow rejection shows that the host is alive.
func TestSlowRejectionOfHandshakeSparesTheLine(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		var rejects atomic.Bool
		kapi.Handle(&sim.brokers[0].server, func(_ *Header, _ *kafka.ApiVersionsRequest, resp *kafka.ApiVersionsResponse) error {
			resp.ApiKeys = []kafka.ApiVersionsResponseApiVersion{{ApiKey: int16(kafka.KeyMetadata), MaxVersion: 12}}
			if rejects.Swap(false) {
				time.Sleep(2 * time.Second)
				resp.ErrorCode = kerror.InvalidRequest
			}
			return nil
		})
		c := sim.connectWith(kapi.Config{Addrs: []string{"memory:0"}, MaxConnsPerBroker: 1})
		c.Close()
		rejects.Store(true)

		wantCount(t, "failed calls", burst(3, time.Minute, c, callMetadata), 1)
	})
}

// The broker accepts no second connection, but serves the first.
func TestFailedDialSparesTheLineOfBrokerThatResponds(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c, _ := sim.connectHindered(2, failAfter(2*time.Second, os.ErrDeadlineExceeded))
		c.Patience = -1
		sim.respondAfter(kafka.KeyProduce, 700*time.Millisecond)

		// The first connection serves four calls, and each of two dials fails one.
		wantCount(t, "failed calls", burst(6, time.Minute, c, callProduce), 2)
	})
}

func TestOnlyAbandonedDialYieldsToIdleConn(t *testing.T) {
	for name, test := range map[string]struct {
		patience     time.Duration // of the call that dials
		isOtherBusy  bool
		wantCanceled bool
	}{
		"abandoned":          {patience: roundTrip / 2, wantCanceled: true},
		"awaited":            {patience: time.Minute},
		"no idle connection": {patience: roundTrip / 2, isOtherBusy: true},
	} {
		t.Run(name, func(t *testing.T) {
			simulate(t, 1, func(t *testing.T, sim *simulation) {
				var canceled atomic.Bool
				c, _ := sim.connectHindered(1, func(ctx context.Context) error {
					<-ctx.Done()
					canceled.Store(true)
					return ctx.Err()
				})
				if test.isOtherBusy {
					sim.respondAfter(kafka.KeyProduce, 10*time.Second)
				}
				occupy(c, callProduce) // takes the only connection, in another lane
				go within(test.patience, c, withoutNotice(callHeartbeat))
				time.Sleep(time.Second)

				err := within(time.Second, c, callHeartbeat)

				synctest.Wait()
				if canceled.Load() != test.wantCanceled || (err == nil) != test.wantCanceled {
					t.Errorf("the dial was canceled: %v, want %v; the call returned %v", canceled.Load(), test.wantCanceled, err)
				}
				if test.wantCanceled { // which says nothing about the broker
					mustCall(t, c, callHeartbeat)
					wantCount(t, "lookups", sim.count(kafka.KeyFindCoordinator), 1)
				}
			})
		})
	}
}

func TestWhenSilenceStartsAReplacement(t *testing.T) {
	for name, test := range map[string]struct {
		conns     int
		call      clusterCall
		waits     time.Duration
		meanwhile clusterCall
		wantDials int
	}{
		"a second of silence":    {conns: 2, call: callProduce, waits: time.Second, wantDials: 1},
		"a shorter one":          {conns: 2, call: callProduce, waits: time.Second - 1},
		"a cancellation":         {conns: 2, call: withoutNotice(callProduce), waits: time.Second},
		"no idle connection":     {conns: 1, call: callProduce, waits: time.Second},
		"another one that works": {conns: 2, call: callProduce, waits: time.Second, meanwhile: callHeartbeat},
	} {
		t.Run(name, func(t *testing.T) {
			simulate(t, 1, func(t *testing.T, sim *simulation) {
				c := sim.connectLimited(0, false)
				burst(test.conns, time.Minute, c, callProduce)
				sim.respondAfter(kafka.KeyProduce, time.Minute)
				if test.meanwhile != nil {
					time.AfterFunc(roundTrip, func() { within(time.Minute, c, test.meanwhile) })
				}

				within(test.waits, c, test.call)

				synctest.Wait()
				wantCount(t, "replacements", sim.count(keyDial)-test.conns, test.wantDials)
			})
		})
	}
}

func TestWhichMissedCallsCauseALookup(t *testing.T) {
	miss := func(sim *simulation, c *kapi.Cluster, call clusterCall) {
		sim.respondAfter(kafka.KeyHeartbeat, 10*roundTrip)
		within(5*roundTrip, c, call)
		sim.setDelays(nil)
		time.Sleep(10 * roundTrip)
	}
	for name, test := range map[string]struct {
		arrange func(*simulation, *kapi.Cluster)
		want    int
	}{
		"a missed deadline": {func(sim *simulation, c *kapi.Cluster) { miss(sim, c, callHeartbeat) }, 1},
		"a cancellation":    {func(sim *simulation, c *kapi.Cluster) { miss(sim, c, withoutNotice(callHeartbeat)) }, 0},
		"three in a row": {func(sim *simulation, c *kapi.Cluster) {
			for range 3 {
				miss(sim, c, callHeartbeat)
			}
		}, 2},
		"three between successes": {func(sim *simulation, c *kapi.Cluster) {
			for range 3 {
				miss(sim, c, callHeartbeat)
				mustCall(sim.t, c, callHeartbeat)
			}
		}, 3},
	} {
		t.Run(name, func(t *testing.T) {
			simulate(t, 1, func(t *testing.T, sim *simulation) {
				c := sim.connectLimited(0, false)
				before := sim.count(kafka.KeyFindCoordinator)

				test.arrange(sim, c)
				mustCall(t, c, callHeartbeat)

				wantCount(t, "lookups", sim.count(kafka.KeyFindCoordinator)-before, test.want)
			})
		})
	}
}

// The host of broker 0 accepts connections, but nothing reads from them.
func TestCallsLeaveBrokerWhoseHandshakeHangs(t *testing.T) {
	simulate(t, 2, func(t *testing.T, sim *simulation) {
		var hangs atomic.Bool
		dial := func(ctx context.Context, addr string) (net.Conn, error) {
			if addr == "memory:0" && hangs.Load() {
				conn, _ := net.Pipe()
				return conn, nil
			}
			return sim.dial(ctx, addr)
		}
		c := sim.connectWith(kapi.Config{Addrs: []string{"memory:1"}, MaxConnsPerBroker: 1, Dial: dial})
		mustCall(t, c, callHeartbeat)
		c.Close()
		hangs.Store(true)
		sim.elect(1)
		go within(time.Second, c, withoutNotice(callHeartbeat)) // starts the dial
		synctest.Wait()

		WantError(t, within(40*time.Second, c, callHeartbeat), nil)
	})
}

func TestBrokerLooksUpAnAddressThatMissedItsDeadline(t *testing.T) {
	simulate(t, 2, func(t *testing.T, sim *simulation) {
		c := sim.connect("memory:0")
		mustCall(t, c, callMetadata)
		sim.crash(1)
		callBroker := func(ctx context.Context, c *kapi.Cluster) error { return ErrOf(c.Broker(ctx, 1)) }

		for range 2 {
			WantError(t, within(time.Second, c, callBroker), context.DeadlineExceeded)
		}

		wantCount(t, "lookups", sim.count(kafka.KeyMetadata), 2)
	})
}
