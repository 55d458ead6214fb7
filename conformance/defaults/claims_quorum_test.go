package defaults

import (
	"fmt"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// quorumClaims are about the controllers: their voters, and reading their metadata log.
var quorumClaims = []claim{
	{
		name: "MetadataLogNeedsBothEpochs",
		quotes: []quote{
			{"FetchRequest.Topics.Partitions.CurrentLeaderEpoch", "controller rejects -1 with INVALID_REQUEST"},
			{"FetchRequest.Topics.Partitions.LastFetchedEpoch", "controller rejects -1 with INVALID_REQUEST, so send 0 at offset 0"},
		},
		run:  fetchMetadataLogInEpochs,
		want: "current epoch -1: INVALID_REQUEST, last epoch -1: INVALID_REQUEST, neither: NONE, in version 12: INVALID_REQUEST",
	},
	{
		name: "FetchSnapshotNeedsLeadersEpoch",
		quotes: []quote{
			{"FetchSnapshotRequest.Topics.Partitions.CurrentLeaderEpoch", "rejects every epoch but its own, including -1"},
		},
		run:  fetchSnapshotInEpochs,
		want: "accepts -1: false, a later epoch: false, its own: true",
	},
	{
		name: "FetchSnapshotFailsAsAWhole",
		quotes: []quote{
			{"FetchSnapshotResponse.Topics.Partitions.ErrorCode", "sends UNKNOWN_SERVER_ERROR for the whole request, with no topics"},
		},
		run: fetchMissingPieces,
		want: "valid: NONE with 1 topics, missing snapshot: UNKNOWN_SERVER_ERROR with 0 topics, " +
			"bad position: UNKNOWN_SERVER_ERROR with 0 topics",
	},
	{
		name: "VoterChangeRejectsEmptyClusterID",
		quotes: []quote{
			{"AddRaftVoterRequest.ClusterId", "null skips the check. The default, an empty string, is rejected"},
			{"RemoveRaftVoterRequest.ClusterId", "null skips the check. The default, an empty string, is rejected"},
			{"UpdateRaftVoterRequest.ClusterId", "null skips the check. The default, an empty string, is rejected"},
		},
		run: changeVotersInClusters,
		want: "empty: [INCONSISTENT_CLUSTER_ID INCONSISTENT_CLUSTER_ID INCONSISTENT_CLUSTER_ID], " +
			"null: [INVALID_REQUEST INVALID_REQUEST INVALID_REQUEST], its own: [INVALID_REQUEST INVALID_REQUEST INVALID_REQUEST]",
	},
}

const lastFetchByName = 12 // later versions have topic IDs

var metadataLog = topic{name: "__cluster_metadata", id: kwire.UUID{15: 1}}

// quorumEpoch returns the epoch of the metadata log's leader.
func (c *client) quorumEpoch() int32 {
	c.t.Helper()
	req := kafka.NewDescribeQuorumRequest()
	entry := kwire.Add(&req.Topics)
	entry.TopicName = metadataLog.name
	kwire.Add(&entry.Partitions).PartitionIndex = 0
	return call(c, req).Topics[0].Partitions[0].LeaderEpoch
}

// newMetadataFetch returns a request for the metadata log from offset 0.
func newMetadataFetch(currentEpoch, lastEpoch int32) *kafka.FetchRequest {
	req := newFetch(metadataLog, 0)
	partition := &req.Topics[0].Partitions[0]
	partition.CurrentLeaderEpoch, partition.LastFetchedEpoch = currentEpoch, lastEpoch
	return req
}

func fetchMetadataLogInEpochs(c *client) string {
	own, controller := c.quorumEpoch(), c.controller()
	fetch := func(currentEpoch, lastEpoch int32) kerror.Code {
		return firstCode(send(controller, newMetadataFetch(currentEpoch, lastEpoch)))
	}
	byName := sendVersion(controller, newMetadataFetch(own, 0), lastFetchByName)

	return fmt.Sprintf("current epoch -1: %v, last epoch -1: %v, neither: %v, in version 12: %v",
		fetch(-1, 0), fetch(own, -1), fetch(own, 0), firstCode(byName))
}

// awaitSnapshot returns the start of the snapshot to which a controller refers a replica with an empty log.
func (c *client) awaitSnapshot(epoch int32) kafka.FetchSnapshotRequestPartitionSnapshot {
	c.t.Helper()
	var id *kafka.FetchResponseSnapshotId
	c.until("the controller has a snapshot", func() bool {
		id = call(c, newMetadataFetch(epoch, 0)).Responses[0].Partitions[0].SnapshotId
		return id != nil
	})

	start := kafka.NewFetchSnapshotRequestPartitionSnapshot()
	start.CurrentLeaderEpoch = epoch
	start.SnapshotId.EndOffset, start.SnapshotId.Epoch = id.EndOffset, id.Epoch
	return *start
}

func (c *client) fetchSnapshot(piece kafka.FetchSnapshotRequestPartitionSnapshot) *kafka.FetchSnapshotResponse {
	c.t.Helper()
	req := kafka.NewFetchSnapshotRequest()
	entry := kwire.Add(&req.Topics)
	entry.Name = metadataLog.name
	entry.Partitions = append(entry.Partitions, piece)
	return send(c, req)
}

// Kafka 4.4 answers UNKNOWN_SERVER_ERROR for a wrong epoch and for a missing snapshot alike,
// so only a snapshot that exists shows the difference.
func fetchSnapshotInEpochs(c *client) string {
	own, controller := c.quorumEpoch(), c.controller()
	piece := controller.awaitSnapshot(own)
	accepts := func(epoch int32) bool {
		piece.CurrentLeaderEpoch = epoch
		return firstCode(controller.fetchSnapshot(piece)) == kerror.None
	}
	return fmt.Sprintf("accepts -1: %v, a later epoch: %v, its own: %v", accepts(-1), accepts(own+1), accepts(own))
}

func fetchMissingPieces(c *client) string {
	const farAhead = 1 << 40
	controller := c.controller()
	valid := controller.awaitSnapshot(c.quorumEpoch())
	missing, badPosition := valid, valid
	missing.SnapshotId.EndOffset, badPosition.Position = farAhead, farAhead

	fetch := func(piece kafka.FetchSnapshotRequestPartitionSnapshot) string {
		resp := controller.fetchSnapshot(piece)
		return fmt.Sprintf("%v with %d topics", resp.ErrorCode, len(resp.Topics))
	}
	return fmt.Sprintf("valid: %s, missing snapshot: %s, bad position: %s", fetch(valid), fetch(missing), fetch(badPosition))
}

// The requests name no valid voter, so those that pass the check of the cluster ID fail too, and change nothing.
func changeVotersInClusters(c *client) string {
	epoch, controller := c.quorumEpoch(), c.controller()
	change := func(id kwire.NullString) []kerror.Code {
		return []kerror.Code{
			send(controller, &kafka.AddRaftVoterRequest{ClusterId: id, TimeoutMs: ampleMs, AckWhenCommitted: true}).ErrorCode,
			send(controller, &kafka.RemoveRaftVoterRequest{ClusterId: id}).ErrorCode,
			send(controller, &kafka.UpdateRaftVoterRequest{ClusterId: id, CurrentLeaderEpoch: epoch}).ErrorCode,
		}
	}

	own := call(c, kafka.NewMetadataRequest()).ClusterId
	return fmt.Sprintf("empty: %v, null: %v, its own: %v", change(kwire.StringOf("")), change(kwire.NullString{}), change(own))
}
