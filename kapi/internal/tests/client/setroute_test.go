package client_test

import (
	"context"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// These requests have other names than Kafka's, so Ask does not know them.
type (
	laterGroup        struct{ kafka.HeartbeatRequest }
	laterGroups       struct{ kafka.OffsetFetchRequest }
	laterTransactions struct {
		kafka.DescribeTransactionsRequest
	}
	laterNoEntity struct {
		kafka.ReadShareGroupStateRequest
	}
)

func (r *laterGroup) Info() kwire.Info        { return laterInfo(&r.HeartbeatRequest) }
func (r *laterGroups) Info() kwire.Info       { return laterInfo(&r.OffsetFetchRequest) }
func (r *laterTransactions) Info() kwire.Info { return laterInfo(&r.DescribeTransactionsRequest) }
func (r *laterNoEntity) Info() kwire.Info     { return laterInfo(&r.ReadShareGroupStateRequest) }

func laterInfo(m kwire.Message) kwire.Info {
	info := m.Info()
	info.Name = "LaterRequest"
	return info
}

func newLaterGroup(id string) *laterGroup { return &laterGroup{kafka.HeartbeatRequest{GroupId: id}} }

func newLaterGroups(ids ...string) *laterGroups {
	req := new(laterGroups)
	for _, id := range ids {
		kwire.Add(&req.Groups).GroupId = id
	}
	return req
}

// askAs also takes the requests above, which have the responses of those that they embed.
func askAs(ctx context.Context, c *kapi.Cluster, req kwire.Message) (kwire.Message, error) {
	switch req := req.(type) {
	case *laterGroup:
		return kapi.Ask(ctx, c, req)
	case *laterGroups:
		return kapi.Ask(ctx, c, req)
	case *laterTransactions:
		return kapi.Ask(ctx, c, req)
	case *laterNoEntity:
		return kapi.Ask(ctx, c, req)
	}
	return AskAny(ctx, c, req)
}

func TestSetRoute(t *testing.T) {
	transactions, noEntity := new(laterTransactions), new(laterNoEntity)
	transactions.TransactionalIds, noEntity.GroupId = []string{"t1"}, "g1"

	// Broker 0 is the first bootstrap server, 1 the controller, and 2 coordinates g1 and t1.
	for _, test := range []struct {
		name    string
		req     kwire.Message
		target  kapi.Target
		want    []int32
		wantErr string
	}{
		{"group", newLaterGroup("g1"), kapi.GroupCoordinator, []int32{2}, ""},
		{"group in a list", newLaterGroups("g1"), kapi.GroupCoordinator, []int32{2}, ""},
		{"same group twice", newLaterGroups("g1", "g1"), kapi.GroupCoordinator, []int32{2}, ""},
		{"group without an entity", noEntity, kapi.GroupCoordinator, []int32{2}, ""},
		{"transaction", transactions, kapi.TransactionCoordinator, []int32{2}, ""},
		{"controller", newLaterGroup("g1"), kapi.Controller, []int32{1}, ""},
		{"any broker", newLaterGroup("g1"), kapi.AnyBroker, []int32{0}, ""},
		{"known API", &kafka.HeartbeatRequest{GroupId: "g1"}, kapi.Controller, []int32{2}, ""},

		{"two groups", newLaterGroups("g1", "g2"), kapi.GroupCoordinator, nil, "send a request for each"},
		{"no group", newLaterGroups(), kapi.GroupCoordinator, nil, "set GroupId"},
		{"wrong coordinator", newLaterGroup("g1"), kapi.TransactionCoordinator, nil, "set TransactionalId"},
		{"leader", newLaterGroup("g1"), kapi.PartitionLeader, nil, "use Cluster.Broker"},
		{"particular broker", newLaterGroup("g1"), kapi.ParticularBroker, nil, "use AskAll"},
	} {
		t.Run(test.name, func(t *testing.T) {
			n, key := newNetwork(), kafka.Key(test.req.Info().APIKey)
			n.shift.Store(1)
			var got []int32
			for node := range int32(len(n.brokers)) {
				HandleAny(&n.brokers[node], Must(kafka.NewRequest(key)),
					func(_ *Header, _, _ kwire.Message) error {
						got = append(got, node)
						return nil
					})
			}
			c := n.connect(t, 0)

			c.SetRoute(test.req, test.target)
			_, err := askAs(t.Context(), c, test.req)

			if test.wantErr == "" {
				WantError(t, err, nil)
			} else {
				WantErrorText(t, err, test.wantErr)
			}
			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Errorf("brokers that got the request (-want +got):\n%s", diff)
			}
		})
	}
}

