package kapitest

import (
	"context"
	"fmt"
	"reflect"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/overridden"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/clientside"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/private"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/serverside"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/someapis"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/someversions"
	"github.com/kgen-go/kgen/kwire"
)

// HandleAny is like kapi.Handle, for the API of req.
func HandleAny(s *kapi.Server, req kwire.Message, f AnyHandler) { genericsOf(req).handle(s, f) }

// AskAny is like kapi.Ask for a request whose type is known only at run time.
func AskAny(ctx context.Context, c *kapi.Cluster, req kwire.Message) (kwire.Message, error) {
	return genericsOf(req).ask(ctx, c, req)
}

type AnyHandler = func(h *Header, req, resp kwire.Message) error

// generics are kapi's generic functions for one type of request.
type generics interface {
	accepts(req kwire.Message) bool
	handle(s *kapi.Server, f AnyHandler)
	ask(ctx context.Context, c *kapi.Cluster, req kwire.Message) (kwire.Message, error)
}

func genericsOf(req kwire.Message) generics {
	for _, g := range requestTypes {
		if g.accepts(req) {
			return g
		}
	}
	panic(fmt.Sprintf("add %T to requestTypes", req))
}

type instance[Req kapi.Request[Resp], Resp kwire.Message] struct{}

func instantiate[Req kapi.Request[Resp], Resp kwire.Message]() generics { return instance[Req, Resp]{} }

func (instance[Req, Resp]) accepts(req kwire.Message) bool {
	_, ok := req.(Req)
	return ok
}

func (instance[Req, Resp]) handle(s *kapi.Server, f AnyHandler) {
	kapi.Handle(s, func(h *Header, req Req, resp Resp) error { return f(h, req, resp) })
}

func (instance[Req, Resp]) ask(ctx context.Context, c *kapi.Cluster, req kwire.Message) (kwire.Message, error) {
	resp, err := kapi.Ask(ctx, c, req.(Req))
	if reflect.ValueOf(resp).IsNil() {
		return nil, err
	}
	return resp, err
}

