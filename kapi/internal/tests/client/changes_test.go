package client_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

func wantRecords(t *testing.T, c *kapi.Cluster, want int64) {
	t.Helper()
	if got, err := countRecords(t.Context(), c); got != want || err != nil {
		t.Errorf("read %d records with error %v, want %d", got, err, want)
	}
}

func TestScanFollowsElection(t *testing.T) {
	simulate(t, 2, func(t *testing.T, sim *simulation) {
		reader := sim.connect("memory:0")
		wantRecords(t, reader, 0)

		sim.elect(1)
		WantError(t, callProduce(t.Context(), sim.connect("memory:1")), nil)
		wantRecords(t, reader, 1)
	})
}

func TestOldRouteLeavesIsolatedLeader(t *testing.T) {
	simulate(t, 2, func(t *testing.T, sim *simulation) {
		reader := sim.connect("memory:0")
		wantRecords(t, reader, 0)

		sim.isolate(0)
		sim.elect(1)
		WantError(t, callProduce(t.Context(), sim.connect("memory:1")), nil)

		for range 2 { // the second lookup goes to the isolated broker again
			time.Sleep(5 * time.Minute)
			wantRecords(t, reader, 1)
		}
	})
}

func TestOldRouteServesWhileLookupsFail(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		down := false
		handleSimulated(sim, 0,
			func(r *simulatedRequest, req *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
				if down {
					return ErrHangUp
				}
				return sim.serveMetadata(r, req, resp)
			})
		c := sim.connect("memory:0")
		wantRecords(t, c, 0)

		sim.update(func() { down = true })
		time.Sleep(time.Hour)
		wantRecords(t, c, 0)
	})
}

// With the defaults, a write that times out takes almost all of Patience.
func TestProduceLeavesIsolatedLeader(t *testing.T) {
	simulate(t, 3, func(t *testing.T, sim *simulation) {
		c := sim.connect("memory:0")
		sim.isolate(0)
		sim.elect(1)

		WantError(t, callProduce(t.Context(), c), nil)
		if want := []int32{0, 1}; !slices.Equal(sim.lookups, want) {
			t.Errorf("the lookups went to brokers %v, want %v", sim.lookups, want)
		}
	})
}

// Broker 0 leads at epoch 5 and then refuses writes. All brokers report broker 1 instead.
func TestWhichAnswerWins(t *testing.T) {
	id, otherID := kwire.UUID{1}, kwire.UUID{2}
	for _, test := range []struct {
		name          string
		before, after kwire.UUID
		epoch         int32
		lookups       int // until broker 1 is accepted; 0 means only once the route is old
	}{
		{"higher epoch", id, id, 6, 1},
		{"equal epoch", id, id, 5, 1},
		{"unknown epoch", id, id, -1, 1},
		{"recreated topic", id, otherID, 0, 1},
		{"lower epoch without IDs", kwire.UUID{}, kwire.UUID{}, 4, 2},
		{"lower epoch", id, id, 4, 0},
	} {
		t.Run(test.name, func(t *testing.T) {
			simulate(t, 2, func(t *testing.T, sim *simulation) {
				sim.update(func() { sim.state = leadership{test.before, 0, 5} })
				c := sim.connect("memory:0")
				WantError(t, callProduce(t.Context(), c), nil)

				sim.update(func() { sim.state, sim.lookups = leadership{test.after, 1, test.epoch}, nil })
				err := callProduce(t.Context(), c)
				if test.lookups == 0 {
					WantError(t, err, kerror.NotLeaderOrFollower.Err())
					time.Sleep(5 * time.Minute)
					WantError(t, callProduce(t.Context(), c), nil)
				} else if err != nil || len(sim.lookups) != test.lookups {
					t.Errorf("got error %v after %d lookups, want none after %d", err, len(sim.lookups), test.lookups)
				}
			})
		})
	}
}

