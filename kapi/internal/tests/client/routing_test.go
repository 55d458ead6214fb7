package client_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// Ask must find a controller with node ID 0. It must return an error if the cluster has no
// controller or no coordinator.
func TestMissingControllerOrCoordinator(t *testing.T) {
	var s kapi.Server
	controller := int32(0)
	var coordinators []kafka.FindCoordinatorResponseCoordinator
	var refused error
	kapi.Handle(&s, func(_ *kafka.RequestHeader, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		resp.ControllerId = controller
		resp.Brokers = []kafka.MetadataResponseBroker{{NodeId: 0, Host: "127.0.0.1", Port: int32(s.Addr().Port)}}
		return nil
	})
	kapi.Handle(&s, func(_ *Header, _ *kafka.FindCoordinatorRequest, resp *kafka.FindCoordinatorResponse) error {
		resp.Coordinators = coordinators
		return refused
	})
	kapi.Handle(&s, func(*Header, *kafka.CreateTopicsRequest, *kafka.CreateTopicsResponse) error { return nil })
	kapi.Handle(&s, func(*kafka.RequestHeader, *kafka.HeartbeatRequest, *kafka.HeartbeatResponse) error { return nil })
	kapi.Handle(&s, func(*kafka.RequestHeader, *kafka.EndTxnRequest, *kafka.EndTxnResponse) error { return nil })

	c := Start(t, &s)
	c.Patience = -1
	if _, err := kapi.Ask(t.Context(), c, create); err != nil {
		t.Errorf("controller 0: %v", err)
	}

	second, err := kapi.Connect(t.Context(), s.Addr().String(), "test")
	if err != nil {
		t.Fatal(err)
	}
	defer second.Close()
	second.Patience, controller = -1, -1
	if _, err := kapi.Ask(t.Context(), second, create); !errors.Is(err, kerror.NotController.Err()) {
		t.Errorf("no controller: got error %v, want NOT_CONTROLLER", err)
	}

	heartbeat, endTxn := &kafka.HeartbeatRequest{GroupId: "g"}, &kafka.EndTxnRequest{TransactionalId: "g"}
	check := func(name, want string) {
		t.Helper()
		_, groupErr := kapi.Ask(t.Context(), c, heartbeat)
		_, txnErr := kapi.Ask(t.Context(), c, endTxn)
		for _, err := range []error{groupErr, txnErr} {
			if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
				t.Errorf("%s: got error %v, want %q", name, err, want)
			}
		}
	}

	check("no coordinator in the response", "no coordinator for g")

	refused = kerror.GroupAuthorizationFailed.Err()
	coordinators = []kafka.FindCoordinatorResponseCoordinator{{Key: "g"}}
	check("refused", "GROUP_AUTHORIZATION_FAILED")

	refused = nil
	coordinators = []kafka.FindCoordinatorResponseCoordinator{{Key: "g", Host: "127.0.0.1", Port: int32(s.Addr().Port)}}
	check("found", "")
}

// If Ask sends a part of a request, it must keep all fields besides the list.
func TestPartsKeepFields(t *testing.T) {
	var s kapi.Server
	describeSelf(&s)
	requests := 0
	kapi.Handle(&s, func(_ *Header, req *kafka.CreateTopicsRequest, resp *kafka.CreateTopicsResponse) error {
		requests++
		if !req.ValidateOnly || req.TimeoutMs != 1234 {
			t.Errorf("request %d: got %+v, want ValidateOnly and TimeoutMs 1234", requests, req)
		}
		if requests == 1 {
			resp.Topics[1].ErrorCode = kerror.ThrottlingQuotaExceeded
		}
		return nil
	})

	req := &kafka.CreateTopicsRequest{
		Topics:       []kafka.CreateTopicsRequestCreatableTopic{{Name: "a"}, {Name: "b"}},
		TimeoutMs:    1234,
		ValidateOnly: true,
	}
	if _, err := kapi.Ask(t.Context(), Start(t, &s), req); err != nil || requests != 2 {
		t.Errorf("got error %v after %d requests, want the second topic to be repeated", err, requests)
	}
}

