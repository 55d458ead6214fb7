package defaults

import (
	"fmt"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

var groupTrials = map[string]trial{
	"JoinGroupRequest.RebalanceTimeoutMs": {
		run:     joinSecondMember,
		harmful: responds + ", UNKNOWN_MEMBER_ID",
		control: waits + ", REBALANCE_IN_PROGRESS",
	},
	"OffsetDeleteRequest.Topics.Partitions": {deleteOffset, "offset 7", "offset -1"},
	"ShareFetchRequest.MaxRecords":          {shareWithMaxRecords, "[]", "[1 to 1]"},
	"ShareFetchRequest.BatchSize":           {shareWithBatchSize, "[1 to 0 1 to 1]", "[1 to 1]"},
	"ShareFetchRequest.MaxWaitMs":           shareSpins("MaxWaitMs"),
	"ShareFetchRequest.MinBytes":            shareSpins("MinBytes"),
	"SyncGroupRequest.ProtocolType":         syncFails("ProtocolType"),
	"SyncGroupRequest.ProtocolName":         syncFails("ProtocolName"),

	"OffsetCommitRequest.Topics.Partitions.CommittedOffset": {commitSearchResult, "offset -1", "offset 1"},

	"OffsetFetchRequest.RequireStable": {
		run:     fetchOffsetDuringTransaction,
		harmful: "NONE, offset 7",
		control: "UNSTABLE_OFFSET_COMMIT, offset -1",
	},

	"OffsetFetchRequest.Topics":                         omits(oldOffsetsOfAll),
	"OffsetFetchRequest.Topics.PartitionIndexes":        omits(oldOffsetsOfTopic),
	"OffsetFetchRequest.Groups.Topics":                  omits(offsetsOfAll),
	"OffsetFetchRequest.Groups.Topics.PartitionIndexes": omits(offsetsOfTopic),
	"DescribeShareGroupOffsetsRequest.Groups.Topics":    omits(shareOffsetsOfAll),
}

const (
	lastSingleGroupOffsetFetch = 7
	lastJoinGroupWithoutID     = 3 // later versions need a second request to join
)

// findCoordinator makes the broker create the internal topic of a coordinator.
func (c *client) findCoordinator(kind kenum.CoordinatorType) {
	c.t.Helper()
	req := kafka.NewFindCoordinatorRequest()
	req.KeyType, req.CoordinatorKeys = int8(kind), []string{c.name}
	call(c, req)
}

// newCommittedTopic returns a topic in whose partition 0 the group has committed offset 7.
func (c *client) newCommittedTopic() topic {
	c.t.Helper()
	tp := c.newTopic()
	c.commitOffset(tp, 7)
	return tp
}

// commitOffset sets the group's offset in partition 0.
func (c *client) commitOffset(tp topic, offset int64) {
	c.t.Helper()
	c.findCoordinator(kenum.CoordinatorTypeGroup)

	req := kafka.NewOffsetCommitRequest()
	req.GroupId = c.name
	entry := kwire.Add(&req.Topics)
	entry.Name, entry.TopicId = tp.name, tp.id
	kwire.Add(&entry.Partitions).CommittedOffset = offset
	call(c, req)
}

// committed returns the group's offset in partition 0.
func (c *client) committed(tp topic) int64 {
	c.t.Helper()
	c.findCoordinator(kenum.CoordinatorTypeGroup)
	req, group := c.newOffsetFetch()
	entry := kwire.Add(&group.Topics)
	entry.Name, entry.TopicId, entry.PartitionIndexes = tp.name, tp.id, []int32{0}
	return call(c, req).Groups[0].Topics[0].Partitions[0].CommittedOffset
}

func (c *client) newOffsetFetch() (*kafka.OffsetFetchRequest, *kafka.OffsetFetchRequestGroup) {
	req := kafka.NewOffsetFetchRequest()
	group := kwire.Add(&req.Groups)
	group.GroupId = c.name
	return req, group
}

func offsetsOfAll(c *client, set bool) bool {
	c.newCommittedTopic()
	req, group := c.newOffsetFetch()
	if set {
		group.Topics = nil
	}
	return len(call(c, req).Groups[0].Topics) > 0
}

func offsetsOfTopic(c *client, set bool) bool {
	tp := c.newCommittedTopic()
	req, group := c.newOffsetFetch()
	entry := kwire.Add(&group.Topics)
	entry.Name, entry.TopicId = tp.name, tp.id
	if set {
		entry.PartitionIndexes = []int32{0}
	}
	topics := call(c, req).Groups[0].Topics
	return len(topics) > 0 && len(topics[0].Partitions) > 0
}

func oldOffsetsOfAll(c *client, set bool) bool {
	c.newCommittedTopic()
	req := kafka.NewOffsetFetchRequest()
	req.GroupId = c.name
	if set {
		req.Topics = nil
	}
	return len(callVersion(c, req, lastSingleGroupOffsetFetch).Topics) > 0
}

func oldOffsetsOfTopic(c *client, set bool) bool {
	req := kafka.NewOffsetFetchRequest()
	req.GroupId = c.name
	entry := kwire.Add(&req.Topics)
	entry.Name = c.newCommittedTopic().name
	if set {
		entry.PartitionIndexes = []int32{0}
	}
	topics := callVersion(c, req, lastSingleGroupOffsetFetch).Topics
	return len(topics) > 0 && len(topics[0].Partitions) > 0
}

func deleteOffset(c *client, set bool) string {
	tp := c.newCommittedTopic()
	req := kafka.NewOffsetDeleteRequest()
	req.GroupId = c.name
	entry := kwire.Add(&req.Topics)
	entry.Name = tp.name
	if set {
		kwire.Add(&entry.Partitions).PartitionIndex = 0
	}
	call(c, req)
	return fmt.Sprint("offset ", c.committed(tp))
}

// commitSearchResult resets a group to a time after the last record. Afterward, -1 is the
// same answer as for a group that has never committed.
func commitSearchResult(c *client, set bool) string {
	tp, r := c.newCommittedTopic(), currentRecord()
	c.produce(tp, 0, r)

	offset := c.offset(tp, 0, r.Timestamp+1)
	if set {
		offset = c.offset(tp, 0, latest)
	}
	c.commitOffset(tp, offset)
	return fmt.Sprint("offset ", c.committed(tp))
}

// newTxnOffsetCommit returns a request that commits an offset of partition 0 in the
// producer's transaction, from outside the group.
func (c *client) newTxnOffsetCommit(producer *kafka.EndTxnRequest, tp topic, offset int64) *kafka.TxnOffsetCommitRequest {
	req := kafka.NewTxnOffsetCommitRequest()
	req.TransactionalId, req.ProducerId, req.ProducerEpoch = c.name, producer.ProducerId, producer.ProducerEpoch
	req.GroupId = c.name
	entry := kwire.Add(&req.Topics)
	entry.Name, entry.TopicId = tp.name, tp.id
	kwire.Add(&entry.Partitions).CommittedOffset = offset
	return req
}

// fetchOffsetDuringTransaction leaves the transaction open, because the offset is pending for
// too short a time after EndTxn to be seen in every run.
func fetchOffsetDuringTransaction(c *client, set bool) string {
	tp := c.newCommittedTopic()
	call(c, c.newTxnOffsetCommit(c.beginTransaction(tp), tp, 8))

	req, group := c.newOffsetFetch()
	entry := kwire.Add(&group.Topics)
	entry.Name, entry.TopicId, entry.PartitionIndexes = tp.name, tp.id, []int32{0}
	if set {
		req.RequireStable = true
	}
	p := send(c, req).Groups[0].Topics[0].Partitions[0]
	return fmt.Sprintf("%v, offset %d", p.ErrorCode, p.CommittedOffset)
}

// joinAsOnlyMember joins a classic group, and returns the request that ends the rebalance.
func (c *client) joinAsOnlyMember() *kafka.SyncGroupRequest {
	c.t.Helper()
	c.findCoordinator(kenum.CoordinatorTypeGroup)
	join := kafka.NewJoinGroupRequest()
	join.GroupId, join.ProtocolType = c.name, "test"
	join.SessionTimeoutMs, join.RebalanceTimeoutMs = ampleMs, ampleMs
	kwire.Add(&join.Protocols).Name = "test"
	join.MemberId = sendUntilFinal(c, join, c.newest(join)).MemberId // with MEMBER_ID_REQUIRED
	member := call(c, join)

	sync := kafka.NewSyncGroupRequest()
	sync.GroupId, sync.GenerationId, sync.MemberId = c.name, member.GenerationId, member.MemberId
	sync.ProtocolType, sync.ProtocolName = member.ProtocolType, member.ProtocolName
	return sync
}

func syncFails(field string) trial {
	return fails(kerror.InconsistentGroupProtocol, func(c *client, set bool) kwire.Message {
		req := c.joinAsOnlyMember()
		if !set {
			unset(req, field)
		}
		return sendUntilFinal(c, req, c.newest(req))
	})
}

// joinSecondMember returns whether the broker lets a second member wait for the first one
// to rejoin, and what the first one then learns from its heartbeats.
func joinSecondMember(c *client, set bool) string {
	c.findCoordinator(kenum.CoordinatorTypeGroup)
	join := kafka.NewJoinGroupRequest()
	join.GroupId, join.ProtocolType, join.SessionTimeoutMs = c.name, "test", ampleMs
	kwire.Add(&join.Protocols).Name = "test"
	if set {
		join.RebalanceTimeoutMs = ampleMs
	}
	first := callVersion(c, join, lastJoinGroupWithoutID)

	sync := kafka.NewSyncGroupRequest()
	sync.GroupId, sync.GenerationId, sync.MemberId = c.name, first.GenerationId, first.MemberId
	sync.ProtocolType, sync.ProtocolName = kwire.StringOf("test"), kwire.StringOf("test")
	send(c, sync) // with the default, the member may be gone already

	second := newClient(c.t, c.addr).respondsOrWaits(join, lastJoinGroupWithoutID, !set)

	heartbeat := kafka.NewHeartbeatRequest()
	heartbeat.GroupId, heartbeat.GenerationId, heartbeat.MemberId = c.name, first.GenerationId, first.MemberId
	var code kerror.Code
	c.until("a heartbeat fails", func() bool {
		code = send(c, heartbeat).ErrorCode
		return code != kerror.None
	})
	return second + ", " + code.String()
}

// newShareSession joins a share group and acquires a first record, which shows that the
// partition is ready. It then produces a second record, at offset 1, and returns the
// session's next request, in which MaxRecords and BatchSize have their defaults.
func (c *client) newShareSession() *kafka.ShareFetchRequest {
	c.t.Helper()
	tp := c.newTopic()
	c.produce(tp, 0, currentRecord())
	c.setConfig(kenum.ConfigResourceTypeGroup, c.name, "share.auto.offset.reset", "earliest")
	c.findCoordinator(kenum.CoordinatorTypeGroup)

	heartbeat := kafka.NewShareGroupHeartbeatRequest()
	heartbeat.GroupId, heartbeat.MemberId, heartbeat.SubscribedTopicNames = c.name, tp.id.String(), []string{tp.name}
	c.until("the member has an assignment", func() bool {
		resp := call(c, heartbeat)
		heartbeat.MemberEpoch = resp.MemberEpoch
		return resp.Assignment != nil && len(resp.Assignment.TopicPartitions) > 0
	})

	var epoch int32
	next := func() *kafka.ShareFetchRequest {
		req := kafka.NewShareFetchRequest()
		req.GroupId, req.MemberId = kwire.StringOf(c.name), kwire.StringOf(heartbeat.MemberId)
		req.ShareSessionEpoch, req.MinBytes, req.MaxWaitMs = epoch, 1, ampleMs
		entry := kwire.Add(&req.Topics)
		entry.TopicId = tp.id
		kwire.Add(&entry.Partitions).PartitionIndex = 0
		epoch++
		return req
	}
	c.until("the first record is acquired", func() bool {
		req := next()
		req.MaxRecords, req.BatchSize, req.MaxWaitMs = 500, 500, 100
		resp := send(c, req)
		check(c.t, resp.ErrorCode.Err())
		return len(acquired(resp)) > 0
	})

	c.produce(tp, 0, currentRecord())
	return next()
}

func acquired(resp *kafka.ShareFetchResponse) (ranges []string) {
	for _, t := range resp.Responses {
		for _, p := range t.Partitions {
			for _, r := range p.AcquiredRecords {
				ranges = append(ranges, fmt.Sprintf("%d to %d", r.FirstOffset, r.LastOffset))
			}
		}
	}
	return ranges
}

func shareWithMaxRecords(c *client, set bool) string {
	req := c.newShareSession()
	req.BatchSize = 500
	if set {
		req.MaxRecords = 500
	}
	return fmt.Sprint(acquired(call(c, req)))
}

func shareWithBatchSize(c *client, set bool) string {
	req := c.newShareSession()
	req.MaxRecords = 500
	if set {
		req.BatchSize = req.MaxRecords
	}
	return fmt.Sprint(acquired(call(c, req)))
}

func shareSpins(field string) trial {
	run := func(c *client, set bool) string {
		req := c.newShareSession()
		req.MaxRecords, req.BatchSize = 500, 500
		call(c, req) // acquires the last record

		req.ShareSessionEpoch++
		if !set {
			unset(req, field)
		}
		return c.respondsOrWaits(req, c.newest(req), !set)
	}
	return trial{run: run, harmful: responds, control: waits}
}

func shareOffsetsOfAll(c *client, set bool) bool {
	c.newShareSession()
	req := kafka.NewDescribeShareGroupOffsetsRequest()
	group := kwire.Add(&req.Groups)
	group.GroupId = c.name
	if set {
		group.Topics = nil
	}
	groups := call(c, req).Groups
	return len(groups) > 0 && len(groups[0].Topics) > 0
}