func TestFetchSendsOnlyReliableEpochs(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		var sent int32
		handleSimulated(sim, 0, func(_ *simulatedRequest, req *kafka.FetchRequest, _ *kafka.FetchResponse) error {
			sent = req.Topics[0].Partitions[0].CurrentLeaderEpoch
			return nil
		})

		for version, want := range map[int16]int32{8: -1, 9: 1} {
			limits := kapi.Versions{kafka.KeyMetadata: {Highest: version}}
			wantRecords(t, sim.connectWith(kapi.Config{Addrs: []string{"memory:0"}, Limits: limits}), 0)
			if sent != want {
				t.Errorf("Metadata v%d: Fetch sent epoch %d, want %d", version, sent, want)
			}
		}
	})
}

func TestBalancerIsFoundBehindDeadBrokers(t *testing.T) {
	simulate(t, 7, func(t *testing.T, sim *simulation) {
		c := sim.connect("balancer:0")
		WantError(t, callMetadata(t.Context(), c), nil)
		WantError(t, within(roundTrip/2, c, callMetadata), context.DeadlineExceeded) // moves it to the end

		sim.update(func() { sim.handshake = 200 * time.Millisecond })
		for node := range int32(6) {
			sim.crash(node)
		}

		WantError(t, within(2*time.Second, c, callMetadata), nil)
	})
}

func TestLateConnectionServesLaterCall(t *testing.T) {
	for _, call := range []clusterCall{callMetadata, callAny} {
		simulate(t, 1, func(t *testing.T, sim *simulation) {
			c := sim.connect("memory:0")
			c.Close()
			sim.update(func() { sim.handshake = 600 * time.Millisecond })

			WantError(t, within(400*time.Millisecond, c, call), context.DeadlineExceeded)
			time.Sleep(time.Second)
			WantError(t, within(400*time.Millisecond, c, call), nil)
		})
	}
}

// A broker at its connection limit serves its connections, but leaves new ones waiting.
func TestHangingDialDoesNotBlockIdleConnection(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connectWith(kapi.Config{Addrs: []string{"memory:0"}, MaxConnsPerBroker: 1})
		WantError(t, errors.Join(callFetch(t.Context(), c), callHeartbeat(t.Context(), c)), nil)

		sim.update(func() { sim.handshake = time.Hour })
		go callFetch(t.Context(), c) // occupies the only connection
		time.Sleep(roundTrip / 2)

		WantError(t, within(time.Second, c, callHeartbeat), context.DeadlineExceeded)
		time.Sleep(time.Second)
		WantError(t, within(time.Second, c, callHeartbeat), nil)
	})
}

func TestAddressesAreTriedInOrder(t *testing.T) {
	simulate(t, 3, func(t *testing.T, sim *simulation) {
		sim.crash(2)
		for _, timeout := range []time.Duration{time.Millisecond, time.Hour} {
			ctx, cancel := context.WithTimeout(t.Context(), timeout)
			defer cancel()
			c := Must(kapi.Config{Addrs: []string{"memory:2", "memory:1", "memory:0"}, Dial: sim.dial}.Connect(ctx))
			defer c.Close()
			WantError(t, callMetadata(t.Context(), c), nil)
		}

		if want := []int32{1, 1}; !slices.Equal(sim.lookups, want) {
			t.Errorf("the lookups went to brokers %v, want %v", sim.lookups, want)
		}
	})
}

func TestMissedDeadlineLeavesDeadLeader(t *testing.T) {
	simulate(t, 2, func(t *testing.T, sim *simulation) {
		c := sim.connect("memory:1")
		WantError(t, callProduce(t.Context(), c), nil)

		sim.crash(0)
		sim.elect(1)
		time.Sleep(time.Second)

		WantError(t, within(time.Second, c, callProduce), context.DeadlineExceeded)
		WantError(t, within(time.Second, c, callProduce), nil)
	})
}

