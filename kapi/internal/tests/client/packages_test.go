package client_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/clientside"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/private"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/serverside"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/someversions"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

func TestPackages(t *testing.T) {
	WithPrunedPackages(t, map[string]func(*testing.T){
		"RepeatTopicIDs":     TestRepeatTopicIDs,
		"ErrWithMessage":     TestErrWithMessage,
		"Throttled":          TestThrottled,
		"TimeoutOfJoinGroup": TestTimeoutOfJoinGroup,
	})
}

func TestOldServers(t *testing.T) {
	WithOldServers(t, map[string]func(*testing.T){
		"AskRoutes":           TestAskRoutes,
		"ChangedAPIs":         TestChangedAPIs,
		"Partition":           TestPartition,
		"SplitByCoordinator":  TestSplitByCoordinator,
		"RepeatRefusedTopics": TestRepeatRefusedTopics,
		"BrokerConfigs":       TestBrokerConfigs,
		"AskAll":              TestAskAll,
	})
}

// Some APIs have other fields in old versions. Clients and servers always use the new
// ones.
func TestChangedAPIs(t *testing.T) {
	var s kapi.Server
	Handle(&s, func(_ *Header, req *kafka.FindCoordinatorRequest, resp *kafka.FindCoordinatorResponse) error {
		c := &resp.Coordinators[0]
		c.NodeId, c.Host, c.Port = 7, req.CoordinatorKeys[0], 9092
		return nil
	})
	Handle(&s, func(_ *kafka.RequestHeader, req *kafka.OffsetFetchRequest, resp *kafka.OffsetFetchResponse) error {
		if req.Groups[0].GroupId == "g" {
			resp.Groups[0].Topics[0].Partitions[0].CommittedOffset = 42
		}
		return nil
	})
	Handle(&s, func(_ *kafka.RequestHeader, req *kafka.DeleteTopicsRequest, resp *kafka.DeleteTopicsResponse) error {
		if req.Topics[1].Name.Value == "b" {
			resp.Responses[1].ErrorCode = kerror.TopicDeletionDisabled
		}
		return nil
	})
	Handle(&s, func(_ *kafka.RequestHeader, req *kafka.LeaveGroupRequest, resp *kafka.LeaveGroupResponse) error {
		if req.Members[0].MemberId == "m" {
			resp.ErrorCode = kerror.UnknownMemberId
		}
		return nil
	})
	conn := Serve(t, &s)

	found, err := Call(conn, &kafka.FindCoordinatorRequest{CoordinatorKeys: []string{"g"}})
	if err != nil || found.Coordinators[0].NodeId != 7 ||
		found.Coordinators[0].Host != "g" || found.Coordinators[0].Port != 9092 {
		t.Errorf("FindCoordinator: got %+v, %v", found, err)
	}

	group := *kafka.NewOffsetFetchRequestGroup()
	group.GroupId = "g"
	group.Topics = []kafka.OffsetFetchRequestTopics{{Name: "t", TopicId: kwire.UUID{1}, PartitionIndexes: []int32{3}}}
	fetch := kafka.NewOffsetFetchRequest()
	fetch.Groups = []kafka.OffsetFetchRequestGroup{group}
	offsets, err := Call(conn, fetch)
	if err != nil {
		t.Errorf("OffsetFetch: %v", err)
	} else if p := offsets.Groups[0].Topics[0].Partitions[0]; p.PartitionIndex != 3 || p.CommittedOffset != 42 {
		t.Errorf("OffsetFetch: got %+v, want offset 42 of partition 3", p)
	}

	deleted, err := Do(conn, &kafka.DeleteTopicsRequest{Topics: []kafka.DeleteTopicsRequestDeleteTopicState{
		{Name: kwire.StringOf("a")},
		{Name: kwire.StringOf("b")},
	}})
	if err != nil || deleted.Responses[0].ErrorCode != kerror.None ||
		deleted.Responses[1].Name.Value != "b" || deleted.Responses[1].ErrorCode != kerror.TopicDeletionDisabled {
		t.Errorf("DeleteTopics: got %+v, %v", deleted, err)
	}

	left, err := Do(conn, &kafka.LeaveGroupRequest{
		GroupId: "g",
		Members: []kafka.LeaveGroupRequestMemberIdentity{{MemberId: "m"}},
	})
	if err != nil || left.ErrorCode != kerror.UnknownMemberId {
		t.Errorf("LeaveGroup: got %+v, %v", left, err)
	}
}

