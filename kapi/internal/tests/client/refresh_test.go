package client_test

import (
	"context"
	"net"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kwire"
)

// routeAge is the age at which a route is refreshed.
const routeAge = 5 * time.Minute

// mustCall makes a call that has plenty of time and must succeed.
func mustCall(t *testing.T, c *kapi.Cluster, call clusterCall) {
	t.Helper()
	if err := within(time.Minute, c, call); err != nil {
		t.Fatal(err)
	}
}

// burst makes n calls at once, and returns how many failed.
func burst(n int, timeout time.Duration, c *kapi.Cluster, call clusterCall) int {
	var failed atomic.Int32
	var calls sync.WaitGroup
	for range n {
		calls.Go(func() {
			if within(timeout, c, call) != nil {
				failed.Add(1)
			}
		})
	}
	calls.Wait()
	return int(failed.Load())
}

func wantAtMost(t *testing.T, what string, got, limit int) {
	t.Helper()
	if got > limit {
		t.Errorf("got %d %s, want at most %d", got, what, limit)
	}
}

// callEveryBroker leaves an idle connection to each broker.
func callEveryBroker(ctx context.Context, c *kapi.Cluster) error {
	return ErrOf(kapi.AskAll(ctx, c, kafka.NewMetadataRequest()))
}

func callDeleteTopic(ctx context.Context, c *kapi.Cluster) error {
	return ErrOf(kapi.Ask(ctx, c, &kafka.DeleteTopicsRequest{
		Topics: []kafka.DeleteTopicsRequestDeleteTopicState{{Name: kwire.StringOf("t")}},
	}))
}

// hasStaleOffset reports whether c gets an older offset than the current coordinator has.
func (sim *simulation) hasStaleOffset(c *kapi.Cluster) bool {
	req := kafka.NewOffsetFetchRequest()
	group := kwire.Add(&req.Groups)
	group.GroupId, group.Topics = "g", []kafka.OffsetFetchRequestTopics{{Name: "t", PartitionIndexes: []int32{0}}}

	resp := Must(kapi.Ask(sim.t.Context(), c, req))
	return resp.Groups[0].Topics[0].Partitions[0].CommittedOffset < int64(sim.state.epoch)
}

// staleOffsets reads an offset every ten seconds for 20 minutes.
func (sim *simulation) staleOffsets(c *kapi.Cluster) (n int) {
	for range 120 {
		if sim.hasStaleOffset(c) {
			n++
		}
		time.Sleep(10 * time.Second)
	}
	return n
}

// readsAt fetches every ten seconds for an hour, and returns how many requests reached node.
func (sim *simulation) readsAt(node int32, c *kapi.Cluster) int {
	before := sim.count(kafka.KeyFetch, node)
	for range 360 {
		time.Sleep(10 * time.Second)
		mustCall(sim.t, c, callFetch)
	}
	return sim.count(kafka.KeyFetch, node) - before
}

func TestRefreshAtHungBrokerSparesCalls(t *testing.T) {
	simulate(t, 3, func(t *testing.T, sim *simulation) {
		c := sim.connect("memory:0")
		mustCall(t, c, callProduce)
		mustCall(t, c, callEveryBroker)

		sim.freeze(1)
		for range 36 {
			time.Sleep(10 * time.Second)
			wantAtMost(t, "failed calls to the healthy leader", burst(20, 5*time.Second, c, callProduce), 0)
		}
	})
}

