package client_test

import (
	"context"
	"io"
	"net"
	"os"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/someapis"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
)

// bootstrap connects to n through a single address.
func (n *network) bootstrap(t *testing.T, addr string) *kapi.Cluster {
	c := Must(kapi.Config{Addrs: []string{addr}, Dial: n.dial}.Connect(t.Context()))
	t.Cleanup(func() { c.Close() })
	return c
}

// patientContext returns a context for a call that must not wait out longThrottleMs.
func patientContext(t *testing.T) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), HangTimeout)
	t.Cleanup(cancel)
	return ctx
}

const longThrottleMs = int32(4 * time.Minute / time.Millisecond)

// throttleGroup makes the coordinator of a group throttle the client for minutes.
func throttleGroup(n *network, group string) {
	on(n, func(_ int32, req *kafka.HeartbeatRequest, resp *kafka.HeartbeatResponse) error {
		if req.GroupId == group {
			resp.ThrottleTimeMs = longThrottleMs
		}
		return nil
	})
}

func TestClusterOutlivesItsBootstrapServer(t *testing.T) {
	for name, use := range map[string]func(context.Context, *kapi.Cluster) error{
		"Cluster.Metadata": func(ctx context.Context, c *kapi.Cluster) error { return ErrOf(c.Metadata(ctx)) },
		"Ask for Metadata": func(ctx context.Context, c *kapi.Cluster) error {
			return ErrOf(kapi.Ask(ctx, c, kafka.NewMetadataRequest()))
		},
		"Ask with another package": func(ctx context.Context, c *kapi.Cluster) error {
			return ErrOf(kapi.Ask(ctx, c, someapis.NewMetadataRequest()))
		},
		"a coordinator lookup": func(ctx context.Context, c *kapi.Cluster) error {
			return ErrOf(kapi.Ask(ctx, c, &kafka.HeartbeatRequest{GroupId: "g1"}))
		},
	} {
		t.Run(name, func(t *testing.T) {
			n, g := gatedNetwork(t)
			g.Open()
			c := n.bootstrap(t, "memory:0")
			WantError(t, use(t.Context(), c), nil)

			n.down[0].Store(true)
			c.Close()
			WantError(t, ErrOf(kapi.Ask(t.Context(), c, &kafka.HeartbeatRequest{GroupId: "g2"})), nil)
		})
	}
}

// Brokers 0 and 1 are reachable, but only broker 2 knows the current state.
func TestRetriesLeaveOutdatedBrokers(t *testing.T) {
	for name, outdated := range map[string]func(*kafka.FindCoordinatorResponseCoordinator){
		"no coordinator": func(c *kafka.FindCoordinatorResponseCoordinator) {
			c.ErrorCode = kerror.CoordinatorNotAvailable
		},
		"old coordinator": func(c *kafka.FindCoordinatorResponseCoordinator) {
			c.Port = 0
		},
	} {
		t.Run(name, func(t *testing.T) {
			n := newNetwork()
			on(n, func(node int32, _ *kafka.FindCoordinatorRequest, resp *kafka.FindCoordinatorResponse) error {
				resp.Coordinators[0].Host, resp.Coordinators[0].Port = "memory", 1
				if node != 2 {
					outdated(&resp.Coordinators[0])
				}
				return nil
			})
			on(n, func(node int32, _ *kafka.HeartbeatRequest, _ *kafka.HeartbeatResponse) error {
				if node != 1 {
					return kerror.NotCoordinator.Err()
				}
				return nil
			})

			WantError(t, ErrOf(kapi.Ask(t.Context(), n.connect(t, 0), Heartbeat)), nil)
		})
	}
}

// Each lookup lists the brokers again, which must not restore their order.
func TestRetriesLeaveOutdatedMetadata(t *testing.T) {
	n := newNetwork()
	on(n, func(node int32, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		for id := range int32(3) {
			resp.Brokers = append(resp.Brokers, kafka.MetadataResponseBroker{NodeId: id, Host: "memory", Port: id})
		}
		if node == 2 {
			resp.ControllerId = 1
		}
		return nil
	})
	on(n, func(int32, *kafka.CreateTopicsRequest, *kafka.CreateTopicsResponse) error { return nil })

	WantError(t, ErrOf(kapi.Ask(t.Context(), n.bootstrap(t, "memory:0"), create)), nil)
}