// A package may have only the old or only the new fields.
func TestPackageWithSomeVersions(t *testing.T) {
	var s kapi.Server
	kapi.Handle(&s,
		func(_ *Header, req *someversions.OffsetFetchRequest, resp *someversions.OffsetFetchResponse) error {
			resp.Topics[0].Partitions[0].CommittedOffset = 42
			return nil
		})

	group := *kafka.NewOffsetFetchRequestGroup()
	group.Topics = []kafka.OffsetFetchRequestTopics{{Name: "t", PartitionIndexes: []int32{3}}}
	req := kafka.NewOffsetFetchRequest()
	req.Groups = []kafka.OffsetFetchRequestGroup{group}

	resp, err := kapi.Do(Serve(t, &s), req)
	if err != nil || resp.Groups[0].Topics[0].Partitions[0].CommittedOffset != 42 {
		t.Errorf("got %+v, %v, want offset 42", resp, err)
	}

	find := &someversions.FindCoordinatorRequest{CoordinatorKeys: []string{"g"}}
	if _, err := kapi.OldForm(find, 3).Encode(nil, 3); !errors.Is(err, kwire.ErrUnsupportedVersion) {
		t.Errorf("FindCoordinator v3: got error %v, want ErrUnsupportedVersion", err)
	}
}

// If a package does not have the code for a task, the error must say so.
func TestWrongSide(t *testing.T) {
	var s kapi.Server
	kapi.Handle(&s, func(*kafka.RequestHeader, *kafka.FindCoordinatorRequest, *kafka.FindCoordinatorResponse) error {
		return nil
	})
	conn := Serve(t, &s)

	if _, err := kapi.Do(conn, serverside.NewFindCoordinatorRequest()); !errors.Is(err, kwire.ErrOtherSide) {
		t.Errorf("client with a package for servers: got error %v, want ErrOtherSide", err)
	}

	defer func() {
		if r := fmt.Sprint(recover()); !strings.Contains(r, "-side client") {
			t.Errorf("server with a package for clients: Handle panicked with %q, want it to name -side client", r)
		}
	}()
	kapi.Handle(&s, func(*Header, *clientside.FindCoordinatorRequest, *clientside.FindCoordinatorResponse) error {
		return nil
	})
}

func TestHandlerErrorReachesClientOfPrivateProtocol(t *testing.T) {
	n, want := newNetwork(), kerror.PolicyViolation.Err()
	on(n, func(int32, *private.LocateRequest, *private.LocateResponse) error { return want })
	WantError(t, ErrOf(kapi.Ask(t.Context(), n.connect(t, 0), new(private.LocateRequest))), want)
}

func TestHandlerErrorReachesEveryVersionOfLegacyOnlyPackage(t *testing.T) {
	n, want := newNetwork(), kerror.GroupAuthorizationFailed.Err()
	on(n, func(int32, *someversions.OffsetFetchRequest, *someversions.OffsetFetchResponse) error { return want })
	c := n.connect(t, 0)
	req := &kafka.OffsetFetchRequest{Groups: []kafka.OffsetFetchRequestGroup{
		{GroupId: "g0", Topics: []kafka.OffsetFetchRequestTopics{{Name: "t", PartitionIndexes: []int32{3}}}},
	}}

	for version := int16(1); version <= 7; version++ {
		c.Limits = kapi.Versions{kafka.KeyOffsetFetch: {Highest: version}}
		WantError(t, ErrOf(kapi.Ask(t.Context(), c, req)), want)
	}
}