func TestQuotaHoldsBackOnlyItsOwnTraffic(t *testing.T) {
	var reader *kapi.Reader // a new one would confirm the end with ListOffsets
	calls := map[string]clusterCall{
		"Produce":      callProduce,
		"Fetch":        func(ctx context.Context, _ *kapi.Cluster) error { return ErrOf(reader.Fetch(ctx, 0)) },
		"Heartbeat":    callHeartbeat,
		"CreateTopics": func(ctx context.Context, c *kapi.Cluster) error { return ErrOf(kapi.Ask(ctx, c, create)) },
	}
	for throttled := range calls {
		simulate(t, 1, func(t *testing.T, sim *simulation) {
			handleSimulated(sim, 0, func(r *simulatedRequest, _ *kafka.FetchRequest, resp *kafka.FetchResponse) error {
				resp.ThrottleTimeMs = sim.mute(r)
				return nil
			})
			handleSimulated(sim, 0,
				func(r *simulatedRequest, _ *kafka.HeartbeatRequest, resp *kafka.HeartbeatResponse) error {
					resp.ThrottleTimeMs = sim.mute(r)
					return nil
				})

			c := sim.connectWith(kapi.Config{Addrs: []string{"memory:0"}, MaxConnsPerBroker: 1})
			reader = c.Reader("t", 0)
			for _, call := range calls {
				WantError(t, call(t.Context(), c), nil) // caches the routes
			}

			sim.update(func() { sim.throttle = time.Minute })
			WantError(t, calls[throttled](t.Context(), c), nil)
			sim.update(func() { sim.throttle = 0 })

			waiting := make(chan error)
			go func() { waiting <- within(time.Minute/2, c, calls[throttled]) }()
			time.Sleep(time.Second)

			for name, call := range calls {
				if name == throttled {
					continue
				}
				if err := within(time.Second, c, call); err != nil {
					t.Errorf("%s while %s is throttled: %v", name, throttled, err)
				}
			}
			WantError(t, <-waiting, context.DeadlineExceeded)
		})
	}
}

func TestBrokerAvoidsMutedConnection(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connect("memory:0")
		sim.update(func() { sim.throttle = time.Minute })
		Must(kapi.Do(Must(c.Broker(t.Context(), 0)), create))

		WantError(t, within(time.Second, c, func(ctx context.Context, c *kapi.Cluster) error {
			return ErrOf(kapi.DoContext(ctx, Must(c.Broker(ctx, 0)), Heartbeat))
		}), nil)
	})
}

// The retries are cut short during a backoff or during a request, depending on the delay.
func TestRepeatedChangeReturnsLastResponseInTime(t *testing.T) {
	commit := &kafka.OffsetCommitRequest{Topics: []kafka.OffsetCommitRequestTopic{{
		Name: "t", Partitions: make([]kafka.OffsetCommitRequestPartition, 1),
	}}}

	for _, delay := range []time.Duration{0, 5 * time.Second} {
		for _, req := range []kwire.Message{commit, changeConfigs("0")} {
			simulate(t, 1, func(t *testing.T, sim *simulation) {
				requests := 0
				HandleAny(&sim.brokers[0].server, req, func(*Header, kwire.Message, kwire.Message) error {
					sim.update(func() { requests++ })
					time.Sleep(delay)
					return kerror.RequestTimedOut.Err()
				})

				ctx, cancel := context.WithTimeout(t.Context(), 8*time.Second)
				defer cancel()
				got, err := AskAny(ctx, sim.connect("memory:0"), req)
				WantError(t, err, kerror.RequestTimedOut.Err())

				sim.update(func() {
					if got == nil || requests < 2 || ctx.Err() != nil || errors.Is(err, context.DeadlineExceeded) {
						t.Errorf("%s: got %v, %v after %d requests; context: %v",
							req.Info().Name, got, err, requests, ctx.Err())
					}
				})
			})
		}
	}
}

func TestOnlyAskWaitsBrieflyForLeader(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		handleSimulated(sim, 0,
			func(r *simulatedRequest, req *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
				err := sim.serveMetadata(r, req, resp)
				offline := kwire.Add(&resp.Topics[0].Partitions)
				offline.PartitionIndex, offline.LeaderId, offline.ErrorCode = 1, -1, kerror.LeaderNotAvailable
				return err
			})
		c := sim.connect("memory:0")

		WantError(t, errors.Join(callMetadata(t.Context(), c), callProduce(t.Context(), c)), nil)
		if len(sim.lookups) != 2 {
			t.Errorf("%d lookups, want 2", len(sim.lookups))
		}

		req := &kafka.MetadataRequest{Topics: []kafka.MetadataRequestTopic{{Name: kwire.StringOf("t")}}}
		for timeout, want := range map[time.Duration]string{time.Hour: "1s", 300 * time.Millisecond: "0s"} {
			start := time.Now()
			WantError(t, within(timeout, c, func(ctx context.Context, c *kapi.Cluster) error {
				resp, err := kapi.Ask(ctx, c, req)
				took := fmt.Sprint(time.Since(start).Round(time.Second))
				if resp == nil || ctx.Err() != nil || took != want {
					t.Errorf("got %v after %s, want a response after %s and before the deadline", resp, took, want)
				}
				return err
			}), kerror.LeaderNotAvailable.Err())
		}
	})
}

