package defaults

import (
	"fmt"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kwire"
)

// specialClaims are about the meaning of null, -1, 0 and empty values in requests.
var specialClaims = []claim{
	{
		name: "StaticConsumerReturnsWithNull",
		quotes: []quote{
			{of: "ConsumerGroupHeartbeatRequest.RackId", words: "returns with null keeps its old rack"},
			{of: "ConsumerGroupHeartbeatRequest.ServerAssignor", words: "returns with null keeps its old preference"},
		},
		run:  returnWithoutPreferences,
		want: `rack "old", assignor "range"`,
	},
	{
		name: "StaticConsumerReturnsWithNullNames",
		quotes: []quote{
			{of: "ConsumerGroupHeartbeatRequest.SubscribedTopicNames", words: "returns with null keeps its old names"},
			{of: "ConsumerGroupHeartbeatRequest.SubscribedTopicRegex", words: "an empty string removes it"},
		},
		run:  func(c *client) string { return returnWithSubscription(c, nil, kwire.StringOf("")) },
		want: `names ["old"], expression ""`,
	},
	{
		name: "StaticConsumerReturnsWithNullRegex",
		quotes: []quote{
			{of: "ConsumerGroupHeartbeatRequest.SubscribedTopicRegex", words: "returns with null keeps its old expression"},
			{of: "ConsumerGroupHeartbeatRequest.SubscribedTopicNames", words: "an empty list removes them"},
		},
		run:  func(c *client) string { return returnWithSubscription(c, []string{}, kwire.NullString{}) },
		want: `names [], expression "old.*"`,
	},
	{
		name: "StaticStreamsMemberReturnsWithNull",
		quotes: []quote{
			{of: "StreamsGroupHeartbeatRequest.RackId", words: "returns with null keeps its old rack"},
		},
		run:  returnToStreamsWithoutRack,
		want: `rack "old"`,
	},
	{
		name: "StaticStreamsMemberReturnsWithNullTags",
		quotes: []quote{
			{of: "StreamsGroupHeartbeatRequest.ClientTags", words: "returns with null keeps its old tags"},
		},
		run:  func(c *client) string { return returnToStreamsWithTags(c, nil) },
		want: `tags ["zone=old"]`,
	},
	{
		name: "StaticStreamsMemberReturnsWithEmptyTags",
		quotes: []quote{
			{of: "StreamsGroupHeartbeatRequest.ClientTags", words: "an empty list removes them"},
		},
		run: func(c *client) string {
			return returnToStreamsWithTags(c, []kafka.StreamsGroupHeartbeatRequestKeyValue{})
		},
		want: `tags []`,
	},
	{
		name: "RemovedStreamsMemberRejoinsWithNullProcess",
		quotes: []quote{
			{of: "StreamsGroupHeartbeatRequest.ProcessId", words: "removed member that joins with null an empty ID"},
		},
		run:  rejoinStreamsWithoutProcess,
		want: `process ""`,
	},
	{
		name: "NullPartitionsAfterRevocation",
		quotes: []quote{
			{of: "ConsumerGroupHeartbeatRequest.TopicPartitions", words: "Null does not confirm a revocation"},
		},
		run:  revokeUnusedPartitions,
		want: confirmedByList,
	},
	{
		name: "NullTasksAfterRevocation",
		quotes: []quote{
			{of: "StreamsGroupHeartbeatRequest.ActiveTasks", words: "Null does not confirm a revocation"},
			{of: "StreamsGroupHeartbeatRequest.StandbyTasks", words: "Null does not confirm a revocation"},
			{of: "StreamsGroupHeartbeatRequest.WarmupTasks", words: "Null does not confirm a revocation"},
		},
		run:  revokeUnusedTask,
		want: confirmedByList,
	},
}

// newStaticConsumer returns the first heartbeat of a static member that subscribes to nothing.
func (c *client) newStaticConsumer() *kafka.ConsumerGroupHeartbeatRequest {
	c.findCoordinator(kenum.CoordinatorTypeGroup)
	req := kafka.NewConsumerGroupHeartbeatRequest()
	req.GroupId, req.MemberId, req.InstanceId = c.name, "first", kwire.StringOf("instance")
	req.RebalanceTimeoutMs = ampleMs
	req.SubscribedTopicNames = []string{}
	req.TopicPartitions = []kafka.ConsumerGroupHeartbeatRequestTopicPartitions{}
	return req
}

func (c *client) consumerGroup() kafka.ConsumerGroupDescribeResponseDescribedGroup {
	req := kafka.NewConsumerGroupDescribeRequest()
	req.GroupIds = []string{c.name}
	return call(c, req).Groups[0]
}

// restartConsumer joins with before, leaves, and returns with after under a new member ID.
func (c *client) restartConsumer(before, after kafka.ConsumerGroupHeartbeatRequest) {
	call(c, &before)

	before.MemberEpoch = leaveTemporarily
	call(c, &before)

	after.MemberId = "restarted"
	call(c, &after)
}

func returnWithoutPreferences(c *client) string {
	before, after := c.newStaticConsumer(), c.newStaticConsumer()
	before.RackId = kwire.StringOf("old")
	before.ServerAssignor = kwire.StringOf("range") // the default is uniform

	c.restartConsumer(*before, *after)

	group := c.consumerGroup()
	return fmt.Sprintf("rack %q, assignor %q", group.Members[0].RackId.Value, group.AssignorName)
}

