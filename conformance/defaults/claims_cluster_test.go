package defaults

import (
	"fmt"
	"strings"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

var clusterClaims = []claim{
	{
		name: "NullDoesNotDeleteSetting",
		quotes: []quote{
			{"IncrementalAlterConfigsRequest.Resources.Configs.Value", "Null is allowed only if ConfigOperation is 1"},
		},
		run:  alterWithNull,
		want: "[SET: INVALID_REQUEST APPEND: INVALID_REQUEST SUBTRACT: INVALID_REQUEST DELETE: NONE]",
	},
	{
		name: "AllowDowngradeIsIgnored",
		quotes: []quote{
			{"UpdateFeaturesRequest.FeatureUpdates.AllowDowngrade", "ignores it, so a downgrade needs version 1 or later"},
		},
		run:   downgradeInVersionZero,
		want:  "version 0: INVALID_UPDATE_VERSION, later: NONE",
		alone: true, // in case Kafka does downgrade
	},
	{
		name: "UnsafeMetadataDowngradeIsRefused",
		quotes: []quote{
			{"UpdateFeaturesRequest.FeatureUpdates.UpgradeType", "could lose metadata, even with 3"},
		},
		run:  downgradeMetadata,
		want: "INVALID_UPDATE_VERSION, because it is unsafe: true",
	},
	{
		name: "FeatureUpdateSucceedsWithMessage",
		quotes: []quote{
			{"UpdateFeaturesResponse.Results.ErrorMessage", "sends the text NONE on success"},
		},
		run:  featureUpdateMessage,
		want: `"NONE"`,
	},
	{
		name: "ControllerUnregistersWithEmptyMessage",
		quotes: []quote{
			{"UnregisterControllerResponse.ErrorMessage", "null or empty when there is none"},
		},
		run:   unregisterObserver,
		want:  `""`,
		alone: true, // features cannot change while a controller supports none
	},
	{
		name: "FetchSnapshotNeedsLeadersEpoch",
		quotes: []quote{
			{"FetchSnapshotRequest.Topics.Partitions.CurrentLeaderEpoch", "rejects every epoch but its own, including -1"},
		},
		run:  fetchSnapshotInEpochs,
		want: "accepts -1: false, a later epoch: false, its own: true",
	},
}

// lastClaim leaves the cluster without a broker, so nothing can run after it. It is also the
// trial of the default of BrokerId.
var lastClaim = claim{
	name: "RunningBrokerIsUnregistered",
	quotes: []quote{
		{"UnregisterBrokerRequest.BrokerId", "even if the broker is running"},
		{"UnregisterBrokerRequest.BrokerId", "The default, 0, is a valid node ID"},
		{"UnregisterBrokerResponse.ErrorMessage", "null or empty when there is none"},
	},
	run:  unregisterRunningBroker,
	want: `the default: BROKER_ID_NOT_REGISTERED, the running broker: NONE with message ""`,
}

func alterWithNull(c *client) string {
	req := kafka.NewIncrementalAlterConfigsRequest()
	entry := kwire.Add(&req.Resources)
	entry.ResourceType, entry.ResourceName = int8(kenum.ConfigResourceTypeTopic), c.newTopic().name
	config := kwire.Add(&entry.Configs)
	config.Name, config.Value = "cleanup.policy", kwire.NullString{}

	var outcomes []string
	for _, op := range []kenum.ConfigOperation{
		kenum.ConfigOperationSet, kenum.ConfigOperationAppend, kenum.ConfigOperationSubtract, kenum.ConfigOperationDelete,
	} {
		config.ConfigOperation = int8(op)
		outcomes = append(outcomes, fmt.Sprintf("%v: %v", op, finalCode(c, req)))
	}
	return fmt.Sprint(outcomes)
}

const (
	safeDowngrade   = 2
	unsafeDowngrade = 3

	spareFeature = "eligible.leader.replicas.version" // no trial needs it
)

// newFeatureCheck returns a request that only validates a change.
func newFeatureCheck(feature string, level int16, upgradeType int8) *kafka.UpdateFeaturesRequest {
	req := kafka.NewUpdateFeaturesRequest()
	req.ValidateOnly = true
	update := kwire.Add(&req.FeatureUpdates)
	update.Feature, update.MaxVersionLevel, update.UpgradeType = feature, level, upgradeType
	return req
}

func downgradeInVersionZero(c *client) string {
	req := kafka.NewUpdateFeaturesRequest()
	update := kwire.Add(&req.FeatureUpdates)
	update.Feature, update.MaxVersionLevel, update.AllowDowngrade = spareFeature, 0, true
	return fmt.Sprintf("version 0: %v, later: %v",
		firstCode(sendUntilFinal(c, req, 0)), finalCode(c, newFeatureCheck(spareFeature, 0, safeDowngrade)))
}

func downgradeMetadata(c *client) string {
	const levelOfKafka40 = 25
	req := newFeatureCheck("metadata.version", levelOfKafka40, unsafeDowngrade)
	resp := sendUntilFinal(c, req, c.newest(req))

	// An unsupported level has the same error code.
	isUnsafe := strings.Contains(resp.ErrorMessage.String(), "Unsafe")
	return fmt.Sprintf("%v, because it is unsafe: %v", resp.ErrorCode, isUnsafe)
}

func featureUpdateMessage(c *client) string {
	const lastWithResults = 1
	resp := callVersion(c, newFeatureCheck(spareFeature, 0, safeDowngrade), lastWithResults)
	return resp.Results[0].ErrorMessage.String()
}

// controller connects to the controller listener of the client's node.
func (c *client) controller() *client {
	c.t.Helper()
	voter := c.config(kenum.ConfigResourceTypeBroker, "1", "controller.quorum.voters")
	return connect(c.t, strings.TrimPrefix(voter.Value, "1@"), kapi.Config{})
}

// A voter cannot be unregistered, so the trial first registers a controller without a vote.
func unregisterObserver(c *client) string {
	const id = 2
	register := kafka.NewControllerRegistrationRequest()
	register.ControllerId = id
	call(c.controller(), register)
	return call(c, &kafka.UnregisterControllerRequest{ControllerId: id}).ErrorMessage.String()
}

// awaitSnapshot returns the snapshot to which a controller refers a replica with an empty log.
func (c *client) awaitSnapshot(epoch int32) (id *kafka.FetchResponseSnapshotId) {
	c.t.Helper()
	metadataLog := topic{id: kwire.UUID{15: 1}}
	req := newFetch(metadataLog, 0)
	partition := &req.Topics[0].Partitions[0]
	partition.CurrentLeaderEpoch, partition.LastFetchedEpoch = epoch, 0
	c.until("the controller has a snapshot", func() bool {
		id = call(c, req).Responses[0].Partitions[0].SnapshotId
		return id != nil
	})
	return id
}

// Kafka 4.4 answers UNKNOWN_SERVER_ERROR for a wrong epoch and for a missing snapshot alike,
// so only a snapshot that exists shows the difference.
func fetchSnapshotInEpochs(c *client) string {
	describe := kafka.NewDescribeQuorumRequest()
	log := kwire.Add(&describe.Topics)
	log.TopicName = "__cluster_metadata"
	kwire.Add(&log.Partitions).PartitionIndex = 0
	own := call(c, describe).Topics[0].Partitions[0].LeaderEpoch

	controller := c.controller()
	snapshot := controller.awaitSnapshot(own)
	accepts := func(epoch int32) bool {
		req := kafka.NewFetchSnapshotRequest()
		entry := kwire.Add(&req.Topics)
		entry.Name = log.TopicName
		partition := kwire.Add(&entry.Partitions)
		partition.CurrentLeaderEpoch = epoch
		partition.SnapshotId.EndOffset, partition.SnapshotId.Epoch = snapshot.EndOffset, snapshot.Epoch
		return firstCode(send(controller, req)) == kerror.None
	}
	return fmt.Sprintf("accepts -1: %v, a later epoch: %v, its own: %v", accepts(-1), accepts(own+1), accepts(own))
}

// The only node has ID 1. The error for the default shows that the controller looks up 0
// like any other ID.
func unregisterRunningBroker(c *client) string {
	req := kafka.NewUnregisterBrokerRequest()
	withDefault := finalCode(c, req)

	req.BrokerId = 1
	resp := send(c, req)
	if resp.ErrorCode == kerror.None {
		c.until("the cluster has no broker", func() bool { return len(send(c, kafka.NewMetadataRequest()).Brokers) == 0 })
	}
	return fmt.Sprintf("the default: %v, the running broker: %v with message %v", withDefault, resp.ErrorCode, resp.ErrorMessage)
}
