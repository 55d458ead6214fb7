package kapi_test

import (
	"context"
	"net"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kapi/internal/pruned/someapis"
	"github.com/kgen-go/kgen/kerror"
)

// bootstrap connects to n through a single address.
func (n *network) bootstrap(t *testing.T, addr string) *kapi.Cluster {
	c := must(kapi.Config{Addrs: []string{addr}, Dial: n.dial}.Connect(t.Context()))
	t.Cleanup(func() { c.Close() })
	return c
}

// patientContext returns a context for a call that must not wait out longThrottleMs.
func patientContext(t *testing.T) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), hangTimeout)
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
		"Cluster.Metadata": func(ctx context.Context, c *kapi.Cluster) error { return errOf(c.Metadata(ctx)) },
		"Ask for Metadata": func(ctx context.Context, c *kapi.Cluster) error {
			return errOf(kapi.Ask(ctx, c, kafka.NewMetadataRequest()))
		},
		"Ask with another package": func(ctx context.Context, c *kapi.Cluster) error {
			return errOf(kapi.Ask(ctx, c, someapis.NewMetadataRequest()))
		},
		"a coordinator lookup": func(ctx context.Context, c *kapi.Cluster) error {
			return errOf(kapi.Ask(ctx, c, &kafka.HeartbeatRequest{GroupId: "g1"}))
		},
	} {
		t.Run(name, func(t *testing.T) {
			n, g := gatedNetwork(t)
			g.open()
			c := n.bootstrap(t, "memory:0")
			wantError(t, use(t.Context(), c), nil)
			n.down[0].Store(true)
			c.Close()
			wantError(t, errOf(kapi.Ask(t.Context(), c, &kafka.HeartbeatRequest{GroupId: "g2"})), nil)
		})
	}
}

// Brokers 0 and 1 are reachable, but only broker 2 knows the current state.
func TestRetriesLeaveOutdatedBrokers(t *testing.T) {
	for name, outdated := range map[string]func(*kafka.FindCoordinatorResponseCoordinator){
		"no coordinator":  func(c *kafka.FindCoordinatorResponseCoordinator) { c.ErrorCode = kerror.CoordinatorNotAvailable },
		"old coordinator": func(c *kafka.FindCoordinatorResponseCoordinator) { c.Port = 0 },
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
			wantError(t, errOf(kapi.Ask(t.Context(), n.connect(t, 0), heartbeat)), nil)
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
	wantError(t, errOf(kapi.Ask(t.Context(), n.bootstrap(t, "memory:0"), create)), nil)
}

// Dialing a dead host can take as long as Timeout.
func TestRetriesDoNotReturnToFailedBroker(t *testing.T) {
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
	c := must(config.Connect(t.Context()))
	defer c.Close()
	wantError(t, errOf(kapi.Ask(t.Context(), c, &kafka.HeartbeatRequest{GroupId: "g1"})), nil)
	if got := deadDials.Load(); got != 1 {
		t.Errorf("dialed the dead broker %d times, want 1", got)
	}
}

func TestThrottledBrokerDoesNotDelayLookups(t *testing.T) {
	n := newNetwork()
	throttleGroup(n, "g0")
	c := n.connect(t, 0)
	must(kapi.Ask(t.Context(), c, heartbeat))
	wantError(t, errOf(kapi.Ask(patientContext(t), c, &kafka.HeartbeatRequest{GroupId: "g1"})), nil)
	wantError(t, errOf(kapi.Ask(shortContext(t), c, heartbeat)), context.DeadlineExceeded)
}

func TestBusyBrokerDoesNotDelayLookups(t *testing.T) {
	n, g := gatedNetwork(t)
	on(n, func(int32, *kafka.LeaveGroupRequest, *kafka.LeaveGroupResponse) error { return nil })
	c := n.connect(t, 1)
	c.Timeout = time.Hour
	wait := background(t, 1, func(int) { wantError(t, errOf(kapi.Ask(t.Context(), c, heartbeat)), nil) })
	g.await(t, 1)
	wantError(t, errOf(kapi.Ask(patientContext(t), c, &kafka.LeaveGroupRequest{GroupId: "g1"})), nil)
	g.open()
	wait()
}

func TestBootstrapAliasSharesLimitAndThrottle(t *testing.T) {
	n := newNetwork()
	throttleGroup(n, "g0")
	var servedBy []int32
	on(n, func(node int32, _ *kafka.DescribeAclsRequest, _ *kafka.DescribeAclsResponse) error {
		servedBy = append(servedBy, node)
		return nil
	})
	c := n.bootstrap(t, "alias:0")
	must(c.Metadata(t.Context()))
	must(kapi.Ask(t.Context(), c, heartbeat))
	must(kapi.Ask(patientContext(t), c, kafka.NewDescribeAclsRequest()))
	if slices.Contains(servedBy, 0) {
		t.Error("broker 0 got a request while it throttled the client")
	}
	if open, _ := n.conns(); open != 1 {
		t.Errorf("%d connections to one broker, want 1", open)
	}
}

// Through a tunnel, the advertised addresses are unreachable.
func TestBootstrapAliasStaysInUse(t *testing.T) {
	n := newNetwork()
	c := n.bootstrap(t, "tunnel:0")
	for range 3 {
		must(c.Metadata(t.Context()))
	}
	if got := n.dials.Load(); got != 1 {
		t.Errorf("dialed %d times, want 1", got)
	}
}

func TestAnyBrokerRequestFindsBrokerWithAPI(t *testing.T) {
	n, g := gatedNetwork(t)
	g.open()
	kapi.Handle(&n.brokers[1], func(*header, *kafka.DescribeAclsRequest, *kafka.DescribeAclsResponse) error { return nil })
	c := n.connect(t, 1)
	must(kapi.Ask(t.Context(), c, &kafka.HeartbeatRequest{GroupId: "g1"}))
	for range 2 {
		wantError(t, errOf(kapi.Ask(patientContext(t), c, kafka.NewDescribeAclsRequest())), nil)
	}
}

func TestAskDoesNotGuessWhichBrokerMovesReplicas(t *testing.T) {
	var moves atomic.Int32
	move := func(*header, *kafka.AlterReplicaLogDirsRequest, *kafka.AlterReplicaLogDirsResponse) error {
		moves.Add(1)
		return nil
	}
	n := newNetwork()
	kapi.Handle(&n.brokers[0], move)
	c := n.connect(t, 0)
	wantErrorText(t, errOf(kapi.Ask(t.Context(), c, kafka.NewAlterReplicaLogDirsRequest())), "use Cluster.Broker")

	var only kapi.Server
	kapi.Handle(&only, move)
	kapi.Handle(&only, func(_ *header, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		resp.Brokers = []kafka.MetadataResponseBroker{{Host: "127.0.0.1", Port: int32(only.Addr().Port)}}
		return nil
	})
	wantError(t, errOf(kapi.Ask(t.Context(), start(t, &only), kafka.NewAlterReplicaLogDirsRequest())), nil)
	if got := moves.Load(); got != 1 {
		t.Errorf("%d requests were executed, want only that for the single broker", got)
	}
}