// Dialing a dead host can take as long as Timeout.
func TestRetriesDoNotReturnToFailedBroker(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := newNetwork()
		var attempts, deadDials atomic.Int32
		on(n, func(int32, *kafka.HeartbeatRequest, *kafka.HeartbeatResponse) error {
			if attempts.Add(1) < 10 {
				return kerror.CoordinatorLoadInProgress.Err()
			}
			return nil
		})

		n.down[0].Store(true)
		config := n.config()
		config.Dial = func(ctx context.Context, addr string) (net.Conn, error) {
			if addr == "memory:0" {
				deadDials.Add(1)
			}
			return n.dial(ctx, addr)
		}
		c := Must(config.Connect(t.Context()))
		defer c.Close()

		WantError(t, ErrOf(kapi.Ask(t.Context(), c, &kafka.HeartbeatRequest{GroupId: "g1"})), nil)
		if got := deadDials.Load(); got != 1 {
			t.Errorf("dialed the dead broker %d times, want 1", got)
		}
	})
}

func TestThrottledBrokerDoesNotDelayLookups(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := newNetwork()
		throttleGroup(n, "g0")
		n.down[1].Store(true) // the first alternative fails
		c := n.connect(t, 0)
		Must(c.Metadata(t.Context()))
		Must(kapi.Ask(t.Context(), c, Heartbeat))

		WantError(t, ErrOf(kapi.Ask(patientContext(t), c, &kafka.HeartbeatRequest{GroupId: "g2"})), nil)
		WantError(t, ErrOf(kapi.Ask(ShortContext(t), c, Heartbeat)), context.DeadlineExceeded)
	})
}

func TestLookupDoesNotMoveToThrottledBroker(t *testing.T) {
	n := newNetwork()
	throttleGroup(n, "g1")
	failDescribeAcls(n, kerror.RequestTimedOut.Err())
	c := n.connect(t, 0)
	Must(kapi.Ask(t.Context(), c, &kafka.HeartbeatRequest{GroupId: "g1"}))

	WantError(t, ErrOf(kapi.Ask(patientContext(t), c, describeAllACLs())), nil)
}

func TestBusyBrokerDoesNotDelayLookups(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n, g := gatedNetwork(t)
		on(n, func(int32, *kafka.LeaveGroupRequest, *kafka.LeaveGroupResponse) error { return nil })
		c := n.connect(t, 1)
		c.Timeout = time.Hour
		Must(c.Metadata(t.Context()))

		wait := Background(t, 1, func(int) { WantError(t, ErrOf(kapi.Ask(t.Context(), c, Heartbeat)), nil) })
		g.Await(t, 1)

		WantError(t, ErrOf(kapi.Ask(patientContext(t), c, &kafka.LeaveGroupRequest{GroupId: "g1"})), nil)
		g.Open()
		wait()
	})
}

// A tunnel reaches broker 0 of a network. Dialing an advertised address hangs.
type tunnel struct {
	*kapi.Cluster
	deadDials atomic.Int32
}

func newTunnel(t *testing.T, n *network) *tunnel {
	tunnel := new(tunnel)
	dial := func(ctx context.Context, addr string) (net.Conn, error) {
		if addr == "tunnel:0" {
			return n.dial(ctx, addr)
		}
		tunnel.deadDials.Add(1)
		<-ctx.Done()
		return nil, ctx.Err()
	}

	tunnel.Cluster = Must(kapi.Config{Addrs: []string{"tunnel:0"}, Dial: dial}.Connect(t.Context()))
	t.Cleanup(func() { tunnel.Close() })
	tunnel.Timeout = time.Hour
	Must(tunnel.Metadata(t.Context()))
	return tunnel
}

// failDescribeAcls makes DescribeAcls fail with each of errs in turn, and then succeed.
func failDescribeAcls(n *network, errs ...error) {
	var calls atomic.Int32
	on(n, func(int32, *kafka.DescribeAclsRequest, *kafka.DescribeAclsResponse) error {
		if i := int(calls.Add(1)) - 1; i < len(errs) {
			return errs[i]
		}
		return nil
	})
}

func TestTunnelIsRedialedAfterDisconnect(t *testing.T) {
	n := newNetwork()
	failDescribeAcls(n, ErrHangUp)
	c := newTunnel(t, n)
	WantError(t, ErrOf(kapi.Ask(patientContext(t), c.Cluster, describeAllACLs())), nil)
	if got := c.deadDials.Load(); got != 0 {
		t.Errorf("dialed %d advertised addresses, want none", got)
	}
}

func TestRetryReturnsFromDeadHostToTunnel(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const retries = 3
		n := newNetwork()
		failDescribeAcls(n, slices.Repeat([]error{kerror.RequestTimedOut.Err()}, retries)...)
		c := newTunnel(t, n)

		for range 2 {
			WantError(t, ErrOf(kapi.Ask(patientContext(t), c.Cluster, describeAllACLs())), nil)
		}
		if got := c.deadDials.Load(); got < 1 || n.dials.Load() != 1 {
			t.Errorf("dialed %d advertised addresses and the tunnel %d times, want some and once", got, n.dials.Load())
		}
	})
}

