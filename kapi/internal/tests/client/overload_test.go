package client_test

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
)

// callTime is the deadline of the calls that may have to wait in line.
const callTime = 2 * time.Second

// connectLimited returns a cluster with n places in each lane, which knows the routes of
// callProduce and callHeartbeat.
func (sim *simulation) connectLimited(n int, shed bool) *kapi.Cluster {
	c := sim.connectWith(kapi.Config{Addrs: []string{"memory:0"}, MaxConnsPerBroker: n, ShedLoad: shed})
	mustCall(sim.t, c, callProduce)
	mustCall(sim.t, c, callHeartbeat)
	return c
}

// respondAfter sets the round trip of one API.
func (sim *simulation) respondAfter(key kafka.Key, d time.Duration) {
	sim.setDelays(map[kafka.Key]time.Duration{key: d - roundTrip})
}

// occupy starts a call that takes a place at once, and has no deadline to speak of.
func occupy(c *kapi.Cluster, call clusterCall) {
	go within(time.Hour, c, call)
	synctest.Wait()
}

// offer starts calls at a steady rate, and returns how many succeed.
func offer(perSecond, seconds int, c *kapi.Cluster, call clusterCall) int {
	var succeeded atomic.Int32
	var calls sync.WaitGroup
	for range perSecond * seconds {
		calls.Go(func() {
			if within(callTime, c, call) == nil {
				succeeded.Add(1)
			}
		})
		time.Sleep(time.Second / time.Duration(perSecond))
	}
	calls.Wait()
	return int(succeeded.Load())
}

func wantNoMatch(t *testing.T, got, unwanted error) {
	t.Helper()
	if errors.Is(got, unwanted) {
		t.Errorf("got error %v, which must not match %v", got, unwanted)
	}
}

// Two connections with a round trip of 200 ms carry ten calls a second to each broker.
func TestOverloadKeepsServing(t *testing.T) {
	const seconds = 20
	tests := map[string]struct {
		brokers   int
		key       kafka.Key
		call      clusterCall
		capacity  int
		meanwhile func(*simulation)
	}{
		"Heartbeat": {brokers: 1, key: kafka.KeyHeartbeat, call: callHeartbeat, capacity: 10},
		"Produce":   {brokers: 1, key: kafka.KeyProduce, call: callProduce, capacity: 10},
		"Fetch":     {brokers: 1, key: kafka.KeyFetch, call: callFetch, capacity: 10},
		"anyBroker": {brokers: 5, key: kafka.KeyMetadata, call: callMetadata, capacity: 40},
		"afterThrottle": {
			brokers: 1, key: kafka.KeyProduce, call: callProduce, capacity: 10,
			meanwhile: func(sim *simulation) {
				sim.update(func() { sim.throttle = 500 * time.Millisecond })
				time.Sleep(300 * time.Millisecond)
				sim.update(func() { sim.throttle = 0 })
			},
		},
		"underThrottle": {
			brokers: 1, key: kafka.KeyProduce, call: callProduce, capacity: 5,
			meanwhile: func(sim *simulation) { sim.update(func() { sim.throttle = 200 * time.Millisecond }) },
		},
		"slowHandshake": {
			brokers: 1, key: kafka.KeyHeartbeat, call: callHeartbeat, capacity: 10,
			meanwhile: func(sim *simulation) {
				sim.update(func() { sim.handshake = 920 * time.Millisecond })
				time.Sleep(3 * time.Second)
				sim.disconnect(0)
			},
		},
	}
	for name, test := range tests {
		for _, end := range []string{"shed", "deadline", "cancellation"} {
			t.Run(name+"/"+end, func(t *testing.T) {
				simulate(t, test.brokers, func(t *testing.T, sim *simulation) {
					c := sim.connectLimited(2, end == "shed")
					sim.respondAfter(test.key, 200*time.Millisecond)
					if test.meanwhile != nil {
						go test.meanwhile(sim)
					}
					call := test.call
					if end == "cancellation" {
						call = withoutNotice(call)
					}

					got := offer(3*test.capacity, seconds, c, call)

					if want := test.capacity * seconds * 9 / 10; got < want {
						t.Errorf("%d calls succeeded, want at least %d", got, want)
					}
				})
			})
		}
	}
}

// withoutNotice turns the deadline of a call into a cancellation.
func withoutNotice(call clusterCall) clusterCall {
	return func(limited context.Context, c *kapi.Cluster) error {
		ctx, cancel := context.WithCancel(context.Background())
		defer cancel()
		defer context.AfterFunc(limited, cancel)()
		return call(ctx, c)
	}
}

func TestNoWaitingCallFailsEarly(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connectLimited(2, false)
		sim.respondAfter(kafka.KeyProduce, 200*time.Millisecond)

		offer(50, 5, c, func(ctx context.Context, c *kapi.Cluster) error {
			err := callProduce(ctx, c)
			if err != nil && ctx.Err() == nil {
				t.Errorf("a call failed before its deadline: %v", err)
			}
			return err
		})
	})
}

// The other calls are canceled after two seconds, so the patient one is passed over around that age.
func TestPatientCallOutlastsOverload(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connectLimited(2, false)
		sim.respondAfter(kafka.KeyProduce, 200*time.Millisecond)
		var load sync.WaitGroup
		defer load.Wait()
		load.Go(func() { offer(50, 10, c, withoutNotice(callProduce)) })
		time.Sleep(4 * time.Second)

		for range 2 {
			WantError(t, within(3*time.Second, c, withoutNotice(callProduce)), nil)
		}
	})
}

// The call that dials the dead leader leaves long before that dial fails.
func TestAbandonedDialOfDeadLeaderReroutesLine(t *testing.T) {
	simulate(t, 2, func(t *testing.T, sim *simulation) {
		c := sim.connectLimited(1, false)
		sim.crash(0)
		sim.elect(1)
		synctest.Wait()
		ctx, cancel := context.WithCancel(t.Context())
		time.AfterFunc(time.Second, cancel)
		WantError(t, callProduce(ctx, c), context.Canceled)

		WantError(t, within(40*time.Second, c, callProduce), nil)
	})
}