func TestUnansweredRefreshGetsMoreTime(t *testing.T) {
	simulate(t, 3, func(t *testing.T, sim *simulation) {
		c := sim.connect("memory:0")
		mustCall(t, c, callFetch)
		sim.setDelays(map[kafka.Key]time.Duration{kafka.KeyMetadata: time.Minute})
		time.Sleep(routeAge)

		for i, step := range []struct{ pause, timeout, wait time.Duration }{
			{0, 60, 1},
			{29, 60, 0},
			{1, 60, 2},
			{30, 60, 4},
			{30, 60, 8},
			{30, 60, 8},
			{30, 6, 3},
		} {
			time.Sleep(step.pause * time.Second)
			start := time.Now() // on the fake clock
			WantError(t, within(step.timeout*time.Second, c, callFetch), nil)
			if got, want := time.Since(start).Truncate(100*time.Millisecond), step.wait*time.Second; got != want {
				t.Errorf("call %d waited %v for the refresh, want %v", i, got, want)
			}
		}
	})
}

func TestOneCallRefreshesRoute(t *testing.T) {
	simulate(t, 10, func(t *testing.T, sim *simulation) {
		c := sim.connect("memory:0")
		mustCall(t, c, callProduce)

		time.Sleep(routeAge)
		wantAtMost(t, "failed calls", burst(500, time.Minute, c, callProduce), 0)
		if got := sim.count(kafka.KeyMetadata); got != 2 {
			t.Errorf("got %d lookups, want the first and one refresh", got)
		}
	})
}

// KRaft brokers name a random broker as the controller, so most refreshes change it.
func TestRefreshAppliesToAllItems(t *testing.T) {
	simulate(t, 2, func(t *testing.T, sim *simulation) {
		c := sim.connect("memory:0")
		req := &kafka.CreateTopicsRequest{Topics: []kafka.CreateTopicsRequestCreatableTopic{{Name: "a"}, {Name: "b"}}}
		Must(kapi.Ask(t.Context(), c, req))

		sim.elect(1)
		time.Sleep(routeAge)
		Must(kapi.Ask(t.Context(), c, req))

		old, current := sim.count(kafka.KeyCreateTopics, 0), sim.count(kafka.KeyCreateTopics, 1)
		if old != 1 || current != 1 {
			t.Errorf("the old controller got %d requests and the new one %d, want one each", old, current)
		}
	})
}

func TestOneRefreshCoversAllLeaders(t *testing.T) {
	const brokers = 30
	simulate(t, brokers, func(t *testing.T, sim *simulation) {
		sim.spread = true
		req := kafka.NewListOffsetsRequest()
		topic := kwire.Add(&req.Topics)
		topic.Name = "t"
		for p := range int32(brokers) {
			kwire.Add(&topic.Partitions).PartitionIndex = p
		}

		c := sim.connect("memory:0")
		for range 60 {
			Must(kapi.Ask(t.Context(), c, req))
			time.Sleep(time.Minute)
		}

		wantAtMost(t, "lookups in an hour", sim.count(kafka.KeyMetadata), 13)
		wantAtMost(t, "dials", sim.count(keyDial), brokers)
	})
}

// Without topic IDs, a recreated topic looks like old metadata: it starts again at epoch 0.
func TestOutrankedRefreshIsNotRepeated(t *testing.T) {
	simulate(t, 3, func(t *testing.T, sim *simulation) {
		limits, _ := kapi.ReleaseVersions("2.7")
		c := sim.connectWith(kapi.Config{Addrs: []string{"memory:0"}, Limits: limits})
		mustCall(t, c, callProduce)

		sim.update(func() { sim.state = leadership{topicID: kwire.UUID{2}} })
		for range 360 {
			mustCall(t, c, callProduce)
			time.Sleep(10 * time.Second)
		}

		wantAtMost(t, "lookups in an hour", sim.count(kafka.KeyMetadata), 13)
	})
}

func TestSlowRefreshLeavesIsolatedLeader(t *testing.T) {
	for _, test := range []struct {
		name         string
		brokers      int
		dial, lookup time.Duration
	}{
		{"slow dials", 12, 100 * time.Millisecond, 0},
		{"slow lookups", 3, 0, 1200 * time.Millisecond},
	} {
		t.Run(test.name, func(t *testing.T) {
			simulate(t, test.brokers, func(t *testing.T, sim *simulation) {
				sim.handshake, sim.delays = test.dial, map[kafka.Key]time.Duration{kafka.KeyMetadata: test.lookup}
				c := sim.connect("memory:0")
				mustCall(t, c, callFetch)

				sim.fence(0)
				sim.elect(1)
				wantAtMost(t, "reads at the isolated leader", sim.readsAt(0, c), 45) // 30 until the route is old
			})
		})
	}
}

