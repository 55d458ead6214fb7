package client_test

import (
	"context"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

func TestShedCallFailsUnsentAtHalfTime(t *testing.T) {
	for name, test := range map[string]struct {
		key  kafka.Key
		call clusterCall
	}{
		"Produce":  {kafka.KeyProduce, callProduce},
		"Fetch":    {kafka.KeyFetch, callFetch},
		"whole":    {kafka.KeyHeartbeat, callHeartbeat},
		"split":    {kafka.KeyDeleteTopics, callDeleteTopic},
		"Metadata": {kafka.KeyMetadata, callMetadata},
		"AskAll":   {kafka.KeyMetadata, callEveryBroker},
	} {
		t.Run(name, func(t *testing.T) {
			simulate(t, 1, func(t *testing.T, sim *simulation) {
				c := sim.connectLimited(1, true)
				sim.respondAfter(test.key, 1500*time.Millisecond)
				occupy(c, test.call)
				start := time.Now()

				err := within(callTime, c, test.call)

				WantError(t, err, kapi.ErrShed)
				wantNoMatch(t, err, context.DeadlineExceeded)
				WantErrorText(t, err, "waited 1s for a connection to memory:0 (Config.ShedLoad)")
				if took := time.Since(start); took != callTime/2 {
					t.Errorf("the call took %v, want %v", took, callTime/2)
				}
			})
		})
	}
}

// The call gets its place after 900 ms, and would have a new connection after 1.92 s.
func TestDialAfterQueueCountsAsWaiting(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connectLimited(1, true)
		sim.respondAfter(kafka.KeyProduce, 10*time.Second)
		sim.update(func() { sim.handshake = time.Second })
		occupy(c, callProduce)
		time.AfterFunc(900*time.Millisecond, func() { sim.disconnect(0) })

		WantError(t, within(callTime, c, callProduce), kapi.ErrShed)
	})
}

// A call for any broker tries one after another, but its time must not start anew for each.
func TestBrokersShareOneLimit(t *testing.T) {
	simulate(t, 3, func(t *testing.T, sim *simulation) {
		c := sim.connectLimited(1, true)
		sim.respondAfter(kafka.KeyDeleteTopics, 10*time.Second)
		go within(time.Hour, c, func(ctx context.Context, c *kapi.Cluster) error {
			return ErrOf(kapi.AskAll(ctx, c, kafka.NewDeleteTopicsRequest()))
		})
		time.Sleep(time.Second)
		start := time.Now()

		err := within(callTime, c, callMetadata)

		WantError(t, err, kapi.ErrShed)
		if took := time.Since(start); took != callTime/2 {
			t.Errorf("the call took %v, want %v", took, callTime/2)
		}
	})
}

// throttleDescribeCluster makes broker 0 respond to DescribeCluster after a delay, and with a
// throttle. It returns a call that sends this request to any broker.
func (sim *simulation) throttleDescribeCluster(delay, throttle time.Duration) clusterCall {
	handleSimulated(sim, 0, func(r *simulatedRequest, _ *kafka.DescribeClusterRequest, resp *kafka.DescribeClusterResponse) error {
		r.delay = delay
		resp.ThrottleTimeMs = int32(throttle.Milliseconds())
		return nil
	})
	return func(ctx context.Context, c *kapi.Cluster) error {
		return ErrOf(kapi.Ask(ctx, c, kafka.NewDescribeClusterRequest()))
	}
}

// A second wait would start after a later throttle, and could evade it at the broker's other address.
func TestThrottledCallForAnyBrokerIsShedOnce(t *testing.T) {
	const throttle = 600 * time.Millisecond
	for name, bootstrap := range map[string]string{"oneAddress": "memory:0", "alias": "balancer:0"} {
		t.Run(name, func(t *testing.T) {
			simulate(t, 1, func(t *testing.T, sim *simulation) {
				call := sim.throttleDescribeCluster(0, throttle)
				c := sim.connectWith(kapi.Config{Addrs: []string{bootstrap}, MaxConnsPerBroker: 1, ShedLoad: true})
				mustCall(t, c, callMetadata)
				mustCall(t, c, call)
				for range 4 {
					occupy(c, call)
				}
				start := time.Now()

				err := within(callTime, c, call)

				WantError(t, err, kapi.ErrShed)
				if took, want := time.Since(start), throttle+(callTime-throttle)/2; took != want {
					t.Errorf("the call took %v, want %v", took, want)
				}
			})
		})
	}
}

