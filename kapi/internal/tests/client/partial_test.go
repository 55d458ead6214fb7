package client_test

import (
	"errors"
	"io"
	"sync/atomic"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/topicids"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// These tests check that no call returns part of its result as if it were the whole.

// wantOnlyCode checks that errors.Is and errors.As find want in err, and not hidden.
func wantOnlyCode(t *testing.T, err error, want, hidden kerror.Code) {
	t.Helper()
	var found *kerror.Error
	if !errors.As(err, &found) || found.Code != want || errors.Is(err, hidden.Err()) {
		t.Errorf("got error %v, want one that matches %s and not %s", err, want, hidden)
	}
}

func TestIgnoredCodeHidesNoFailure(t *testing.T) {
	for _, test := range []struct{ mild, grave kerror.Code }{
		{kerror.TopicAlreadyExists, kerror.InvalidReplicationFactor},
		{kerror.OperationNotAttempted, kerror.TopicAuthorizationFailed},
		{kerror.OperationNotAttempted, kerror.UnknownTopicOrPartition},
		{kerror.UnknownTopicOrPartition, kerror.UnknownMemberId},
		{kerror.GroupIdNotFound, kerror.NonEmptyGroup},
	} {
		for _, codes := range [][]kerror.Code{{test.mild, test.grave}, {test.grave, test.mild}} {
			resp := kafka.NewCreateTopicsResponse()
			for _, code := range codes {
				kwire.Add(&resp.Topics).ErrorCode = code
			}
			wantOnlyCode(t, kapi.Err(resp), test.grave, test.mild)
		}
	}
}

func TestMissingTopicHidesNoDenial(t *testing.T) {
	n := newNetwork()
	on(n, func(int32, *kafka.DeleteRecordsRequest, *kafka.DeleteRecordsResponse) error {
		return kerror.TopicAuthorizationFailed.Err()
	})
	req := kafka.NewDeleteRecordsRequest()
	for _, name := range []string{"missing", "t"} {
		topic := kwire.Add(&req.Topics)
		topic.Name = name
		kwire.Add(&topic.Partitions).Offset = 1
	}

	_, err := kapi.Ask(t.Context(), n.connect(t, 0), req)

	wantOnlyCode(t, err, kerror.TopicAuthorizationFailed, kerror.UnknownTopicOrPartition)
	WantErrorText(t, err, "missing-0")
}

func TestMissingResultHidesNoMilderFailure(t *testing.T) {
	n := newNetwork()
	on(n, func(_ int32, _ *kafka.DeleteRecordsRequest, resp *kafka.DeleteRecordsResponse) error {
		resp.Topics[0].Partitions[0].ErrorCode = kerror.OperationNotAttempted
		return nil
	})
	req := kafka.NewDeleteRecordsRequest()
	for _, name := range []string{"missing", "t"} {
		topic := kwire.Add(&req.Topics)
		topic.Name = name
		kwire.Add(&topic.Partitions).Offset = 1
	}

	_, err := kapi.Ask(t.Context(), n.connect(t, 0), req)

	wantOnlyCode(t, err, kerror.UnknownTopicOrPartition, kerror.OperationNotAttempted)
	WantErrorText(t, err, `OPERATION_NOT_ATTEMPTED (topic "t", partition 0)`)
}

func TestOneBrokerHidesNoFailureOfAnother(t *testing.T) {
	n := newNetwork()
	on(n, func(node int32, _ *kafka.ListGroupsRequest, _ *kafka.ListGroupsResponse) error {
		return []kerror.Code{kerror.GroupIdNotFound, kerror.ClusterAuthorizationFailed, kerror.None}[node].Err()
	})

	_, err := kapi.AskAll(t.Context(), n.connect(t, 0), kafka.NewListGroupsRequest())

	wantOnlyCode(t, err, kerror.ClusterAuthorizationFailed, kerror.GroupIdNotFound)
	WantErrorText(t, err, "broker 0")
}

func TestLegacyRequestGetsLegacyResult(t *testing.T) {
	n := newNetwork()
	on(n, func(node int32, _ *kafka.OffsetFetchRequest, resp *kafka.OffsetFetchResponse) error {
		if node != 1 {
			return kerror.NotCoordinator.Err()
		}
		resp.Groups[0].Topics[0].Partitions[0].CommittedOffset = 7
		return nil
	})
	c := n.connect(t, 0)
	fetch := &kafka.OffsetFetchRequest{
		GroupId: "g1",
		Topics:  []kafka.OffsetFetchRequestTopic{{Name: "t", PartitionIndexes: []int32{0}}},
	}

	found := Must(kapi.Ask(t.Context(), c, &kafka.FindCoordinatorRequest{Key: "g2"}))
	offsets := Must(kapi.Ask(t.Context(), c, fetch))
	refused := Must(kapi.DoContext(t.Context(), Must(c.Broker(t.Context(), 0)), fetch))

	if found.Port != 2 || found.Coordinators[0].Port != 2 {
		t.Errorf("FindCoordinator: got %+v, want port 2 in both places", found)
	}
	if len(offsets.Topics) != 1 || offsets.Topics[0].Partitions[0].CommittedOffset != 7 || len(offsets.Groups) != 1 {
		t.Errorf("OffsetFetch: got %+v, want offset 7 in both places", offsets)
	}
	WantError(t, refused.ErrorCode.Err(), kerror.NotCoordinator.Err())
}

// An olderResponse comes from an overlay that lacks the newest version of its request.
type olderResponse struct{ kafka.HeartbeatResponse }

func (r *olderResponse) Info() kwire.Info {
	info := r.HeartbeatResponse.Info()
	info.Highest = 3
	return info
}

type newerRequest struct{ kafka.HeartbeatRequest }

func (*newerRequest) NewResponse() *olderResponse { return new(olderResponse) }

func TestVersionMustExistInResponse(t *testing.T) {
	n := newNetwork()
	var version atomic.Int32
	kapi.Handle(&n.brokers[0], func(h *Header, _ *kafka.HeartbeatRequest, _ *kafka.HeartbeatResponse) error {
		version.Store(int32(h.RequestApiVersion))
		return nil
	})

	Must(kapi.Ask(t.Context(), n.connect(t, 0), new(newerRequest)))

	if got := version.Load(); got != 3 {
		t.Errorf("sent version %d, want 3", got)
	}
}

func TestBroadcastFailsIfLimitsRuleOutMetadata(t *testing.T) {
	n := newNetwork()
	on(n, func(int32, *kafka.ListGroupsRequest, *kafka.ListGroupsResponse) error { return nil })
	c := n.connect(t, 0)
	c.Limits = kapi.Versions{kafka.KeyMetadata: {Lowest: 99, Highest: 99}}

	WantError(t, ErrOf(kapi.Ask(t.Context(), c, kafka.NewListGroupsRequest())), kwire.ErrUnsupportedVersion)
	WantError(t, ErrOf(kapi.AskAll(t.Context(), c, kafka.NewListGroupsRequest())), kwire.ErrUnsupportedVersion)
}

func TestShareAcquireModeNeedsVersion2(t *testing.T) {
	old := kapi.Versions{kafka.KeyShareFetch: {Lowest: 1, Highest: 1}}

	WantError(t, ErrOf(old.Pick(&kafka.ShareFetchRequest{}, nil)), nil)
	WantErrorText(t, ErrOf(old.Pick(&kafka.ShareFetchRequest{ShareAcquireMode: 1}, nil)), "ShareAcquireMode needs version 2")
}

// A fieldless message stands for one from a schema that has renamed all fields.
type fieldless struct{ kwire.Message }

func (m *fieldless) NewResponse() kwire.Message { return responseTo(m) }

// These requests have fieldless responses.
type (
	deleteGroupsRequest struct{ kafka.DeleteGroupsRequest }
	listGroupsRequest   struct{ kafka.ListGroupsRequest }
)

func (r *deleteGroupsRequest) NewResponse() *fieldless { return &fieldless{responseTo(r)} }
func (r *listGroupsRequest) NewResponse() *fieldless   { return &fieldless{responseTo(r)} }

func TestRenamedFieldIsAnError(t *testing.T) {
	c := newNetwork().connect(t, 0)
	for api, field := range map[string]string{
		"ListOffsets":             "Topics",
		"DescribeGroups":          "Groups",
		"DescribeConfigs":         "Resources",
		"Heartbeat":               "GroupId",
		"EndTxn":                  "TransactionalId",
		"AddPartitionsToTxn":      "V3AndBelowTransactionalId",
		"UpdateFeatures":          "ValidateOnly",
		"DescribeTopicPartitions": "Cursor",
	} {
		req := kafka.NewMessage(api + "Request")
		_, err := kapi.Ask(t.Context(), c, &fieldless{req})
		WantErrorText(t, err, api+"Request cannot be routed because it has no field "+field+":")
	}

	for field, req := range map[string]kapi.Request[*fieldless]{"Results": new(deleteGroupsRequest), "Groups.GroupId": new(listGroupsRequest)} {
		_, err := kapi.Ask(t.Context(), c, req)
		WantErrorText(t, err, responseTo(req).Info().Name+" cannot be routed because it has no field "+field+":")
	}

	byValue := struct{ *kafka.HeartbeatRequest }{kafka.NewHeartbeatRequest()}
	WantErrorText(t, ErrOf(kapi.Ask(t.Context(), c, byValue)), "is not a pointer")
}

func TestAskFindsLeaderByTopicID(t *testing.T) {
	ids := map[string]kwire.UUID{"a": {1}, "b": {2}}
	n := newNetwork()
	on(n, func(_ int32, req *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		for node := range int32(3) {
			resp.Brokers = append(resp.Brokers, kafka.MetadataResponseBroker{NodeId: node, Host: "memory", Port: node})
		}
		for i, asked := range req.Topics {
			topic := &resp.Topics[i]
			topic.ErrorCode = kerror.UnknownTopicId
			for name, id := range ids {
				if asked.TopicId == id || asked.Name.Value == name {
					topic.ErrorCode, topic.Name, topic.TopicId = kerror.None, kwire.StringOf(name), id
					topic.Partitions = []kafka.MetadataResponsePartition{{LeaderId: int32(id[0])}}
				}
			}
		}
		return n.lookup()
	})
	on(n, func(node int32, _ *topicids.DeleteRecordsRequest, resp *topicids.DeleteRecordsResponse) error {
		resp.Topics[0].Partitions[0].LowWatermark = int64(node)
		return nil
	})
	c := n.connect(t, 0)
	ask := func(topics ...topicids.DeleteRecordsRequestTopic) (*topicids.DeleteRecordsResponse, error) {
		for i := range topics {
			kwire.Add(&topics[i].Partitions)
		}
		return kapi.Ask(t.Context(), c, &topicids.DeleteRecordsRequest{Topics: topics})
	}

	for range 2 {
		resp := Must(ask(topicids.DeleteRecordsRequestTopic{TopicId: ids["a"]}, topicids.DeleteRecordsRequestTopic{Name: "b"}))
		if a, b := resp.Topics[0].Partitions[0].LowWatermark, resp.Topics[1].Partitions[0].LowWatermark; a != 1 || b != 2 {
			t.Errorf("the topics went to brokers %d and %d, want 1 and 2", a, b)
		}
	}
	if got := n.lookups.Load(); got != 2 {
		t.Errorf("got %d lookups, want one by ID and one by name", got)
	}

	unknown := kwire.UUID{3}
	_, err := ask(topicids.DeleteRecordsRequestTopic{TopicId: unknown})
	WantError(t, err, kerror.UnknownTopicId.Err())
	WantErrorText(t, err, unknown.String()+"-0")

	n.onLookup = func() error { return ErrHangUp }
	before := n.lookups.Load()
	_, err = ask(topicids.DeleteRecordsRequestTopic{TopicId: unknown}, topicids.DeleteRecordsRequestTopic{Name: "c"})
	WantError(t, err, io.EOF)
	wantCount(t, "attempts at the lookup by ID, which ends the call", int(n.lookups.Load()-before), 4)
}
