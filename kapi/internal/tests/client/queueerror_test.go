package client_test

import (
	"context"
	"net"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
)

func TestMissedDeadlineNamesTheQueue(t *testing.T) {
	const want = "(the call waited 2s for a connection to memory:0; see Config.MaxConnsPerBroker)"
	tests := map[string]struct {
		key  kafka.Key
		call clusterCall
	}{
		"whole":     {kafka.KeyProduce, callProduce},
		"split":     {kafka.KeyDeleteTopics, callDeleteTopic},
		"anyBroker": {kafka.KeyMetadata, callMetadata},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			simulate(t, 1, func(t *testing.T, sim *simulation) {
				c := sim.connectLimited(1, false)
				sim.respondAfter(test.key, 10*time.Second)
				occupy(c, test.call)

				err := within(callTime, c, test.call)

				WantErrorText(t, err, want)
				WantError(t, err, context.DeadlineExceeded)
				wantNoMatch(t, err, kapi.ErrShed)
			})
		})
	}
}

// The call waits for two others, each of which starts a short throttle.
func TestShortThrottlesDoNotHideTheQueue(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connectLimited(1, false)
		sim.update(func() { sim.throttle = 10 * time.Millisecond })
		sim.respondAfter(kafka.KeyProduce, 1500*time.Millisecond)
		occupy(c, callProduce)
		occupy(c, callProduce)

		WantErrorText(t, within(callTime, c, callProduce), "the call waited 2s")
	})
}

func TestThrottledCallForAnyBrokerNamesTheQueue(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		call := sim.throttleDescribeCluster(10*time.Second, 10*time.Millisecond)
		c := sim.connectLimited(1, false)
		mustCall(t, c, call)
		occupy(c, call)

		err := within(callTime, c, call)

		WantErrorText(t, err, "the call waited 2s")
		WantError(t, err, context.DeadlineExceeded)
	})
}

func TestMissedDeadlineInTheQueueIsStillATimeout(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connectLimited(1, false)
		sim.respondAfter(kafka.KeyProduce, 10*time.Second)
		occupy(c, callProduce)

		err := within(callTime, c, callProduce)

		if _, isNetError := err.(net.Error); !isNetError || !os.IsTimeout(err) {
			t.Errorf("got %#v, want a net.Error that is a timeout", err)
		}
	})
}

func TestMissedDeadlineDoesNotBlameTheQueue(t *testing.T) {
	tests := map[string]func(*simulation, *kapi.Cluster){
		"slowBroker": func(sim *simulation, c *kapi.Cluster) { sim.respondAfter(kafka.KeyProduce, 10*time.Second) },
		"shortWait": func(sim *simulation, c *kapi.Cluster) {
			sim.respondAfter(kafka.KeyProduce, 900*time.Millisecond)
			occupy(c, callProduce)
			sim.respondAfter(kafka.KeyProduce, 10*time.Second)
		},
		"throttle": func(sim *simulation, c *kapi.Cluster) {
			sim.update(func() { sim.throttle = 10 * time.Second })
			occupy(c, callProduce)
		},
		"waitOfAnEarlierCall": func(sim *simulation, c *kapi.Cluster) {
			sim.respondAfter(kafka.KeyProduce, 10*time.Second)
			occupy(c, callProduce)
			sim.setDelays(nil)
			mustCall(sim.t, c, callProduce)
			sim.respondAfter(kafka.KeyProduce, 10*time.Second)
		},
	}
	for name, arrange := range tests {
		t.Run(name, func(t *testing.T) {
			simulate(t, 1, func(t *testing.T, sim *simulation) {
				c := sim.connectLimited(1, false)
				arrange(sim, c)

				err := within(callTime, c, callProduce)

				WantError(t, err, context.DeadlineExceeded)
				if err != nil && strings.Contains(err.Error(), "MaxConnsPerBroker") {
					t.Errorf("got error %v, which blames the queue", err)
				}
			})
		})
	}
}

// The last broker joins the race after three quarters of the time, none of which was spent in a queue.
func TestThrottleAtEveryBrokerDoesNotBlameTheQueue(t *testing.T) {
	const brokers = 4
	simulate(t, brokers, func(t *testing.T, sim *simulation) {
		c := sim.connectLimited(1, false)
		for node := range int32(brokers) {
			handleSimulated(sim, node, func(_ *simulatedRequest, _ *kafka.HeartbeatRequest, resp *kafka.HeartbeatResponse) error {
				resp.ThrottleTimeMs = 10_000
				return nil
			})
		}
		WantError(t, ErrOf(kapi.AskAll(t.Context(), c, Heartbeat)), nil)

		err := within(callTime, c, callMetadata)

		WantError(t, err, context.DeadlineExceeded)
		if err != nil && strings.Contains(err.Error(), "MaxConnsPerBroker") {
			t.Errorf("got error %v, which blames the queue", err)
		}
	})
}