func TestSetRouteSparesAnotherAPIWithTheKey(t *testing.T) {
	n := newNetwork()
	var got atomic.Int32
	on(n, func(node int32, _ *kafka.HeartbeatRequest, _ *kafka.HeartbeatResponse) error {
		got.Store(node)
		return nil
	})
	c := n.connect(t, 0)
	c.SetRoute(new(laterGroup), kapi.GroupCoordinator)

	c.SetRoute(new(kafka.HeartbeatRequest), kapi.Controller)
	_, err := kapi.Ask(t.Context(), c, newLaterGroup("g1"))

	if want := n.coordinator("g1"); err != nil || got.Load() != want {
		t.Errorf("broker %d got the request, with error %v; want broker %d", got.Load(), err, want)
	}
}

func TestLatestRouteOutlastsClose(t *testing.T) {
	n := newNetwork()
	n.shift.Store(1) // the coordinator is neither the controller nor the first bootstrap server
	var got atomic.Int32
	on(n, func(node int32, _ *kafka.HeartbeatRequest, _ *kafka.HeartbeatResponse) error {
		got.Store(node)
		return nil
	})
	c := n.connect(t, 0)
	c.SetRoute(new(laterGroup), kapi.Controller)
	c.SetRoute(new(laterGroup), kapi.GroupCoordinator)

	c.Close()
	_, err := kapi.Ask(t.Context(), c, newLaterGroup("g1"))

	if want := n.coordinator("g1"); err != nil || got.Load() != want {
		t.Errorf("broker %d got the request, with error %v; want broker %d", got.Load(), err, want)
	}
}

func TestSetRouteFollowsTheCoordinatorAndAppliesOnce(t *testing.T) {
	for name, result := range map[string]error{
		"success":         nil,
		"timeout":         kerror.RequestTimedOut.Err(),
		"lost connection": ErrHangUp,
	} {
		t.Run(name, func(t *testing.T) {
			n := newNetwork()
			var applied atomic.Int32
			on(n, func(node int32, req *kafka.HeartbeatRequest, _ *kafka.HeartbeatResponse) error {
				n.shift.Store(1) // the group moves after the first lookup
				if node != n.coordinator(req.GroupId) {
					return kerror.NotCoordinator.Err()
				}
				applied.Add(1)
				return result
			})
			c := n.connect(t, 0)
			c.SetRoute(new(laterGroup), kapi.GroupCoordinator)

			_, err := kapi.Ask(t.Context(), c, newLaterGroup("g1"))

			if applied.Load() != 1 || (err == nil) != (result == nil) {
				t.Errorf("applied %d times with error %v, want once with %v", applied.Load(), err, result)
			}
		})
	}
}

// The code is only in the result of the group, so Ask does not resend the request.
func TestNextCallFollowsTheCoordinatorAfterAFailedItem(t *testing.T) {
	n := newNetwork()
	on(n, func(node int32, req *kafka.OffsetFetchRequest, resp *kafka.OffsetFetchResponse) error {
		n.shift.Store(1) // the group moves after the first lookup
		if node != n.coordinator(req.Groups[0].GroupId) {
			resp.Groups[0].ErrorCode = kerror.NotCoordinator
		}
		return nil
	})
	c := n.connect(t, 0)
	c.SetRoute(new(laterGroups), kapi.GroupCoordinator)

	_, first := kapi.Ask(t.Context(), c, newLaterGroups("g1"))
	_, second := kapi.Ask(t.Context(), c, newLaterGroups("g1"))

	WantError(t, first, kerror.NotCoordinator.Err())
	WantError(t, second, nil)
}

// The server may have a private protocol, so Ask must send it nothing but the request.
func TestAskDoesNotGuessARoute(t *testing.T) {
	n := newNetwork()
	var attempts atomic.Int32
	on(n, func(int32, *kafka.HeartbeatRequest, *kafka.HeartbeatResponse) error {
		if loading := attempts.Add(1) < 3; loading {
			return kerror.NotCoordinator.Err()
		}
		return nil
	})

	_, err := kapi.Ask(t.Context(), n.connect(t, 0), newLaterGroup("g1"))

	if err != nil || n.lookups.Load() != 0 {
		t.Errorf("got error %v and %d lookups, want neither", err, n.lookups.Load())
	}
}

func TestErrorWithoutRouteNamesTheRemedy(t *testing.T) {
	for code, remedy := range map[kerror.Code]string{
		kerror.NotCoordinator:      "use Cluster.SetRoute",
		kerror.NotController:       "use Cluster.SetRoute",
		kerror.NotLeaderOrFollower: "use Cluster.Broker",
	} {
		t.Run(code.String(), func(t *testing.T) {
			n := newNetwork()
			on(n, func(int32, *kafka.HeartbeatRequest, *kafka.HeartbeatResponse) error { return code.Err() })
			c := n.connect(t, 0)
			c.Patience = -1

			resp, err := kapi.Ask(t.Context(), c, newLaterGroup("g1"))

			WantError(t, err, code.Err())
			WantErrorText(t, err, remedy)
			if resp == nil {
				t.Error("got no response")
			}
		})
	}
}