func TestShedLoadSpares(t *testing.T) {
	tests := map[string]func(*simulation, *kapi.Cluster) error{
		"shortWait": func(sim *simulation, c *kapi.Cluster) error {
			sim.respondAfter(kafka.KeyProduce, 900*time.Millisecond)
			occupy(c, callProduce)
			return within(callTime, c, callProduce)
		},
		"noDeadline": func(sim *simulation, c *kapi.Cluster) error {
			sim.respondAfter(kafka.KeyProduce, 20*time.Second)
			occupy(c, callProduce)
			return callProduce(context.Background(), c)
		},
		"dialWithoutQueue": func(sim *simulation, c *kapi.Cluster) error {
			c.Close()
			sim.update(func() { sim.handshake = 1500 * time.Millisecond })
			return within(callTime, c, callProduce)
		},
		"throttleInForce": func(sim *simulation, c *kapi.Cluster) error {
			sim.update(func() { sim.throttle = 1500 * time.Millisecond })
			mustCall(sim.t, c, callProduce)
			sim.update(func() { sim.throttle = 0 })
			occupy(c, callProduce)
			return within(callTime, c, callProduce)
		},
		"AnyBehindAbandonedDial": func(sim *simulation, c *kapi.Cluster) error {
			c.Close()
			sim.update(func() { sim.handshake = 1500 * time.Millisecond })
			WantError(sim.t, within(roundTrip, c, callAny), context.DeadlineExceeded)
			return within(callTime, c, callAny)
		},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			simulate(t, 1, func(t *testing.T, sim *simulation) {
				WantError(t, test(sim, sim.connectLimited(1, true)), nil)
			})
		})
	}
}

func TestCanceledCallIsNotShed(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connectLimited(1, true)
		sim.respondAfter(kafka.KeyProduce, 10*time.Second)
		occupy(c, callProduce)
		ctx, cancel := context.WithTimeout(t.Context(), callTime)
		time.AfterFunc(callTime/4, cancel)

		err := callProduce(ctx, c)

		WantError(t, err, context.Canceled)
		wantNoMatch(t, err, kapi.ErrShed)
	})
}

// deleteRecords deletes records in the given partitions, and returns the code for each.
func deleteRecords(ctx context.Context, c *kapi.Cluster, partitions ...int32) (map[int32]kerror.Code, error) {
	req := kafka.NewDeleteRecordsRequest()
	topic := kwire.Add(&req.Topics)
	topic.Name = "t"
	for _, p := range partitions {
		kwire.Add(&topic.Partitions).PartitionIndex = p
	}

	resp, err := kapi.Ask(ctx, c, req)
	if resp == nil {
		return nil, err
	}
	codes := map[int32]kerror.Code{}
	for _, topic := range resp.Topics {
		for _, p := range topic.Partitions {
			codes[p.PartitionIndex] = p.ErrorCode
		}
	}
	return codes, err
}

// Broker 0, the leader of partition 0, is busy. ErrShed must not hide a change at broker 1.
func TestPartlyShedChange(t *testing.T) {
	tests := map[string]struct {
		handshake, response time.Duration // at broker 1
		want                kerror.Code   // for partition 1
	}{
		"otherPartSucceeds":    {want: kerror.None},
		"otherPartIsSentLater": {handshake: 1500 * time.Millisecond, want: kerror.None},
		"otherPartTimesOut":    {response: 10 * time.Second, want: kerror.RequestTimedOut},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			simulate(t, 2, func(t *testing.T, sim *simulation) {
				sim.spread = true
				for node, delay := range []time.Duration{10 * time.Second, test.response} {
					handleSimulated(sim, int32(node),
						func(r *simulatedRequest, _ *kafka.DeleteRecordsRequest, _ *kafka.DeleteRecordsResponse) error {
							r.delay = delay
							return nil
						})
				}
				c := sim.connectLimited(1, true)
				occupy(c, func(ctx context.Context, c *kapi.Cluster) error { return ErrOf(deleteRecords(ctx, c, 0)) })
				sim.update(func() { sim.handshake = test.handshake })
				sim.disconnect(1)
				ctx, cancel := context.WithTimeout(t.Context(), callTime)
				defer cancel()

				got, err := deleteRecords(ctx, c, 0, 1)

				want := map[int32]kerror.Code{0: kerror.BrokerNotAvailable, 1: test.want}
				if diff := cmp.Diff(want, got); diff != "" {
					t.Errorf("codes by partition (-want +got):\n%s", diff)
				}
				WantError(t, err, kerror.BrokerNotAvailable.Err())
				wantNoMatch(t, err, kapi.ErrShed)
				wantAtMost(t, "requests at the busy broker", sim.count(kafka.KeyDeleteRecords, 0), 1)
			})
		})
	}
}