func TestSecondNameDoesNotEvadeThrottle(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const throttle = 10 * time.Second // enough to try the second name
		n := newNetwork()
		on(n, func(_ int32, _ *kafka.DescribeAclsRequest, resp *kafka.DescribeAclsResponse) error {
			resp.ThrottleTimeMs = int32(throttle.Milliseconds())
			return nil
		})
		c := Must(kapi.Config{Addrs: []string{"memory:0", "alias:0"}, Dial: n.dial}.Connect(t.Context()))
		defer c.Close()
		Must(kapi.Ask(t.Context(), c, describeAllACLs()))
		start := time.Now()

		Must(kapi.Ask(t.Context(), c, describeAllACLs()))

		if waited := time.Since(start); waited < throttle {
			t.Errorf("the call has waited %v, want %v", waited, throttle)
		}
	})
}

func TestAnyBrokerRequestFindsBrokerWithAPI(t *testing.T) {
	n, g := gatedNetwork(t)
	g.Open()
	kapi.Handle(&n.brokers[1], func(*Header, *kafka.DescribeAclsRequest, *kafka.DescribeAclsResponse) error {
		return nil
	})
	c := n.connect(t, 1)
	Must(kapi.Ask(t.Context(), c, &kafka.HeartbeatRequest{GroupId: "g1"}))

	for range 2 {
		WantError(t, ErrOf(kapi.Ask(patientContext(t), c, describeAllACLs())), nil)
	}
}

func TestBrokerWithoutTheAPIGetsItsPlaceBack(t *testing.T) {
	simulate(t, 2, func(t *testing.T, sim *simulation) {
		handleSimulated(sim, 1, func(*simulatedRequest, *kafka.DescribeAclsRequest, *kafka.DescribeAclsResponse) error { return nil })
		c := sim.connectLimited(1, false)
		mustCall(t, c, callEveryBroker)

		WantError(t, ErrOf(kapi.Ask(t.Context(), c, describeAllACLs())), nil)

		mustCall(t, c, callHeartbeat)
	})
}

func TestRetryOfItemsLeavesBrokerThatRejectsThem(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := newNetwork()
		on(n, func(node int32, _ *kafka.DescribeConfigsRequest, _ *kafka.DescribeConfigsResponse) error {
			if node == 0 {
				return kerror.RequestTimedOut.Err()
			}
			return nil
		})
		req := &kafka.DescribeConfigsRequest{Resources: []kafka.DescribeConfigsRequestResource{{ResourceType: 2, ResourceName: "t"}}}

		WantError(t, ErrOf(kapi.Ask(t.Context(), n.connect(t, 0), req)), nil)
	})
}

// Unlike a disconnect, silence suggests that the address itself is dead.
func TestSilentAliasLosesItsPlace(t *testing.T) {
	simulate(t, 2, func(t *testing.T, sim *simulation) {
		c := sim.connect("balancer:0")
		mustCall(t, c, callMetadata)
		sim.update(func() { sim.brokers[1].frozen = true })
		WantError(t, within(time.Minute, c, callMetadata), os.ErrDeadlineExceeded)

		WantError(t, within(time.Second, c, callMetadata), nil)
	})
}

func TestAnyReturnsToBootstrapServerIfAnAddressHasChangedHands(t *testing.T) {
	simulate(t, 2, func(t *testing.T, sim *simulation) {
		c := sim.connect("memory:0")
		mustCall(t, c, callMetadata)
		c.Close()
		sim.update(func() { sim.brokers[0].refusing = true })
		mustCall(t, c, callMetadata) // so broker 1 is preferred
		c.Close()
		sim.update(func() { sim.brokers[0].refusing = false })
		sim.giveAway(1)

		WantError(t, within(time.Minute, c, callAny), nil)
	})
}

func TestAskMovesNoReplicasIfItCannotCountTheBrokers(t *testing.T) {
	n := newNetwork()
	n.onLookup = func() error { return ErrHangUp }
	on(n, func(int32, *kafka.AlterReplicaLogDirsRequest, *kafka.AlterReplicaLogDirsResponse) error { return nil })

	_, err := kapi.Ask(t.Context(), n.connect(t, 0), kafka.NewAlterReplicaLogDirsRequest())

	WantError(t, err, io.EOF)
}

func TestAskDoesNotChooseBetweenTwoBrokersThatMoveReplicas(t *testing.T) {
	simulate(t, 2, func(t *testing.T, sim *simulation) {
		c := sim.connect("memory:0", "memory:1")
		move := kafka.NewAlterReplicaLogDirsRequest()

		WantErrorText(t, ErrOf(kapi.Ask(t.Context(), c, move)), "use Cluster.Broker")
	})
}