func TestCanceledCallOnlyPostponesRefresh(t *testing.T) {
	simulate(t, 3, func(t *testing.T, sim *simulation) {
		c := sim.connect("memory:0")
		mustCall(t, c, callFetch)
		sim.fence(0)
		sim.elect(1)
		time.Sleep(routeAge)

		ctx, cancel := context.WithCancel(t.Context())
		cancel()
		WantError(t, callFetch(ctx, c), context.Canceled)
		wantAtMost(t, "reads at the isolated leader", sim.readsAt(0, c), 3)
	})
}

// A job closes its connections after each read. The new leader is further away than the old.
func TestRefreshWorksBetweenCloses(t *testing.T) {
	simulate(t, 2, func(t *testing.T, sim *simulation) {
		c := sim.connectWith(kapi.Config{
			Addrs: []string{"memory:0"},
			Dial: func(ctx context.Context, addr string) (net.Conn, error) {
				if addr == "memory:1" {
					time.Sleep(50 * time.Millisecond)
				}
				return sim.dial(ctx, addr)
			},
		})

		mustCall(t, c, callFetch)
		sim.fence(0)
		sim.elect(1)

		for range 20 {
			c.Close()
			time.Sleep(2 * routeAge)
			mustCall(t, c, callFetch)
		}

		wantAtMost(t, "reads at the isolated leader", sim.count(kafka.KeyFetch, 0)-1, 0)
	})
}

func TestOldRouteEndsWithNewBootstrap(t *testing.T) {
	for _, test := range []struct {
		name   string
		calls  int
		isDown bool
	}{
		{"own cluster is down", 1, true},
		{"calls wait for a connection", 100, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			simulate(t, 2, func(t *testing.T, sim *simulation) {
				sim.elect(1)
				c := sim.connect("memory:0")
				mustCall(t, c, callDeleteTopic)

				time.Sleep(2 * routeAge) // the idle connections expire too
				deletions := sim.giveAway(1)
				sim.elect(0)
				sim.update(func() { sim.brokers[0].refusing = test.isDown })

				if failed := burst(test.calls, time.Minute, c, callDeleteTopic); (failed > 0) != test.isDown {
					t.Errorf("%d of %d calls failed", failed, test.calls)
				}
				wantAtMost(t, "deletions in the other cluster", int(deletions.Load()), 0)
			})
		})
	}
}

// The refresh meets another cluster, and starting over takes longer than a refresh may.
func TestNewBootstrapOutlastsRefresh(t *testing.T) {
	for _, call := range []clusterCall{callProduce, callDeleteTopic} {
		simulate(t, 2, func(t *testing.T, sim *simulation) {
			sim.handshake = 450 * time.Millisecond
			sim.delays = map[kafka.Key]time.Duration{kafka.KeyMetadata: 200 * time.Millisecond}
			c := sim.connect("memory:0")
			mustCall(t, c, call)

			time.Sleep(routeAge)
			sim.giveAway(1)
			WantError(t, call(t.Context(), c), nil)
		})
	}
}

func TestAgeDoesNotBringBackFormerCoordinator(t *testing.T) {
	simulate(t, 3, func(t *testing.T, sim *simulation) {
		sim.elect(1)
		sim.fence(1)
		sim.elect(2)
		wantAtMost(t, "stale offsets", sim.staleOffsets(sim.connect("memory:0", "memory:1", "memory:2")), 0)
	})
}