// A coordinator must be looked up once.
func TestCoordinatorIsKnown(t *testing.T) {
	var s kapi.Server
	openConns := CountConns(&s)
	describeSelf(&s)
	lookUps := 0
	kapi.Handle(&s, func(_ *Header, _ *kafka.FindCoordinatorRequest, resp *kafka.FindCoordinatorResponse) error {
		lookUps++
		for i := range resp.Coordinators {
			resp.Coordinators[i].Host, resp.Coordinators[i].Port = "127.0.0.1", int32(s.Addr().Port)
		}
		return nil
	})
	kapi.Handle(&s, func(*kafka.RequestHeader, *kafka.HeartbeatRequest, *kafka.HeartbeatResponse) error { return nil })
	kapi.Handle(&s, func(*kafka.RequestHeader, *kafka.DescribeGroupsRequest, *kafka.DescribeGroupsResponse) error {
		return nil
	})
	c := Start(t, &s)

	for _, test := range []struct {
		group string
		want  int
	}{{"g", 1}, {"g", 1}, {"h", 2}, {"g", 2}} {
		_, err := kapi.Ask(t.Context(), c, &kafka.HeartbeatRequest{GroupId: test.group})
		if err != nil || lookUps != test.want {
			t.Errorf("group %q: error %v after %d lookups, want %d", test.group, err, lookUps, test.want)
		}
	}

	// The lists also use the same connection.
	for range 3 {
		_, err := kapi.Ask(t.Context(), c, &kafka.DescribeGroupsRequest{Groups: []string{"g", "h"}})
		if err != nil || lookUps != 2 || openConns() > 2 {
			t.Errorf("two groups: error %v after %d lookups, on %d connections", err, lookUps, openConns())
		}
	}
}

// Requests for the configuration or the loggers of a broker must go to this broker.
func TestConfigsOfBroker(t *testing.T) {
	var first, tenth kapi.Server
	for _, s := range []*kapi.Server{&first, &tenth} {
		kapi.Handle(s, func(_ *kafka.RequestHeader, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
			resp.Brokers = []kafka.MetadataResponseBroker{
				{NodeId: 1, Host: "127.0.0.1", Port: int32(first.Addr().Port)},
				{NodeId: 10, Host: "127.0.0.1", Port: int32(tenth.Addr().Port)},
			}
			return nil
		})

		answer := func() error {
			if s != &tenth {
				return kerror.InvalidRequest.Err()
			}
			return nil
		}
		kapi.Handle(s, func(*kafka.RequestHeader, *kafka.DescribeConfigsRequest, *kafka.DescribeConfigsResponse) error {
			return answer()
		})
		kapi.Handle(s, func(*kafka.RequestHeader, *kafka.AlterConfigsRequest, *kafka.AlterConfigsResponse) error {
			return answer()
		})
		kapi.Handle(s,
			func(*Header, *kafka.IncrementalAlterConfigsRequest, *kafka.IncrementalAlterConfigsResponse) error {
				return answer()
			})
	}

	Launch(t, &tenth)
	c := Start(t, &first)
	c.Patience = -1

	for _, kind := range []kenum.ConfigResourceType{
		kenum.ConfigResourceTypeBroker,
		kenum.ConfigResourceTypeBrokerLogger,
	} {
		for name, want := range map[string]string{
			"10":  "",
			"11":  "no broker with node ID 11",
			"ten": `invalid broker "ten"`,
		} {
			_, describeErr := kapi.Ask(t.Context(), c, &kafka.DescribeConfigsRequest{
				Resources: []kafka.DescribeConfigsRequestResource{{ResourceType: int8(kind), ResourceName: name}},
			})
			_, alterErr := kapi.Ask(t.Context(), c, &kafka.AlterConfigsRequest{
				Resources: []kafka.AlterConfigsRequestResource{{ResourceType: int8(kind), ResourceName: name}},
			})
			_, changeErr := kapi.Ask(t.Context(), c, &kafka.IncrementalAlterConfigsRequest{
				Resources: []kafka.IncrementalAlterConfigsRequestAlterConfigsResource{
					{ResourceType: int8(kind), ResourceName: name},
				},
			})

			for _, err := range []error{describeErr, alterErr, changeErr} {
				if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
					t.Errorf("%v %s: got error %v, want %q", kind, name, err, want)
				}
			}
		}
	}
}

// Ask must return the error if the controller or the coordinator cannot be looked up.
func TestFailedLookUp(t *testing.T) {
	var s kapi.Server
	kapi.Handle(&s, func(*Header, *kafka.CreateTopicsRequest, *kafka.CreateTopicsResponse) error { return nil })
	kapi.Handle(&s, func(*kafka.RequestHeader, *kafka.HeartbeatRequest, *kafka.HeartbeatResponse) error { return nil })
	c := Start(t, &s)

	if _, err := kapi.Ask(t.Context(), c, create); !errors.Is(err, kwire.ErrUnsupportedVersion) {
		t.Errorf("without Metadata: got error %v, want ErrUnsupportedVersion", err)
	}
	_, err := kapi.Ask(t.Context(), c, &kafka.HeartbeatRequest{GroupId: "g"})
	if !errors.Is(err, kwire.ErrUnsupportedVersion) {
		t.Errorf("without FindCoordinator: got error %v, want ErrUnsupportedVersion", err)
	}
}