func TestAskDoesNotGuessWhichBrokerMovesReplicas(t *testing.T) {
	var moves atomic.Int32
	move := func(*Header, *kafka.AlterReplicaLogDirsRequest, *kafka.AlterReplicaLogDirsResponse) error {
		moves.Add(1)
		return nil
	}

	n := newNetwork()
	kapi.Handle(&n.brokers[0], move)
	c := n.connect(t, 0)
	WantErrorText(t, ErrOf(kapi.Ask(t.Context(), c, kafka.NewAlterReplicaLogDirsRequest())), "use Cluster.Broker")

	var only kapi.Server
	kapi.Handle(&only, move)
	kapi.Handle(&only, func(_ *Header, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		resp.Brokers = []kafka.MetadataResponseBroker{{Host: "127.0.0.1", Port: int32(only.Addr().Port)}}
		return nil
	})

	WantError(t, ErrOf(kapi.Ask(t.Context(), Start(t, &only), kafka.NewAlterReplicaLogDirsRequest())), nil)
	if got := moves.Load(); got != 1 {
		t.Errorf("%d requests were executed, want only that for the single broker", got)
	}
}

func TestReplicasMoveOnOnlyBootstrapServer(t *testing.T) {
	n := newNetwork()
	var moved []int32
	on(n, func(node int32, _ *kafka.AlterReplicaLogDirsRequest, _ *kafka.AlterReplicaLogDirsResponse) error {
		moved = append(moved, node)
		return nil
	})
	c := n.bootstrap(t, "memory:2")
	n.leave(t, c, 2)

	WantError(t, ErrOf(kapi.Ask(t.Context(), c, kafka.NewAlterReplicaLogDirsRequest())), nil)

	c.Close()
	n.down[2].Store(true)
	WantErrorText(t, ErrOf(kapi.Ask(t.Context(), c, kafka.NewAlterReplicaLogDirsRequest())), "connection refused")

	if !slices.Equal(moved, []int32{2}) {
		t.Errorf("the requests went to brokers %v, want only 2", moved)
	}
}

func describeAllACLs() *kafka.DescribeAclsRequest {
	const anything = 1
	return &kafka.DescribeAclsRequest{ResourceTypeFilter: anything, PatternTypeFilter: anything, Operation: anything, PermissionType: anything}
}

// leave makes c prefer another broker than node, by means of a short outage.
func (n *network) leave(t *testing.T, c *kapi.Cluster, node int32) {
	t.Helper()
	Must(c.Metadata(t.Context()))
	c.Close()
	n.down[node].Store(true)
	Must(c.Metadata(t.Context()))
	n.down[node].Store(false)

	if Must(c.Metadata(t.Context())); n.connsTo(node) > 0 {
		t.Fatalf("the cluster has returned to broker %d", node)
	}
}

// Broker 0 is starting again. Its metadata must not replace the known brokers, or bring the next call back to it.
func TestMetadataWithoutBrokersLeadsToAnotherBroker(t *testing.T) {
	simulate(t, 2, func(t *testing.T, sim *simulation) {
		c := sim.connect("memory:0")
		mustCall(t, c, callMetadata)
		sim.update(func() {
			sim.brokers[0].unlisted, sim.brokers[1].unlisted = true, true
			sim.brokers[1].isolated = true // so only it lists brokers
		})
		mustCall(t, c, callMetadata)

		wantCount(t, "brokers", len(Must(c.Metadata(t.Context())).Brokers), 2)
	})
}

func TestAskForMetadataTellsWhichClusterToExpect(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connect("memory:0")
		Must(kapi.Ask(t.Context(), c, kafka.NewMetadataRequest()))
		sim.giveAway(0)
		time.Sleep(time.Second)

		WantError(t, ErrOf(c.Any(t.Context())), nil)

		wantCount(t, "dials, of which the second was turned away", sim.count(keyDial), 3)
	})
}

func TestCallForAnyBrokerLeavesOneThatMissedADeadline(t *testing.T) {
	simulate(t, 2, func(t *testing.T, sim *simulation) {
		c := sim.connect("memory:0")
		mustCall(t, c, callMetadata)
		sim.update(func() { sim.brokers[0].frozen = true })
		WantError(t, within(5*roundTrip, c, callMetadata), context.DeadlineExceeded)

		WantError(t, within(5*roundTrip, c, callMetadata), nil)
	})
}

func TestReplicasMoveOnOnlyBrokerWithTwoAddresses(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		handleSimulated(sim, 0, func(*simulatedRequest, *kafka.AlterReplicaLogDirsRequest, *kafka.AlterReplicaLogDirsResponse) error {
			return nil
		})
		c := sim.connect("memory:0", "balancer:0")

		WantError(t, ErrOf(kapi.Ask(t.Context(), c, kafka.NewAlterReplicaLogDirsRequest())), nil)
	})
}