func returnWithSubscription(c *client, names []string, regex kwire.NullString) string {
	before, after := c.newStaticConsumer(), c.newStaticConsumer()
	before.SubscribedTopicNames, before.SubscribedTopicRegex = []string{"old"}, kwire.StringOf("old.*")
	after.SubscribedTopicNames, after.SubscribedTopicRegex = names, regex

	c.restartConsumer(*before, *after)

	member := c.consumerGroup().Members[0]
	return fmt.Sprintf("names %q, expression %q", member.SubscribedTopicNames, member.SubscribedTopicRegex.Value)
}

// rejoinStreams joins with before, leaves with leaveEpoch, joins with after, and describes the member.
func (c *client) rejoinStreams(before, after kafka.StreamsGroupHeartbeatRequest, leaveEpoch int32) kafka.StreamsGroupDescribeResponseMember {
	call(c, &before)

	before.MemberEpoch, before.Topology = leaveEpoch, nil
	call(c, &before)

	call(c, &after)

	describe := kafka.NewStreamsGroupDescribeRequest()
	describe.GroupIds = []string{c.name}
	return call(c, describe).Groups[0].Members[0]
}

func returnToStreamsWithoutRack(c *client) string {
	before := *c.newStreamsJoin()
	before.InstanceId, before.RackId = kwire.StringOf("instance"), kwire.StringOf("old")
	after := before
	after.MemberId, after.RackId = "restarted", kwire.NullString{}

	member := c.rejoinStreams(before, after, leaveTemporarily)

	return fmt.Sprintf("rack %q", member.RackId.Value)
}

func returnToStreamsWithTags(c *client, tags []kafka.StreamsGroupHeartbeatRequestKeyValue) string {
	before := *c.newStreamsJoin()
	before.InstanceId = kwire.StringOf("instance")
	before.ClientTags = []kafka.StreamsGroupHeartbeatRequestKeyValue{{Key: "zone", Value: "old"}}
	after := before
	after.MemberId, after.ClientTags = "restarted", tags

	member := c.rejoinStreams(before, after, leaveTemporarily)

	var stored []string
	for _, tag := range member.ClientTags {
		stored = append(stored, tag.Key+"="+tag.Value)
	}
	return fmt.Sprintf("tags %q", stored)
}

func rejoinStreamsWithoutProcess(c *client) string {
	const leaveForGood = -1
	before := *c.newStreamsJoin()
	before.ProcessId = kwire.StringOf("old")
	after := before
	after.ProcessId = kwire.NullString{}

	member := c.rejoinStreams(before, after, leaveForGood)

	return fmt.Sprintf("process %q", member.ProcessId)
}

// What confirms a revocation.
const (
	confirmedByNull = "null confirms it"
	confirmedByList = "only the unchanged list confirms it"
	neverConfirmed  = "nothing confirms it"
)

// confirmation compares the epochs of a member, which rise once it has confirmed a revocation.
func confirmation(atRevocation, afterNull, afterList int32) string {
	switch {
	case afterNull > atRevocation:
		return confirmedByNull
	case afterList > atRevocation:
		return confirmedByList
	default:
		return neverConfirmed
	}
}

// revokeUnusedPartitions revokes partitions that the member has not taken yet, so its list never changes.
func revokeUnusedPartitions(c *client) string {
	req := c.newStaticConsumer()
	req.SubscribedTopicNames = []string{c.newTopic().name}
	awaitTopics := func(n int) {
		c.until(fmt.Sprintf("the member is assigned %d topics", n), func() bool {
			resp := call(c, req)
			req.MemberEpoch, req.TopicPartitions = resp.MemberEpoch, nil
			return resp.Assignment != nil && len(resp.Assignment.TopicPartitions) == n
		})
	}
	awaitTopics(1)
	req.SubscribedTopicNames = []string{}
	awaitTopics(0)

	// The coordinator revokes at once, but may compute the assignment of the next epoch later.
	c.until("the next epoch has an assignment", func() bool {
		call(c, req)
		return c.consumerGroup().AssignmentEpoch > req.MemberEpoch
	})

	afterNull := call(c, req).MemberEpoch
	req.TopicPartitions = []kafka.ConsumerGroupHeartbeatRequestTopicPartitions{}
	afterList := call(c, req).MemberEpoch

	return confirmation(req.MemberEpoch, afterNull, afterList)
}

// revokeUnusedTask revokes a task that the member has not started yet, so its lists never change.
func revokeUnusedTask(c *client) string {
	req := c.newStreamsJoin()
	second := *req
	second.MemberId, second.ProcessId = "second", kwire.StringOf("second")

	awaitTasks := func(n int) {
		c.until(fmt.Sprintf("the member is assigned %d tasks", n), func() bool {
			resp := call(c, req)
			req.MemberEpoch, req.Topology = resp.MemberEpoch, nil
			req.ActiveTasks, req.StandbyTasks, req.WarmupTasks = nil, nil, nil
			return len(resp.ActiveTasks) == 1 && len(resp.ActiveTasks[0].Partitions) == n
		})
	}
	awaitTasks(2)
	call(c, &second)
	awaitTasks(1)

	afterNull := call(c, req).MemberEpoch
	none := []kafka.StreamsGroupHeartbeatRequestTaskIds{}
	req.ActiveTasks, req.StandbyTasks, req.WarmupTasks = none, none, none
	afterList := call(c, req).MemberEpoch

	return confirmation(req.MemberEpoch, afterNull, afterList)
}