// Old consumers commit offsets for the group "", and ListGroups returns it.
func TestEmptyGroupIDHasCoordinator(t *testing.T) {
	n := newNetwork()
	on(n, func(_ int32, _ *kafka.FindCoordinatorRequest, resp *kafka.FindCoordinatorResponse) error {
		resp.Coordinators[0].Host, resp.Coordinators[0].Port = "memory", 2
		return nil
	})
	kapi.Handle(&n.brokers[2], func(*Header, *kafka.DeleteGroupsRequest, *kafka.DeleteGroupsResponse) error {
		return nil
	})
	kapi.Handle(&n.brokers[2], func(*Header, *kafka.OffsetCommitRequest, *kafka.OffsetCommitResponse) error {
		return nil
	})
	c := n.connect(t, 0)

	WantError(t, ErrOf(kapi.Ask(t.Context(), c, &kafka.DeleteGroupsRequest{GroupsNames: []string{""}})), nil)
	WantError(t, ErrOf(kapi.Ask(t.Context(), c, kafka.NewOffsetCommitRequest())), nil)

	var s kapi.Server // without FindCoordinator
	kapi.Handle(&s, func(*Header, *kafka.OffsetCommitRequest, *kafka.OffsetCommitResponse) error { return nil })
	WantError(t, ErrOf(kapi.Ask(t.Context(), Start(t, &s), kafka.NewOffsetCommitRequest())), nil)
}

func TestGroupAndTransactionWithSameIDHaveOwnCoordinators(t *testing.T) {
	n := newNetwork()
	on(n, func(_ int32, req *kafka.FindCoordinatorRequest, resp *kafka.FindCoordinatorResponse) error {
		resp.Coordinators[0].Host = "memory"
		resp.Coordinators[0].Port = 1 + int32(req.KeyType) // 0 is a group, 1 a transaction
		return nil
	})

	var nodes []int32
	record := func(node int32) error {
		nodes = append(nodes, node)
		return nil
	}
	on(n, func(node int32, _ *kafka.HeartbeatRequest, _ *kafka.HeartbeatResponse) error { return record(node) })
	on(n, func(node int32, _ *kafka.AddPartitionsToTxnRequest, _ *kafka.AddPartitionsToTxnResponse) error {
		return record(node)
	})
	c := n.connect(t, 0)

	Must(kapi.Ask(t.Context(), c, &kafka.HeartbeatRequest{GroupId: "app"}))
	Must(kapi.Ask(t.Context(), c, &kafka.AddPartitionsToTxnRequest{V3AndBelowTransactionalId: "app"}))
	Must(kapi.Ask(t.Context(), c, &kafka.AddPartitionsToTxnRequest{
		Transactions: []kafka.AddPartitionsToTxnRequestTransaction{{TransactionalId: "app"}},
	}))

	if want := []int32{1, 2, 2}; !slices.Equal(nodes, want) {
		t.Errorf("the requests went to brokers %v, want %v", nodes, want)
	}
}

func TestEmptyGroupListNeedsNoCoordinator(t *testing.T) {
	n := newNetwork()
	n.onLookup = func() error { return kerror.GroupAuthorizationFailed.Err() }
	on(n, func(int32, *kafka.DescribeGroupsRequest, *kafka.DescribeGroupsResponse) error { return nil })
	WantError(t, ErrOf(kapi.Ask(t.Context(), n.connect(t, 0), &kafka.DescribeGroupsRequest{})), nil)
}

func TestBrokerResourceNameIsAnInt32(t *testing.T) {
	c := newNetwork().connect(t, 0)
	WantErrorText(t, ErrOf(kapi.Ask(t.Context(), c, changeConfigs("2147483647"))), "no broker with node ID 2147483647")
	WantErrorText(t, ErrOf(kapi.Ask(t.Context(), c, changeConfigs("2147483648"))), "invalid broker")
}

// A renamedRequest has the field names that OffsetForLeaderEpoch had until Kafka 2.7.
type renamedRequest struct {
	kwire.Message
	Topics []renamedTopic
}

func (r *renamedRequest) NewResponse() kwire.Message { return responseTo(r) }

type renamedTopic struct {
	Name       string
	Partitions []struct{ PartitionIndex int32 }
}

func TestRenamedItemFieldsAreAnError(t *testing.T) {
	req := &renamedRequest{
		kafka.NewOffsetForLeaderEpochRequest(),
		[]renamedTopic{{"t", []struct{ PartitionIndex int32 }{{1}}}},
	}
	c := newNetwork().connect(t, 0)
	for range 2 {
		_, err := kapi.Ask(t.Context(), c, req)
		WantErrorText(t, err, "it has no field Topics.Topic")
	}
}