// The broker admits one write per second, so each writer's turn comes every eight seconds.
func TestThrottledCallsKeepTheirPlaceInLine(t *testing.T) {
	const writers = 8
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connectWith(kapi.Config{Addrs: []string{"memory:0"}, MaxConnsPerBroker: 1})
		sim.update(func() { sim.throttle = time.Second })

		var wg sync.WaitGroup
		for range writers {
			wg.Go(func() {
				for range 20 {
					WantError(t, within(3*writers*time.Second, c, callProduce), nil)
				}
			})
		}
		wg.Wait()
	})
}

func TestThrottledBootstrapServerFailsOver(t *testing.T) {
	simulate(t, 2, func(t *testing.T, sim *simulation) {
		handleSimulated(sim, 1,
			func(r *simulatedRequest, req *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
				resp.ThrottleTimeMs = 1000
				return sim.serveMetadata(r, req, resp)
			})
		c := sim.connect("balancer:0")
		WantError(t, callMetadata(t.Context(), c), nil)

		sim.crash(1)
		WantError(t, callMetadata(t.Context(), c), nil)
	})
}

func TestRepeatedChangeSharesPatienceWithEarlierRetries(t *testing.T) {
	commit := &kafka.OffsetCommitRequest{Topics: []kafka.OffsetCommitRequestTopic{{
		Name: "t", Partitions: make([]kafka.OffsetCommitRequestPartition, 1),
	}}}

	for _, req := range []kwire.Message{commit, changeConfigs("0")} {
		simulate(t, 1, func(t *testing.T, sim *simulation) {
			start := time.Now()
			HandleAny(&sim.brokers[0].server, req, func(*Header, kwire.Message, kwire.Message) error {
				if time.Since(start) < 20*time.Second {
					return kerror.ThrottlingQuotaExceeded.Err()
				}
				return kerror.RequestTimedOut.Err()
			})

			WantError(t, ErrOf(AskAny(t.Context(), sim.connect("memory:0"), req)), kerror.RequestTimedOut.Err())
			if took := time.Since(start); took < 28*time.Second || took > 31*time.Second {
				t.Errorf("%s took %v, want about the default Patience", req.Info().Name, took)
			}
		})
	}
}

// The simulation also fails if a goroutine stays behind.
func TestCallsEndAtDeadlineOrClose(t *testing.T) {
	calls := []clusterCall{callAny, callProduce, callFetch, callHeartbeat, callMetadata}
	for closeAfter := time.Millisecond; closeAfter < 2*time.Second; closeAfter += 150 * time.Millisecond {
		simulate(t, 3, func(t *testing.T, sim *simulation) {
			c := sim.connectWith(kapi.Config{Addrs: []string{"memory:0", "memory:1", "memory:2"}, MaxConnsPerBroker: 2})
			sim.crash(1)
			sim.disconnect(0)
			sim.update(func() { sim.handshake, sim.throttle = 700*time.Millisecond, time.Minute })

			var wg sync.WaitGroup
			for i := range 6 * len(calls) {
				wg.Go(func() {
					start, timeout := time.Now(), []time.Duration{closeAfter / 2, time.Hour}[i%2]
					within(timeout, c, calls[i%len(calls)])
					if took, limit := time.Since(start), min(timeout, closeAfter); took > limit+roundTrip {
						t.Errorf("call %d took %v, want at most %v", i, took, limit)
					}
				})
			}

			time.Sleep(closeAfter)
			c.Close()
			wg.Wait()
		})
	}
}