// This is the limit, and the remedy, that the comment of Cluster describes.
func TestNewClusterLeavesIsolatedCoordinator(t *testing.T) {
	simulate(t, 3, func(t *testing.T, sim *simulation) {
		c := sim.connect("memory:0", "memory:1", "memory:2")
		wantAtMost(t, "stale offsets", sim.staleOffsets(c), 0)

		sim.fence(0)
		sim.elect(2)
		time.Sleep(2 * routeAge)

		c.Close()
		if !sim.hasStaleOffset(c) {
			t.Error("the client left the isolated coordinator by itself; update the comment of Cluster")
		}
		if !sim.hasStaleOffset(sim.connect("memory:0", "memory:1", "memory:2")) {
			t.Error("the order of the bootstrap servers does not matter; update the comment of Cluster")
		}

		wantAtMost(t, "stale offsets", sim.staleOffsets(sim.connect("memory:1", "memory:2", "memory:0")), 0)
	})
}

// The list of brokers changes, but the first lookup of the coordinator gets no answer in time.
func TestUnansweredCoordinatorRefreshIsRepeated(t *testing.T) {
	simulate(t, 3, func(t *testing.T, sim *simulation) {
		sim.elect(2)
		c := sim.connect("memory:0")
		mustCall(t, c, callMetadata)
		wantAtMost(t, "stale offsets", sim.staleOffsets(c), 0)

		sim.fence(2)
		sim.elect(1)
		mustCall(t, c, callMetadata)
		sim.setDelays(map[kafka.Key]time.Duration{kafka.KeyFindCoordinator: 1200 * time.Millisecond})

		wantAtMost(t, "stale offsets", sim.staleOffsets(c), 1)
	})
}

// failuresUntilSuccess repeats Produce with a timeout of two seconds.
func failuresUntilSuccess(c *kapi.Cluster) (n int) {
	for n < 1000 && within(2*time.Second, c, callProduce) != nil {
		n++
	}
	return n
}

func TestBurstOfMissesDoesNotDelayFailover(t *testing.T) {
	simulate(t, 3, func(t *testing.T, sim *simulation) {
		sim.elect(2)
		c := sim.connect("memory:0")
		mustCall(t, c, callProduce)

		sim.update(func() { sim.brokers[2].stuck = true })
		burst(300, 2*time.Second, c, callProduce)
		burst(1, 2*time.Second, c, callProduce)

		sim.elect(1)
		wantAtMost(t, "failed calls after the election", failuresUntilSuccess(c), 5)
	})
}

func TestThrottleDoesNotHideNewLeader(t *testing.T) {
	simulate(t, 3, func(t *testing.T, sim *simulation) {
		sim.elect(1)
		c := sim.connect("memory:0")
		sim.update(func() { sim.throttle = time.Minute })
		mustCall(t, c, callProduce)

		sim.elect(2)
		wantAtMost(t, "failed calls after the election", failuresUntilSuccess(c), 3)
	})
}

// The deadline leaves time for a request, but not for a lookup too.
func TestSlowCallsRecoverFromMisses(t *testing.T) {
	for _, test := range []struct {
		pause           time.Duration
		calls, failures int // in each of 100 rounds, and in all
	}{
		{0, 1, 10},
		{10 * time.Second, 1, 25},
		{10 * time.Second, 3, 75},
	} {
		simulate(t, 3, func(t *testing.T, sim *simulation) {
			sim.delays = map[kafka.Key]time.Duration{
				kafka.KeyMetadata: 600 * time.Millisecond,
				kafka.KeyProduce:  1500 * time.Millisecond,
			}
			c, failed := sim.connect("memory:0"), 0

			for range 100 {
				failed += burst(test.calls, 2*time.Second, c, callProduce)
				time.Sleep(test.pause)
			}

			wantAtMost(t, "failed calls", failed, test.failures)
		})
	}
}