// requestTypes is a list because reflection cannot instantiate a generic function.
var requestTypes = []generics{
	instantiate[*kafka.AddOffsetsToTxnRequest](),
	instantiate[*kafka.AddPartitionsToTxnRequest](),
	instantiate[*kafka.AddRaftVoterRequest](),
	instantiate[*kafka.AllocateProducerIdsRequest](),
	instantiate[*kafka.AlterClientQuotasRequest](),
	instantiate[*kafka.AlterConfigsRequest](),
	instantiate[*kafka.AlterPartitionReassignmentsRequest](),
	instantiate[*kafka.AlterPartitionRequest](),
	instantiate[*kafka.AlterReplicaLogDirsRequest](),
	instantiate[*kafka.AlterShareGroupOffsetsRequest](),
	instantiate[*kafka.AlterUserScramCredentialsRequest](),
	instantiate[*kafka.ApiVersionsRequest](),
	instantiate[*kafka.AssignReplicasToDirsRequest](),
	instantiate[*kafka.BeginQuorumEpochRequest](),
	instantiate[*kafka.BrokerHeartbeatRequest](),
	instantiate[*kafka.BrokerRegistrationRequest](),
	instantiate[*kafka.ConsumerGroupDescribeRequest](),
	instantiate[*kafka.ConsumerGroupHeartbeatRequest](),
	instantiate[*kafka.ControllerRegistrationRequest](),
	instantiate[*kafka.CreateAclsRequest](),
	instantiate[*kafka.CreateDelegationTokenRequest](),
	instantiate[*kafka.CreatePartitionsRequest](),
	instantiate[*kafka.CreateTopicsRequest](),
	instantiate[*kafka.DeleteAclsRequest](),
	instantiate[*kafka.DeleteGroupsRequest](),
	instantiate[*kafka.DeleteRecordsRequest](),
	instantiate[*kafka.DeleteShareGroupOffsetsRequest](),
	instantiate[*kafka.DeleteShareGroupStateRequest](),
	instantiate[*kafka.DeleteTopicsRequest](),
	instantiate[*kafka.DescribeAclsRequest](),
	instantiate[*kafka.DescribeClientQuotasRequest](),
	instantiate[*kafka.DescribeClusterRequest](),
	instantiate[*kafka.DescribeConfigsRequest](),
	instantiate[*kafka.DescribeDelegationTokenRequest](),
	instantiate[*kafka.DescribeGroupsRequest](),
	instantiate[*kafka.DescribeLogDirsRequest](),
	instantiate[*kafka.DescribeProducersRequest](),
	instantiate[*kafka.DescribeQuorumRequest](),
	instantiate[*kafka.DescribeShareGroupOffsetsRequest](),
	instantiate[*kafka.DescribeTopicPartitionsRequest](),
	instantiate[*kafka.DescribeTransactionsRequest](),
	instantiate[*kafka.DescribeUserScramCredentialsRequest](),
	instantiate[*kafka.ElectLeadersRequest](),
	instantiate[*kafka.EndQuorumEpochRequest](),
	instantiate[*kafka.EndTxnRequest](),
	instantiate[*kafka.EnvelopeRequest](),
	instantiate[*kafka.ExpireDelegationTokenRequest](),
	instantiate[*kafka.FetchRequest](),
	instantiate[*kafka.FetchSnapshotRequest](),
	instantiate[*kafka.FindCoordinatorRequest](),
	instantiate[*kafka.GetTelemetrySubscriptionsRequest](),
	instantiate[*kafka.HeartbeatRequest](),
	instantiate[*kafka.IncrementalAlterConfigsRequest](),
	instantiate[*kafka.InitProducerIdRequest](),
	instantiate[*kafka.InitializeShareGroupStateRequest](),
	instantiate[*kafka.JoinGroupRequest](),
	instantiate[*kafka.LeaveGroupRequest](),
	instantiate[*kafka.ListConfigResourcesRequest](),
	instantiate[*kafka.ListGroupsRequest](),
	instantiate[*kafka.ListOffsetsRequest](),
	instantiate[*kafka.ListPartitionReassignmentsRequest](),
	instantiate[*kafka.ListTransactionsRequest](),
	instantiate[*kafka.MetadataRequest](),
	instantiate[*kafka.OffsetCommitRequest](),
	instantiate[*kafka.OffsetDeleteRequest](),
	instantiate[*kafka.OffsetFetchRequest](),
	instantiate[*kafka.OffsetForLeaderEpochRequest](),
	instantiate[*kafka.ProduceRequest](),
	instantiate[*kafka.PushTelemetryRequest](),
	instantiate[*kafka.ReadShareGroupStateRequest](),
	instantiate[*kafka.ReadShareGroupStateSummaryRequest](),
	instantiate[*kafka.RemoveRaftVoterRequest](),
	instantiate[*kafka.RenewDelegationTokenRequest](),
	instantiate[*kafka.SaslAuthenticateRequest](),
	instantiate[*kafka.SaslHandshakeRequest](),
	instantiate[*kafka.ShareAcknowledgeRequest](),
	instantiate[*kafka.ShareFetchRequest](),
	instantiate[*kafka.ShareGroupDescribeRequest](),
	instantiate[*kafka.ShareGroupHeartbeatRequest](),
	instantiate[*kafka.StreamsGroupDescribeRequest](),
	instantiate[*kafka.StreamsGroupHeartbeatRequest](),
	instantiate[*kafka.StreamsGroupTopologyDescriptionUpdateRequest](),
	instantiate[*kafka.SyncGroupRequest](),
	instantiate[*kafka.TxnOffsetCommitRequest](),
	instantiate[*kafka.UnregisterBrokerRequest](),
	instantiate[*kafka.UnregisterControllerRequest](),
	instantiate[*kafka.UpdateFeaturesRequest](),
	instantiate[*kafka.UpdateRaftVoterRequest](),
	instantiate[*kafka.VoteRequest](),
	instantiate[*kafka.WriteShareGroupStateRequest](),
	instantiate[*kafka.WriteTxnMarkersRequest](),

	instantiate[*someapis.AddPartitionsToTxnRequest](),
	instantiate[*someapis.CreateTopicsRequest](),
	instantiate[*someapis.DeleteTopicsRequest](),
	instantiate[*someapis.DescribeConfigsRequest](),
	instantiate[*someapis.DescribeGroupsRequest](),
	instantiate[*someapis.FetchRequest](),
	instantiate[*someapis.FindCoordinatorRequest](),
	instantiate[*someapis.JoinGroupRequest](),
	instantiate[*someapis.LeaveGroupRequest](),
	instantiate[*someapis.ListGroupsRequest](),
	instantiate[*someapis.ListOffsetsRequest](),
	instantiate[*someapis.MetadataRequest](),
	instantiate[*someapis.OffsetFetchRequest](),
	instantiate[*someapis.ProduceRequest](),

	instantiate[*someversions.FindCoordinatorRequest](),
	instantiate[*someversions.OffsetFetchRequest](),

	instantiate[*private.LockRequest](),
	instantiate[*private.RenewRequest](),

	instantiate[*clientside.FindCoordinatorRequest](),

	instantiate[*serverside.FindCoordinatorRequest](),

	instantiate[*overridden.FindCoordinatorRequest](),
	instantiate[*overridden.LeaveGroupRequest](),
	instantiate[*overridden.OffsetFetchRequest](),
}