func TestPartlyShedRead(t *testing.T) {
	simulate(t, 2, func(t *testing.T, sim *simulation) {
		sim.spread = true
		c := sim.connectLimited(1, true)
		sim.respondAfter(kafka.KeyHeartbeat, 10*time.Second)
		occupy(c, callHeartbeat)
		req := &kafka.ListOffsetsRequest{Topics: []kafka.ListOffsetsRequestTopic{{Name: "t"}}}
		for p := range int32(2) {
			kwire.Add(&req.Topics[0].Partitions).PartitionIndex = p
		}
		ctx, cancel := context.WithTimeout(t.Context(), callTime)
		defer cancel()

		resp, err := kapi.Ask(ctx, c, req)

		WantError(t, err, kapi.ErrShed)
		var got []kerror.Code
		for _, p := range resp.Topics[0].Partitions {
			got = append(got, p.ErrorCode)
		}
		if diff := cmp.Diff([]kerror.Code{kerror.BrokerNotAvailable, kerror.None}, got); diff != "" {
			t.Errorf("codes (-want +got):\n%s", diff)
		}
	})
}

func TestPartlyShedBroadcast(t *testing.T) {
	simulate(t, 2, func(t *testing.T, sim *simulation) {
		c := sim.connectLimited(1, true)
		sim.respondAfter(kafka.KeyHeartbeat, 10*time.Second)
		occupy(c, callHeartbeat)

		err := within(callTime, c, func(ctx context.Context, c *kapi.Cluster) error {
			return ErrOf(kapi.AskAll(ctx, c, kafka.NewDeleteTopicsRequest()))
		})

		WantError(t, err, kerror.BrokerNotAvailable.Err())
		wantNoMatch(t, err, kapi.ErrShed)
	})
}

// The broker may have stored the batch of the first attempt. Another call then takes the place.
func TestShedRetryDoesNotClaimThatNothingWasSent(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connectLimited(1, true)
		sim.update(func() { sim.brokers[0].isolated = true })
		c.Timeout = 500 * time.Millisecond // so the broker responds with REQUEST_TIMED_OUT after 450 ms
		for range 5 {
			time.AfterFunc(time.Millisecond, func() { within(10*time.Second, c, callProduce) })
		}

		err := within(callTime, c, callProduce)

		WantErrorText(t, err, "an earlier attempt was sent")
		wantNoMatch(t, err, kapi.ErrShed)
	})
}

// The only place is held by a call without a deadline, so no call misses one.
func TestShedCallsLeaveBrokerThatHangs(t *testing.T) {
	simulate(t, 2, func(t *testing.T, sim *simulation) {
		c := sim.connectLimited(1, true)
		sim.freeze(0)
		occupy(c, callProduce)
		sim.elect(1)
		WantError(t, within(callTime, c, callProduce), kapi.ErrShed)

		WantError(t, succeedsWithin(5*time.Second, callTime, c, callProduce), nil)
	})
}

func TestShedCallsKeepRoutesOfBusyBroker(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connectLimited(2, true)
		sim.respondAfter(kafka.KeyProduce, 200*time.Millisecond)
		before := sim.count(kafka.KeyMetadata)

		offer(30, 5, c, callProduce)

		wantAtMost(t, "lookups", sim.count(kafka.KeyMetadata)-before, 0)
	})
}

// Offsets without their topics' names would look like a success.
func TestShedLookupOfTopicNamesFailsTheCall(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		handleSimulated(sim, 0, func(_ *simulatedRequest, _ *kafka.OffsetFetchRequest, resp *kafka.OffsetFetchResponse) error {
			kwire.Add(&resp.Groups[0].Topics).TopicId = kwire.UUID{1}
			return nil
		})
		c := sim.connectLimited(1, true)
		fetchAll := func(ctx context.Context, c *kapi.Cluster) error {
			return ErrOf(kapi.Ask(ctx, c, &kafka.OffsetFetchRequest{Groups: []kafka.OffsetFetchRequestGroup{{GroupId: "g"}}}))
		}
		mustCall(t, c, fetchAll)
		sim.respondAfter(kafka.KeyMetadata, 10*time.Second)
		time.AfterFunc(time.Millisecond, func() { within(time.Hour, c, callMetadata) })

		WantError(t, within(callTime, c, fetchAll), kapi.ErrShed)
	})
}