// The leader misses one deadline, works for an hour, and misses another.
func TestSeparateMissesKeepHigherEpoch(t *testing.T) {
	simulate(t, 2, func(t *testing.T, sim *simulation) {
		sim.fence(0)
		sim.elect(1)
		c := sim.connect("memory:1", "memory:0")
		mustCall(t, c, callFetch)

		for range 2 {
			sim.update(func() { sim.brokers[1].stuck = true })
			WantError(t, within(2*time.Second, c, callProduce), context.DeadlineExceeded)
			sim.update(func() { sim.brokers[1].stuck = false })
			wantAtMost(t, "reads at the former leader", sim.readsAt(0, c), 0)
		}
	})
}

// The host of broker 0 dies during a request on a shared connection.
func TestAnyPrefersHealthyBrokerToBusyConnection(t *testing.T) {
	ping := func(ctx context.Context, c *kapi.Cluster) error {
		conn, err := c.Any(ctx)
		if err != nil {
			return err
		}
		return ErrOf(kapi.DoContext(ctx, conn, kafka.NewMetadataRequest()))
	}

	simulate(t, 3, func(t *testing.T, sim *simulation) {
		c := sim.connect("memory:0", "memory:1", "memory:2")
		mustCall(t, c, ping)

		sim.update(func() { sim.brokers[0].frozen, sim.brokers[0].refusing = true, true })
		go within(time.Minute, c, ping)
		time.Sleep(time.Second)

		WantError(t, within(5*time.Second, c, ping), nil)
	})
}

// Broker 0 throttles Produce and admits no more connections.
func TestLookupPrefersHealthyBrokerToMutedConnection(t *testing.T) {
	simulate(t, 3, func(t *testing.T, sim *simulation) {
		c := sim.connect("memory:0")
		sim.update(func() { sim.throttle, sim.brokers[0].refusing = time.Minute, true })
		mustCall(t, c, callProduce)
		WantError(t, within(5*time.Second, c, callMetadata), nil)
	})
}

// After a long pause or a change of brokers, no call of a burst goes to a host that has vanished.
func TestSuspectRouteIsNotShared(t *testing.T) {
	for name, meanwhile := range map[string]func(*testing.T, *kapi.Cluster){
		"pause":       func(*testing.T, *kapi.Cluster) { time.Sleep(time.Hour) },
		"new brokers": func(t *testing.T, c *kapi.Cluster) { mustCall(t, c, callMetadata) },
	} {
		t.Run(name, func(t *testing.T) {
			simulate(t, 3, func(t *testing.T, sim *simulation) {
				sim.elect(2)
				c := sim.connect("memory:0")
				mustCall(t, c, callProduce)

				sim.fence(2)
				sim.freeze(2)
				sim.elect(1)
				meanwhile(t, c)

				wantAtMost(t, "failed calls", burst(20, 10*time.Second, c, callProduce), 0)
			})
		})
	}
}

func TestOutrankedRefreshAfterPauseIsNotRepeated(t *testing.T) {
	simulate(t, 3, func(t *testing.T, sim *simulation) {
		c := sim.connect("memory:0")
		mustCall(t, c, callFetch)

		sim.update(func() { sim.state.epoch-- })
		time.Sleep(time.Hour)
		for range 100 {
			within(time.Second, c, callProduce)
		}

		wantAtMost(t, "lookups", sim.count(kafka.KeyMetadata), 2)
	})
}

// A cluster that is restored from a backup has the same topic ID, but a lower epoch.
func TestLowerEpochReplacesStuckLeader(t *testing.T) {
	simulate(t, 3, func(t *testing.T, sim *simulation) {
		sim.update(func() { sim.state.leader, sim.state.epoch = 2, 9 })
		c := sim.connect("memory:0")
		mustCall(t, c, callProduce)

		sim.update(func() { sim.state.leader, sim.state.epoch, sim.brokers[2].stuck = 1, 3, true })
		start := time.Now() // on the fake clock
		for within(2*time.Second, c, callProduce) != nil {
			if time.Since(start) > routeAge+time.Minute {
				t.Fatal("calls still go to the former leader")
			}
		}
	})
}
